package org.bowline.cli;

import static org.bowline.cli.ExitCode.USAGE;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.OptionalInt;
import org.bowline.cli.release.AgentCommands;
import org.bowline.cli.release.Offline;

/**
 * {@code bin/bowline}: connects to the agent's shell over a Unix domain socket, runs an interactive session or a single
 * command, and returns the exit code.
 *
 * <p>The code path for a single command avoids lambdas and regular expressions, because initialising them takes longer
 * than everything else combined.
 */
public final class Main {
    private Main() {}

    /** Runs the client, and exits the process with the command's exit code. */
    public static void main(String[] args) {
        // Threads that are blocked on the terminal would otherwise keep the process alive.
        System.exit(run(args));
    }

    private static int run(String[] args) {
        Arguments arguments;
        try {
            arguments = Arguments.of(args);
        } catch (IllegalArgumentException e) {
            System.err.println("bowline: " + e.getMessage());
            System.err.println("Run \"bowline --help\" for usage.");
            return USAGE;
        }
        if (arguments.help()) {
            System.out.print(Arguments.HELP);
            return 0;
        }
        if (arguments.version()) {
            String version = Main.class.getPackage().getImplementationVersion();
            System.out.println("bowline " + (version == null ? "(development build)" : version));
            return 0;
        }
        if (!arguments.command().isEmpty() && arguments.command().get(0).equals("login")) {
            return RemoteClient.login(
                    arguments.command().subList(1, arguments.command().size()));
        }
        AgentCommands agent = new SelectedAgent(arguments);
        OptionalInt offline = Offline.run(arguments.command(), System.out, System.err, agent);
        return offline.isPresent()
                ? offline.getAsInt()
                : agent.run(arguments.command(), new FileOutputStream(FileDescriptor.out));
    }

    private record SelectedAgent(Arguments arguments) implements AgentCommands {
        @Override
        public int run(List<String> command, OutputStream out) {
            AgentClient client =
                    arguments.host().isEmpty() ? new LocalClient(arguments.base()) : new RemoteClient(arguments.host());
            return new Resumption(Resumption.RESTART_TIMEOUT).run(client, command, out);
        }
    }

    /** Returns the command's exit code. Ctrl-C terminates this process, and the agent then interrupts the command. */
    static int runCommand(
            AgentConnection wire, Terminal terminal, List<String> command, OutputStream out, Resumption resumption)
            throws IOException {
        wire.hello(ClientHello.of(terminal, 0, 0, command)); // only interactive sessions use the size
        return new AgentOutput(wire, new StandardInput(wire, terminal, NamedFiles.of(command)), out, resumption).run();
    }
}
