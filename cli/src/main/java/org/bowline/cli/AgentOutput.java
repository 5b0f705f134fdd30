package org.bowline.cli;

import java.io.EOFException;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bowline.base.shell.ShellFrame;
import org.bowline.base.thread.NamedThreads;

/** Copies what the agent says to the standard streams until the exit code comes. */
final class AgentOutput {
    private final AgentConnection wire;
    private final StandardInput input;
    private final OutputStream out;
    private final FileOutputStream error = new FileOutputStream(FileDescriptor.err);

    /**
     * @param input asked whenever the agent wants standard input
     * @param out gets the command's standard output
     */
    AgentOutput(AgentConnection wire, StandardInput input, OutputStream out) {
        this.out = out;
        this.wire = wire;
        this.input = input;
    }

    /** Copies; returns the exit code. */
    int run() throws IOException {
        NamedThreads.start("bowline-input", input);
        while (true) {
            ShellFrame frame;
            try {
                frame = wire.read();
            } catch (EOFException e) { // a terminal may still be raw: so \r
                System.err.println(
                        "bowline: the agent ended the connection: it was killed, or it is being replaced.\r");
                System.err.println("What was ordered goes on; see whether it answers again: bin/bowline op:list\r");
                return ExitCode.NO_AGENT;
            }
            if (frame.type() == ShellFrame.EXIT) {
                return ByteBuffer.wrap(frame.bytes()).getInt();
            }
            if (!pass(frame.type(), frame.bytes())) {
                return ExitCode.INTERNAL;
            }
        }
    }

    private boolean pass(char type, byte[] bytes) {
        try {
            if (type == ShellFrame.OUT) {
                out.write(bytes);
            } else if (type == ShellFrame.ERROR) {
                error.write(bytes);
            } else if (type == ShellFrame.READ) {
                input.ask(1);
            } else if (type == ShellFrame.QUIET) {
                input.hide();
            } else if (type == ShellFrame.FILE) {
                return input.replaceBy(new String(bytes, StandardCharsets.UTF_8));
            }
            return true;
        } catch (IOException e) {
            if (!isPipe()) {
                System.err.println("bowline: the output is cut off: " + e.getMessage() + "\r");
            }
            return false;
        }
    }

    /**
     * Whether standard output is a pipe: that fails only when its reader is gone, as {@code head} is, and nobody wants
     * to hear of it. The error itself is told in the user's language.
     */
    private static boolean isPipe() {
        try {
            String out = Files.readSymbolicLink(Path.of("/proc/self/fd/1")).toString();
            return out.startsWith("pipe:") || out.startsWith("socket:");
        } catch (IOException e) {
            return false; // better one message too many
        }
    }
}
