package org.bowline.cli;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/** Runs one command in the agent. Ctrl-C ends this process, and the agent ends the command. */
final class SingleCommand {
    private SingleCommand() {}

    /** Runs the command, copies its standard output to {@code out}, and returns its exit code. */
    static int run(AgentConnection wire, Terminal terminal, List<String> command, OutputStream out) throws IOException {
        wire.hello(ClientHello.of(terminal, 0, 0, command)); // only a session uses the size
        StandardInput input = new StandardInput(wire, terminal, NamedFiles.of(command));
        Thread reader = new Thread(input, "bowline-input");
        reader.setDaemon(true);
        reader.start();
        return new AgentOutput(wire, input, out).run();
    }
}
