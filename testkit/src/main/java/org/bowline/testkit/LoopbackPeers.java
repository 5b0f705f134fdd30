package org.bowline.testkit;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.Trust;
import org.bowline.api.identity.TrustedHost;
import org.bowline.api.peers.Peers;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.transport.Channel;
import org.bowline.api.transport.Transport;

/**
 * Fake peers for testing higher-level modules, with one transport and a thread per channel. Like the real
 * implementation, it sends an initial status byte and closes channels that are no longer trusted.
 */
public final class LoopbackPeers implements Peers, Closeable {
    private static final int ACCEPTED = 0;
    private static final int NO_SUCH_PROTOCOL = 1;

    private final ExecutorService threads = Executors.newCachedThreadPool(work -> {
        Thread thread = new Thread(work, "bowline-loopback-peers");
        thread.setDaemon(true);
        return thread;
    });
    private final Map<String, ProtocolHandler> handlers = new ConcurrentHashMap<>();
    private final Set<Channel> open = ConcurrentHashMap.newKeySet();
    private final Transport transport;
    private final Trust trust;
    private final Closeable listening;
    private volatile boolean closed;

    public LoopbackPeers(Transport transport, Trust trust) throws IOException {
        this.transport = transport;
        this.trust = trust;
        listening = transport.listen(channel -> threads.execute(() -> serve(channel)));
        trust.watch(this::closeUntrusted);
    }

    /** Registers a protocol handler. As in the real implementation, the previous handler's channels are closed. */
    public void host(ProtocolHandler handler) {
        if (handlers.put(handler.protocol(), handler) == null) {
            return;
        }
        for (Channel channel : open) {
            if (channel.protocol().equals(handler.protocol())) {
                channel.close();
            }
        }
    }

    @Override
    public Channel open(HostId member, String protocol) throws IOException {
        TrustedHost host = trust.find(member).orElseThrow(() -> new IOException(member + " is not a member"));
        IOException failed = new IOException("cannot connect to " + member);
        for (Endpoint endpoint : host.endpoints()) {
            try {
                return open(endpoint, member, protocol, AwaitDefaults.LIMIT);
            } catch (IOException e) {
                failed.addSuppressed(e);
            }
        }
        throw failed;
    }

    @Override
    public Channel open(Endpoint endpoint, HostId expected, String protocol, Duration timeout) throws IOException {
        Channel channel = transport.open(endpoint, expected, protocol, timeout);
        try {
            channel.readTimeout(AwaitDefaults.LIMIT); // either the byte arrives or the channel closes
            int greeting = channel.input().read();
            if (greeting != ACCEPTED) {
                throw new IOException(expected + " is not currently serving " + protocol);
            }
            channel.readTimeout(Duration.ZERO);
            keep(channel);
        } catch (IOException e) {
            channel.close();
            throw e;
        }
        return channel;
    }

    private void keep(Channel channel) throws IOException {
        open.add(channel);
        if (closed) {
            open.remove(channel);
            throw new IOException("this host is closing all channels");
        }
    }

    private void serve(Channel channel) {
        try (channel) {
            keep(channel);
            ProtocolHandler handler = handlers.get(channel.protocol());
            channel.output().write(handler == null ? NO_SUCH_PROTOCOL : ACCEPTED);
            if (handler != null) {
                handler.handle(channel);
            }
        } catch (IOException e) {
            // When a handler fails, the peer just sees the channel close.
        } finally {
            open.remove(channel);
        }
    }

    private void closeUntrusted() {
        for (Channel channel : List.copyOf(open)) {
            if (!trust.mayOpen(channel.peer(), channel.protocol())) {
                open.remove(channel);
                channel.close();
            }
        }
    }

    /** Closes all channels and refuses new outgoing ones. */
    @Override
    public void close() throws IOException {
        closed = true;
        listening.close();
        open.forEach(Channel::close);
        threads.shutdownNow();
    }
}
