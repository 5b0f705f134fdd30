package org.bowline.cli;

import static org.bowline.cli.ExitCode.NOT_ALLOWED;
import static org.bowline.cli.ExitCode.NO_AGENT;
import static org.bowline.cli.ExitCode.USAGE;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.SocketException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.bowline.cli.release.Offline;

/**
 * {@code bin/bowline}: carries a terminal, or one command, to the agent's shell through its Unix domain socket, and
 * returns the exit code.
 *
 * <p>No lambdas and no regular expressions on the way of one command: their first use costs more than the rest of it.
 */
public final class Main {
    private Main() {}

    /** Ends the process with the exit code. */
    public static void main(String[] args) {
        // Threads that wait for a terminal would keep the process.
        System.exit(run(args));
    }

    private static int run(String[] args) {
        Arguments arguments;
        try {
            arguments = Arguments.of(args);
        } catch (IllegalArgumentException e) {
            System.err.println("bowline: " + e.getMessage());
            System.err.println("Try bin/bowline --help");
            return USAGE;
        }
        if (arguments.help()) {
            System.out.print(Arguments.HELP);
            return 0;
        }
        if (arguments.version()) {
            String version = Main.class.getPackage().getImplementationVersion();
            System.out.println("bowline " + (version == null ? "(not packed)" : version));
            return 0;
        }
        if (!arguments.command().isEmpty() && arguments.command().get(0).equals("login")) {
            return RemoteClient.login(
                    arguments.command().subList(1, arguments.command().size()));
        }
        return runsHere(arguments.command())
                ? Offline.run(arguments.command(), System.out, System.err, (words, out) -> send(arguments, words, out))
                : send(arguments, arguments.command(), new FileOutputStream(FileDescriptor.out));
    }

    private static int send(Arguments arguments, List<String> command, OutputStream out) {
        return arguments.host().isEmpty()
                ? connect(arguments.base(), command, out)
                : RemoteClient.run(arguments.host(), command, out);
    }

    /** Releases are made here, where the publisher's key is. */
    private static boolean runsHere(List<String> command) {
        return switch (command.isEmpty() ? "" : command.get(0)) {
            case "keygen", "bundle", "sign", "deploy", "show", "inspect" -> true;
            default -> false;
        };
    }

    private static int connect(Path base, List<String> command, OutputStream out) {
        Path socket = base.resolve("run").resolve("shell.sock");
        try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            return talk(new AgentConnection(channel), command, out);
        } catch (AccessDeniedException e) {
            return refused(socket);
        } catch (SocketException e) {
            return String.valueOf(e.getMessage()).contains("denied") ? refused(socket) : missing(socket, e);
        } catch (IOException | IllegalArgumentException e) {
            return missing(socket, e);
        }
    }

    private static int talk(AgentConnection wire, List<String> wanted, OutputStream out) throws IOException {
        Terminal terminal = Terminal.ofProcess();
        List<String> command = wanted;
        if (command.isEmpty() && !(terminal.input && terminal.output)) {
            command = script();
            if (command.isEmpty()) {
                return 0;
            }
        }
        return command.isEmpty()
                ? new InteractiveClient(wire, terminal).run(out)
                : runCommand(wire, terminal, command, out);
    }

    /** Returns the command's exit code. Ctrl-C ends this process, and then the agent ends the command. */
    static int runCommand(AgentConnection wire, Terminal terminal, List<String> command, OutputStream out)
            throws IOException {
        wire.hello(ClientHello.of(terminal, 0, 0, command)); // only a session uses the size
        return new AgentOutput(wire, new StandardInput(wire, terminal, NamedFiles.of(command)), out).run();
    }

    /** Without a terminal, standard input is what to run. */
    private static List<String> script() throws IOException {
        String text = new String(System.in.readAllBytes(), StandardCharsets.UTF_8).strip();
        return text.isEmpty() ? List.of() : List.of(text);
    }

    private static int refused(Path socket) {
        System.err.println("bowline: this user may not open " + socket);
        System.err.println("Run it as the user who runs the agent, or as root.");
        return NOT_ALLOWED;
    }

    private static int missing(Path socket, Exception cause) {
        if (Files.isDirectory(socket.getParent()) && !Files.isExecutable(socket.getParent())) {
            return refused(socket);
        }
        for (String line : ShellDiagnosis.of(socket, String.valueOf(cause.getMessage()))) {
            System.err.println(line);
        }
        return NO_AGENT;
    }
}
