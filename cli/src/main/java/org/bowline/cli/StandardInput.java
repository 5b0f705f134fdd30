package org.bowline.cli;

import java.io.File;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.bowline.base.shell.ShellFrame;

/** Sends standard input to the agent, one block for each request. */
final class StandardInput implements Runnable {
    private final AgentConnection wire;
    private final Terminal terminal;
    private final Map<String, File> files;
    private volatile FileInputStream in = new FileInputStream(FileDescriptor.in);
    private final Semaphore requested = new Semaphore(0);

    /** @param files the files that the agent may request instead of standard input */
    StandardInput(AgentConnection wire, Terminal terminal, Map<String, File> files) {
        this.terminal = terminal;
        this.wire = wire;
        this.files = files;
    }

    /** Switches the input to the given file. On failure, prints the reason on standard error and returns false. */
    boolean replaceBy(String file) {
        if (!files.containsKey(file)) {
            System.err.println("bowline: the agent requested a file that is not on the command line");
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

    /** Hides typed input from now on. */
    void hide() throws IOException {
        terminal.quiet();
    }

    /** Requests the given number of additional blocks. */
    void request(int blocks) {
        requested.release(blocks);
    }

    @Override
    public void run() {
        byte[] bytes = new byte[64 << 10];
        try {
            int count = 0;
            while (count >= 0) {
                requested.acquire();
                count = in.read(bytes);
                wire.send(ShellFrame.DATA, bytes, Math.max(count, 0));
            }
        } catch (IOException | InterruptedException e) {
            // The command has finished. The reader thread will terminate the process.
            Thread.currentThread().interrupt();
        }
    }
}
