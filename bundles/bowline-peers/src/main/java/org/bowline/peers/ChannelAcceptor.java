package org.bowline.peers;

import java.io.IOException;
import java.time.Duration;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.Trust;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.transport.Channel;
import org.bowline.api.transport.Transport;
import org.bowline.base.connection.LogRateLimiter;
import org.bowline.base.thread.Bindings;
import org.bowline.base.thread.ThreadPools;
import org.osgi.framework.ServiceReference;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Listens on every transport and passes each accepted channel to its protocol handler on a {@code bowline-peers}
 * thread. Transports and handlers can be added and removed at any time; removing one closes its channels.
 */
@Component(
        service = {},
        configurationPid = PeerLimits.PID)
public final class ChannelAcceptor {
    private static final Logger LOG = LoggerFactory.getLogger(ChannelAcceptor.class);

    private final Bindings handlerBindings = new Bindings();
    private final Bindings transportBindings = new Bindings();
    private final Trust trust;
    private final ChannelRegistry registry;
    private final KnownAddresses knownAddresses;
    private final Duration strangerIdle;
    private final Duration strangerLife;
    private final InboundChannelLimiter limiter;
    final ThreadPoolExecutor threads;
    private final List<ProtocolHandler> handlers = new CopyOnWriteArrayList<>();
    private final Map<Channel, ProtocolHandler> served = new ConcurrentHashMap<>();
    private final IdentityHashMap<Transport, TransportListener> listeners =
            new IdentityHashMap<>(); // guarded by listeners
    private final LogRateLimiter fullWarnings = new LogRateLimiter();
    private final LogRateLimiter strangerWarnings = new LogRateLimiter();
    private boolean started; // guarded by listeners

    @Activate // wiring only; listening begins in start()
    public ChannelAcceptor(
            @Reference Trust trust,
            @Reference ChannelRegistry registry,
            @Reference KnownAddresses knownAddresses,
            PeerLimits limits) {
        this.trust = trust;
        this.registry = registry;
        this.knownAddresses = knownAddresses;
        strangerIdle = Duration.ofMillis(limits.stranger_idle_ms());
        strangerLife = Duration.ofMillis(limits.stranger_life_ms());
        limiter = new InboundChannelLimiter(limits, registry::closeSoon);
        threads = ThreadPools.direct("bowline-peers", limits.channels());
    }

    @Activate
    void start() {
        synchronized (listeners) {
            started = true;
            listeners.values().forEach(TransportListener::begin);
        }
    }

    @Deactivate
    void stop() {
        synchronized (listeners) {
            listeners.values().forEach(TransportListener::close);
            listeners.clear();
        }
        served.keySet().forEach(registry::closeSoon);
        threads.shutdownNow();
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void bindTransport(ServiceReference<Transport> reference, Transport transport) {
        transportBindings.bind(reference, () -> addTransport(transport), () -> removeTransport(transport));
    }

    void unbindTransport(ServiceReference<Transport> reference) {
        transportBindings.unbind(reference);
    }

    void addTransport(Transport transport) {
        TransportListener listener =
                new TransportListener(transport, channel -> accepted(channel, transport), registry);
        synchronized (listeners) {
            listeners.put(transport, listener);
            if (started) {
                listener.begin();
            }
        }
    }

    @SuppressWarnings("ReferenceEquality") // services are compared by identity
    void removeTransport(Transport transport) {
        TransportListener listener;
        synchronized (listeners) {
            listener = listeners.remove(transport);
        }
        if (listener != null) {
            listener.close();
        }
        registry.closeAll(channel -> channel.via() == transport);
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void bindHandler(ServiceReference<ProtocolHandler> reference, ProtocolHandler handler) {
        handlerBindings.bind(reference, () -> addHandler(handler), () -> removeHandler(handler));
    }

    void unbindHandler(ServiceReference<ProtocolHandler> reference) {
        handlerBindings.unbind(reference);
    }

    void addHandler(ProtocolHandler handler) {
        handlers.add(0, handler); // if a handler is registered twice, the newer one wins
    }

    @SuppressWarnings("ReferenceEquality") // services are compared by identity
    void removeHandler(ProtocolHandler handler) {
        handlers.remove(handler);
        served.forEach((channel, by) -> {
            if (by == handler) {
                registry.closeSoon(channel);
            }
        });
    }

    private void accepted(Channel channel, Transport via) {
        HostId peer = channel.peer();
        boolean stranger = trust.find(peer).isEmpty();
        if (!limiter.enter(channel, stranger)) {
            LOG.debug("Host {} has too many open channels; closing its new {} channel", peer, channel.protocol());
            registry.closeSoon(channel);
            return;
        }
        try {
            threads.execute(() -> receive(channel, via, stranger));
        } catch (RejectedExecutionException | OutOfMemoryError e) { // also thrown if no thread can be created
            logNoThread(channel, e);
            limiter.leave(channel, stranger);
            registry.closeSoon(channel);
        }
    }

    private void logNoThread(Channel channel, Throwable e) {
        if (fullWarnings.allows()) {
            LOG.warn(
                    "No thread is available for incoming channels ({} of {} in use); new channels will be closed until"
                            + " one is free. The limit is set by 'channels' in {}",
                    threads.getPoolSize(),
                    threads.getMaximumPoolSize(),
                    PeerLimits.PID);
        }
        LOG.debug("No thread is available for the {} channel from {}", channel.protocol(), channel.peer(), e);
    }

    private void receive(Channel channel, Transport via, boolean stranger) {
        try (WatchedChannel watched = registry.watch(channel, via)) {
            if (stranger) {
                watched.restrict(strangerIdle, strangerLife);
            } else {
                knownAddresses.seen(watched.peer(), watched.remote().ip());
            }
            serve(watched, stranger);
        } catch (IOException e) {
            LOG.debug("The {} channel from {} was closed", channel.protocol(), channel.peer(), e);
        } finally {
            limiter.leave(channel, stranger);
        }
    }

    private void serve(WatchedChannel channel, boolean stranger) throws IOException {
        Optional<ProtocolHandler> found = handler(channel.protocol());
        if (found.isEmpty() || registry.isForReplacement(channel)) {
            ChannelAck.NO_SUCH_PROTOCOL.write(channel);
            return;
        }
        ProtocolHandler handler = found.get();
        served.put(channel, handler);
        try {
            if (handlers.contains(handler)) { // the handler may have been removed concurrently
                ChannelAck.ACCEPTED.write(channel);
                handler.handle(channel);
            }
        } catch (RuntimeException | Error e) {
            if (!stranger || strangerWarnings.allows()) {
                LOG.warn("Closing channel {} after an error", channel, e);
            } else {
                LOG.debug("Closing channel {} after an error", channel, e);
            }
        } finally {
            served.remove(channel);
        }
    }

    private Optional<ProtocolHandler> handler(String protocol) {
        return handlers.stream().filter(one -> one.protocol().equals(protocol)).findFirst();
    }
}
