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
import java.util.List;
import org.bowline.base.shell.ShellFrame;
import org.bowline.base.thread.NamedThreads;

/** Copies the agent's output to the standard streams until the exit code arrives. */
final class AgentOutput {
    private final AgentConnection wire;
    private final StandardInput input;
    private final OutputStream out;
    private final Resumption resumption;
    private final FileOutputStream error = new FileOutputStream(FileDescriptor.err);

    /**
     * @param input notified whenever the agent requests standard input
     * @param out receives the command's standard output
     */
    AgentOutput(AgentConnection wire, StandardInput input, OutputStream out, Resumption resumption) {
        this.resumption = resumption;
        this.out = out;
        this.wire = wire;
        this.input = input;
    }

    /**
     * Copies the output, and returns the exit code.
     *
     * @throws IOException if the connection fails, or if it ends and the command can be resumed
     */
    int run() throws IOException {
        NamedThreads.start("bowline-input", input);
        while (true) {
            ShellFrame frame;
            try {
                frame = wire.read();
            } catch (EOFException e) {
                if (resumption.isPossible()) {
                    throw e;
                }
                // The terminal may still be in raw mode, hence the \r.
                System.err.println("bowline: lost the connection to the agent; it was killed or is being replaced.\r");
                System.err.println("Operations in progress continue. When the agent is back, run: bowline op:list\r");
                return ExitCode.NO_AGENT;
            }
            if (frame.type() == ShellFrame.EXIT) {
                return ByteBuffer.wrap(frame.bytes()).getInt();
            }
            if (!handle(frame.type(), frame.bytes())) {
                return ExitCode.INTERNAL;
            }
        }
    }

    private boolean handle(char type, byte[] bytes) {
        try {
            switch (type) {
                case ShellFrame.OUT -> out.write(bytes);
                case ShellFrame.ERROR -> error.write(bytes);
                case ShellFrame.READ -> input.request(1);
                case ShellFrame.QUIET -> input.hide();
                case ShellFrame.RESUME ->
                    resumption.offer(List.of(new String(bytes, StandardCharsets.UTF_8).split("\0")));
                case ShellFrame.FILE -> {
                    return input.replaceBy(new String(bytes, StandardCharsets.UTF_8));
                }
                default -> {
                    // A newer agent may send other types.
                }
            }
            return true;
        } catch (IOException e) {
            if (!isPipe()) {
                System.err.println("bowline: the output is incomplete: " + e.getMessage() + "\r");
            }
            return false;
        }
    }

    /**
     * Returns whether standard output is a pipe. A write to a pipe fails only if the reader (such as {@code head}) has
     * exited, and that is not worth reporting. The exception message is localised, so it cannot be used to detect this
     * case.
     */
    private static boolean isPipe() {
        try {
            String out = Files.readSymbolicLink(Path.of("/proc/self/fd/1")).toString();
            return out.startsWith("pipe:") || out.startsWith("socket:");
        } catch (IOException e) {
            return false; // when in doubt, report the error
        }
    }
}
