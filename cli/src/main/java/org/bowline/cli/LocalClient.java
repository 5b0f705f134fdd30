package org.bowline.cli;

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

/** Runs a command or an interactive session on this machine's agent, over its Unix domain socket. */
final class LocalClient implements AgentClient {
    private final Path socket;

    /** @param base the agent's base directory */
    LocalClient(Path base) {
        socket = base.resolve("run").resolve("shell.sock");
    }

    @Override
    public int run(List<String> requested, OutputStream out, Resumption resumption) throws IOException {
        try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            AgentConnection wire = new AgentConnection(channel);
            Terminal terminal = Terminal.ofProcess();
            if (requested.isEmpty() && terminal.input && terminal.output) {
                return new InteractiveClient(wire, terminal).run(out);
            }
            List<String> command = requested.isEmpty() ? script() : requested;
            return command.isEmpty() ? 0 : Main.runCommand(wire, terminal, command, out, resumption);
        } catch (IllegalArgumentException e) { // the path cannot be a socket's address
            return report(new IOException(e.getMessage(), e));
        }
    }

    /** Reads the commands to run from standard input. Used when there is no terminal. */
    private static List<String> script() throws IOException {
        String text = new String(System.in.readAllBytes(), StandardCharsets.UTF_8).strip();
        return text.isEmpty() ? List.of() : List.of(text);
    }

    @Override
    public int report(IOException failure) {
        String message = String.valueOf(failure.getMessage());
        Path directory = socket.getParent();
        boolean denied = failure instanceof AccessDeniedException
                || (failure instanceof SocketException && message.contains("denied"))
                || (directory != null && Files.isDirectory(directory) && !Files.isExecutable(directory));
        if (denied) {
            System.err.println("bowline: permission denied: cannot open " + socket);
            System.err.println("Run the command as root or as the agent's user.");
            return ExitCode.NOT_ALLOWED;
        }
        for (String line : ShellDiagnosis.of(socket, message)) {
            System.err.println(line);
        }
        return ExitCode.NO_AGENT;
    }
}
