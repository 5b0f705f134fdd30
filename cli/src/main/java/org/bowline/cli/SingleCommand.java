package org.bowline.cli;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/** Runs one command in the agent. Ctrl-C ends this process, and the agent ends the command. */
final class SingleCommand {
    private final AgentConnection wire;
    private final Terminal terminal;
    private final List<String> command;

    SingleCommand(AgentConnection wire, Terminal terminal, List<String> command) {
        this.wire = wire;
        this.terminal = terminal;
        this.command = command;
    }

    /** Runs it, and copies its standard output to {@code out}; returns its exit code. */
    int run(OutputStream out) throws IOException {
        wire.hello(ClientHello.of(terminal, columns(), 0, command));
        StandardInput input = new StandardInput(wire, NamedFiles.of(command).keySet());
        Thread reader = new Thread(input, "bowline-input");
        reader.setDaemon(true);
        reader.start();
        if (!terminal.input() || !asksForSecret(command)) {
            return new AgentOutput(wire, input, out).run();
        }
        Thread restoring = new Thread(terminal::restore, "bowline-terminal");
        Runtime.getRuntime().addShutdownHook(restoring); // also after Ctrl-C
        terminal.quiet();
        return new AgentOutput(wire, input, out).run();
    }

    /**
     * The agent asks for it in some commands, and for a word such as {@code password=-}; a word may be a whole line.
     */
    static boolean asksForSecret(List<String> command) {
        for (String word : command) {
            if (word.endsWith("=-")
                    || word.contains("=- ")
                    || word.contains("user:add")
                    || word.contains("user:reset")) {
                return true;
            }
        }
        return false;
    }

    /** What the user's shell says: asking the terminal takes a process. */
    private static int columns() {
        String columns = System.getenv("COLUMNS");
        try {
            return columns == null ? 0 : Integer.parseInt(columns);
        } catch (NumberFormatException e) {
            return 0;
        }
    }
}
