package org.bowline.group.raft;

import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Peers;
import org.bowline.api.peers.Presence;
import org.bowline.api.peers.PresenceReport;
import org.bowline.api.transport.Channel;
import org.bowline.base.thread.NamedThreads;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks at startup whether this voter is a copy of a running machine. Two machines that vote under one identity can
 * produce two leaders, and changes accepted by a copied leader never reach other hosts. The check asks peers whether
 * they are still receiving heartbeats from another instance. Until they respond or turn out to be unreachable, this
 * host does not participate in Raft, and any attempt to open a channel through this class blocks.
 *
 * <p>Owns one {@code bowline-copy-check} thread per peer. The threads exit when the check has a result, or after two
 * minutes at most.
 */
public final class CopyCheck implements Peers, Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(CopyCheck.class);

    /**
     * Hosts send a heartbeat every second, so an instance that has sent none for this long is assumed to have stopped.
     */
    private static final long STOPPED_AFTER = 3000; // ms

    /**
     * A heartbeat that arrives this long after the first response cannot be explained by network delay, so the other
     * instance must still be running.
     */
    private static final long RUNNING_AFTER = 1500; // ms

    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(5);

    /** During this period the local transports may still be starting, so a failure says nothing about the peer. */
    private static final long STARTING = Duration.ofSeconds(1).toNanos();

    private static final long CHECK_TIMEOUT = Duration.ofSeconds(10).toNanos();
    private static final long PAUSE = 250; // ms
    private static final long MAX_BACKOFF = 10_000; // ms
    private static final int MAX_PEERS = 8;

    /** How long to keep querying an unreachable peer. If the peer returns later, presence will detect any copy. */
    private static final long MAX_DURATION = Duration.ofMinutes(2).toNanos();

    private final Peers peers;
    private final Presence presence;
    private final byte[] boot;
    private final CountDownLatch settled = new CountDownLatch(1);
    private volatile long begun; // nanoTime; 0 until the check starts
    private volatile int queried;
    private final Set<HostId> tried = ConcurrentHashMap.newKeySet(); // peers that the check has stopped waiting for
    private final Set<HostId> witnesses = ConcurrentHashMap.newKeySet(); // peers that see another instance

    /** @param bootId the id of this run of the agent */
    public CopyCheck(Peers peers, Presence presence, String bootId) {
        this.peers = peers;
        this.presence = presence;
        this.boot = bootId.getBytes(StandardCharsets.US_ASCII);
    }

    /**
     * Starts the check in the background. Later calls have no effect.
     *
     * @param others the hosts that receive heartbeats directly from this host
     */
    public void begin(String group, Set<HostId> others) {
        if (begun != 0) {
            return; // the group is being opened again
        }
        List<HostId> some = others.stream().limit(MAX_PEERS).toList();
        begun = System.nanoTime() | 1;
        queried = some.size();
        for (HostId other : some) {
            NamedThreads.start("bowline-copy-check", () -> query(group, other));
        }
    }

    private void query(String group, HostId other) {
        long firstAnswer = 0; // nanoTime
        long pause = PAUSE;
        try (RaftChannelPool channels = new RaftChannelPool(peers, group, revision -> {})) {
            do {
                try {
                    byte[] response = channels.call(other, RaftFrame.LAST_SEEN, boot, RESPONSE_TIMEOUT);
                    if (response.length != Long.BYTES) {
                        throw new IOException("invalid response length: " + response.length);
                    }
                    firstAnswer = firstAnswer == 0 ? System.nanoTime() : firstAnswer;
                    evaluate(other, ByteBuffer.wrap(response).getLong(), firstAnswer);
                    pause = PAUSE;
                } catch (IOException e) {
                    LOG.debug("Host {} did not respond to the copy check", other, e);
                    // A peer that responded earlier has seen another instance, so keep waiting for it even if a channel
                    // fails.
                    if (System.nanoTime() - begun > STARTING) {
                        if (firstAnswer == 0) {
                            tried.add(other);
                        }
                        pause = Math.min(2 * pause, MAX_BACKOFF);
                    }
                }
            } while (!settled.await(pause, TimeUnit.MILLISECONDS)
                    && !witnesses.contains(other)
                    && System.nanoTime() - begun < MAX_DURATION);
            tried.add(other);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void evaluate(HostId peer, long silence, long firstAnswer) {
        long elapsed = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - firstAnswer);
        if (silence > STOPPED_AFTER) {
            settled.countDown();
        } else if (elapsed - silence > RUNNING_AFTER) {
            withdraw(peer);
        }
    }

    /**
     * Withdraws this host once enough peers report a copy. More than one witness is required; otherwise a single host
     * could depose any leader that restarts.
     */
    private void withdraw(HostId peer) {
        witnesses.add(peer);
        if (witnesses.size() >= Math.max(2, queried / 2 + 1) && settled.getCount() > 0) {
            LOG.error("Hosts {} report another machine with this host's key; this host will not vote", witnesses);
            presence.withdraw();
            settled.countDown();
        }
    }

    /** Builds the response: the time since the last heartbeat from another instance of the requesting host. */
    static RaftFrame respond(RaftFrame request, @Nullable PresenceReport report) {
        String boot = new String(request.payload(), StandardCharsets.US_ASCII);
        long silence = report != null && !report.bootId().startsWith(boot)
                ? report.age().toMillis()
                : Long.MAX_VALUE;
        byte[] response = ByteBuffer.allocate(Long.BYTES).putLong(silence).array();
        return new RaftFrame(RaftFrame.DONE, response);
    }

    /** Whether this host is a copy. During startup, blocks until the check has finished. */
    public boolean isCopy() throws InterruptedIOException {
        try {
            while (settled.getCount() > 0 && tried.size() < queried && System.nanoTime() - begun < CHECK_TIMEOUT) {
                settled.await(20, TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the agent is stopping");
        }
        return presence.isReplaced();
    }

    private void requireOriginal() throws IOException {
        if (isCopy()) {
            throw new IOException("another machine is using this host's key");
        }
    }

    @Override
    public Channel open(HostId member, String protocol) throws IOException {
        requireOriginal();
        return peers.open(member, protocol);
    }

    @Override
    public Channel open(Endpoint endpoint, HostId expected, String protocol, Duration timeout) throws IOException {
        requireOriginal();
        return peers.open(endpoint, expected, protocol, timeout);
    }

    /** Stops the check. */
    @Override
    public void close() {
        settled.countDown();
    }
}
