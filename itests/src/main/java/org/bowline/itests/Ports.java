package org.bowline.itests;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.Map;

/** Allocates unique TCP ports to agents. Thread-safe. */
public final class Ports {
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int FIRST = 16_384;
    private static final int FIRST_EPHEMERAL = 32_768; // the start of Linux's ephemeral port range

    /** A lock file shared by all of this user's JVMs. Each JVM locks one byte for each port that it allocates. */
    private static final FileChannel CLAIMS = claims();

    private static final Map<Integer, FileLock> ALLOCATED = new HashMap<>(); // guarded by this class

    private Ports() {}

    private static FileChannel claims() {
        String name = "bowline-ports-" + System.getProperty("user.name");
        Path file = Path.of(System.getProperty("java.io.tmpdir"), name);
        try {
            return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns a free port that has not been allocated before. The port is outside the ephemeral range, so it will still
     * be free when a killed agent restarts.
     */
    public static synchronized int free(String ip) {
        return RANDOM.ints(FIRST, FIRST_EPHEMERAL)
                .filter(port -> !ALLOCATED.containsKey(port) && claim(port) && isFree(ip, port))
                .findFirst()
                .orElseThrow();
    }

    /** Tries to reserve the port; fails if another JVM, such as a parallel test, has allocated it. */
    private static boolean claim(int port) {
        try {
            FileLock lock = CLAIMS.tryLock(port, 1, false);
            if (lock != null) {
                ALLOCATED.put(port, lock);
            }
            return lock != null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether the port is currently free. */
    static boolean isFree(String ip, int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getByName(ip))) {
            return socket.isBound();
        } catch (IOException e) {
            return false;
        }
    }
}
