package org.bowline.driver.kubernetes.network;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.bowline.driver.kubernetes.model.NodeSpec;

/**
 * Checks whether machines are alive by connecting to the kubelet's port. The kernel accepts or refuses the connection
 * even if the agent and the kubelet are dead or overloaded, so silence means that the machine is off or cut off.
 */
public final class HostProbe {
    private static final long TIMEOUT = TimeUnit.MILLISECONDS.toNanos(400);
    private static final int ATTEMPTS = 2; // a single packet may be lost

    private HostProbe() {}

    /** Returns those of the IPv4 addresses that do not respond. Blocks for up to a second. */
    public static Set<String> silent(Collection<String> addresses) throws IOException {
        Set<String> silent = new HashSet<>(addresses);
        for (int attempt = 0; attempt < ATTEMPTS && !silent.isEmpty(); attempt++) {
            List<SocketChannel> channels = new ArrayList<>();
            try (Selector selector = Selector.open()) {
                for (String address : List.copyOf(silent)) {
                    SocketChannel channel = SocketChannel.open();
                    channels.add(channel);
                    channel.configureBlocking(false).register(selector, SelectionKey.OP_CONNECT, address);
                    if (responds(() -> channel.connect(new InetSocketAddress(address, NodeSpec.KUBELET_PORT)))) {
                        silent.remove(address);
                    }
                }
                await(selector, silent);
            } finally {
                for (SocketChannel channel : channels) {
                    channel.close();
                }
            }
        }
        return silent;
    }

    private static void await(Selector selector, Set<String> silent) throws IOException {
        long end = System.nanoTime() + TIMEOUT;
        for (long left = TIMEOUT; left > 0 && !silent.isEmpty(); left = end - System.nanoTime()) {
            selector.select(
                    key -> {
                        if (responds(((SocketChannel) key.channel())::finishConnect)) {
                            silent.remove(key.attachment());
                        }
                        key.cancel();
                    },
                    TimeUnit.NANOSECONDS.toMillis(left) + 1);
        }
    }

    private interface Connect {
        boolean run() throws IOException;
    }

    private static boolean responds(Connect connect) {
        try {
            return connect.run();
        } catch (IOException e) {
            return e instanceof ConnectException; // refused; a missing route is a different exception
        }
    }
}
