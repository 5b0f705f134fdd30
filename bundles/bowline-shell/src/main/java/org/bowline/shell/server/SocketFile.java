package org.bowline.shell.server;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** The Unix socket file. Only its owner can access it. */
final class SocketFile {
    // On Linux, sockaddr_un.sun_path is 108 bytes long, including the terminating NUL.
    private static final int MAX_LENGTH = 107;

    private final Path path;

    /** @throws IllegalArgumentException if the name is too long for a Unix socket */
    SocketFile(Path path) {
        int length = path.toString().getBytes(StandardCharsets.UTF_8).length;
        if (length > MAX_LENGTH) {
            throw new IllegalArgumentException(("the shell's socket path %s is %d bytes long, but"
                            + " at most %d are allowed; start the agent with a shorter --base")
                    .formatted(path, length, MAX_LENGTH));
        }
        this.path = path;
    }

    /** Starts listening. Replaces a stale socket file left by a killed agent. */
    ServerSocketChannel listen() throws IOException {
        Path directory = Files.createDirectories(path.toAbsolutePath().getParent());
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
        if (Files.exists(path)) {
            if (isInUse()) {
                throw new IOException("another agent is listening on " + path + "; stop it first");
            }
            Files.delete(path);
        }
        ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            server.bind(UnixDomainSocketAddress.of(path));
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-------"));
            return server;
        } catch (IOException e) {
            server.close();
            throw e;
        }
    }

    /** Deletes the socket file. */
    void remove() throws IOException {
        Files.deleteIfExists(path);
    }

    private boolean isInUse() {
        try (SocketChannel probe = SocketChannel.open(UnixDomainSocketAddress.of(path))) {
            return probe.isConnected();
        } catch (IOException e) {
            return false; // nothing is listening, so the file is stale
        }
    }
}
