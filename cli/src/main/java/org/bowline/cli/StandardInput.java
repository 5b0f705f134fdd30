package org.bowline.cli;

import java.io.File;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.bowline.base.shell.ShellFrame;

/** Sends standard input, a part each time the agent asks. */
final class StandardInput implements Runnable {
    private final AgentConnection wire;
    private final Terminal terminal;
    private final Map<String, File> files;
    private volatile FileInputStream in = new FileInputStream(FileDescriptor.in);
    private final Semaphore asked = new Semaphore(0);

    /** @param files which the agent may ask for instead */
    StandardInput(AgentConnection wire, Terminal terminal, Map<String, File> files) {
        this.terminal = terminal;
        this.wire = wire;
        this.files = files;
    }

    /** Sends that file from now on; false, with the reason on standard error, if it does not. */
    boolean replaceBy(String file) {
        if (!files.containsKey(file)) {
            System.err.println("bowline: the agent asked for a file that the command does not name");
            return false;
        }
        try {
            in = new FileInputStream(files.get(file));
            return true;
        } catch (FileNotFoundException e) {
            System.err.println("bowline: " + e.getMessage());
            return false;
        }
    }

    /** Does not show what is typed from now on. */
    void hide() throws IOException {
        terminal.quiet();
    }

    /** That many more parts are wanted. */
    void ask(int parts) {
        asked.release(parts);
    }

    @Override
    public void run() {
        byte[] bytes = new byte[64 << 10];
        try {
            int count = 0;
            while (count >= 0) {
                asked.acquire();
                count = in.read(bytes);
                wire.send(ShellFrame.DATA, bytes, Math.max(count, 0));
            }
        } catch (IOException | InterruptedException e) {
            // the command is over: the thread that reads the agent ends the process
            Thread.currentThread().interrupt();
        }
    }
}
