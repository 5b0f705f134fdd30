package org.bowline.driver.kubernetes.network;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Opens TCP connections concurrently, and closes them without sending anything. Thread-safe. */
public final class TcpProbe {
    /**
     * The pause before another connection to the same target. A burst could fill a server's listen queue, which holds
     * only ten connections in busybox, and the kernel would then drop those of its users.
     */
    static final Duration SPACING = Duration.ofMillis(10);

    /** The outcome of one attempt. */
    public enum Result {
        CONNECTED,
        /** The machine has responded, but nothing listens on the port, or a firewall has rejected the packet. */
        REFUSED,
        /** There is no route, or no response in time. */
        SILENT
    }

    private TcpProbe() {}

    /** Returns the result for each target, in the same order. Blocks until all have responded, or for the timeout. */
    public static List<Result> connect(List<InetSocketAddress> targets, Duration timeout) throws IOException {
        return connect(targets, timeout, 0);
    }

    /** @param dscp the Differentiated Services code point of the packets, by which nftables can recognise them */
    public static List<Result> connect(List<InetSocketAddress> targets, Duration timeout, int dscp) throws IOException {
        if (targets.isEmpty()) {
            return List.of();
        }
        Map<Integer, Result> results = new HashMap<>();
        List<SocketChannel> channels = new ArrayList<>();
        try (Selector selector = Selector.open()) {
            for (InetSocketAddress target : targets) {
                int index = channels.size();
                if (index > 0 && target.equals(targets.get(index - 1))) {
                    pause();
                }
                SocketChannel channel = SocketChannel.open(StandardProtocolFamily.INET);
                channels.add(channel);
                channel.setOption(StandardSocketOptions.IP_TOS, dscp << 2);
                channel.configureBlocking(false).register(selector, SelectionKey.OP_CONNECT, index);
                attempt(() -> channel.connect(target)).ifPresent(result -> results.put(index, result));
            }
            await(selector, results, targets.size(), timeout);
        } finally {
            for (SocketChannel channel : channels) {
                channel.close();
            }
        }
        return IntStream.range(0, targets.size())
                .mapToObj(index -> results.getOrDefault(index, Result.SILENT))
                .toList();
    }

    private static void pause() throws InterruptedIOException {
        try {
            Thread.sleep(SPACING.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("Interrupted while opening connections");
        }
    }

    private static void await(Selector selector, Map<Integer, Result> results, int expected, Duration timeout)
            throws IOException {
        long end = System.nanoTime() + timeout.toNanos();
        for (long left = timeout.toNanos(); left > 0 && results.size() < expected; left = end - System.nanoTime()) {
            selector.select(
                    key -> {
                        attempt(((SocketChannel) key.channel())::finishConnect)
                                .ifPresent(result -> results.putIfAbsent((Integer) key.attachment(), result));
                        key.cancel();
                    },
                    TimeUnit.NANOSECONDS.toMillis(left) + 1);
        }
    }

    private interface Connect {
        boolean run() throws IOException;
    }

    /** Returns empty while the connection is pending. */
    private static Optional<Result> attempt(Connect connect) {
        try {
            return connect.run() ? Optional.of(Result.CONNECTED) : Optional.empty();
        } catch (IOException e) {
            return Optional.of(e instanceof ConnectException ? Result.REFUSED : Result.SILENT);
        }
    }
}
