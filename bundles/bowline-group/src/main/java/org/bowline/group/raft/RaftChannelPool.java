package org.bowline.group.raft;

import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Peers;
import org.bowline.api.transport.Channel;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends requests to other voters. Keeps a few idle channels open to each voter, and opens more when they are all busy.
 * Backs off when a voter is unreachable, because Ratis would otherwise retry every few milliseconds.
 */
final class RaftChannelPool implements Closeable {
    static final String PROTOCOL = "raft/1";

    private static final Logger LOG = LoggerFactory.getLogger(RaftChannelPool.class);
    private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(1);
    private static final int IDLE_CHANNELS = 3;
    private static final long INITIAL_BACKOFF = Duration.ofMillis(100).toNanos();
    private static final long MAX_BACKOFF = Duration.ofSeconds(1).toNanos();

    /** The backoff for a voter that failed. No connection is attempted before {@code until}. */
    private record Backoff(long until, long pause) {}

    private final Peers peers;
    private final String group;
    private final LongConsumer onNotAVoter;
    private final Map<HostId, Backoff> backoffs = new ConcurrentHashMap<>();
    private final Set<HostId> failing = ConcurrentHashMap.newKeySet();
    private final Map<HostId, Deque<Channel>> idle = new HashMap<>(); // guarded by this
    private boolean closed; // guarded by this

    /**
     * @param group the group in which this host votes
     * @param onNotAVoter called with another voter's revision when that voter does not recognise this host as a voter
     */
    RaftChannelPool(Peers peers, String group, LongConsumer onNotAVoter) {
        this.peers = peers;
        this.group = group;
        this.onNotAVoter = onNotAVoter;
    }

    /** Returns the voters whose last request failed or timed out. */
    Set<HostId> failing() {
        return Set.copyOf(failing);
    }

    /** Asks the given voters whether this host is a voter. A negative response is reported to the callback. */
    void checkVoterStatus(HostId self, Set<HostId> others) {
        byte[] id = self.value().getBytes(StandardCharsets.UTF_8);
        for (HostId other : others) {
            try {
                call(other, RaftFrame.IS_VOTER, id, QUERY_TIMEOUT);
            } catch (IOException e) {
                LOG.debug("Host {} did not confirm that this host is a voter", other, e);
            }
        }
    }

    /** Sends a request to one voter and waits for the response. */
    byte[] call(HostId voter, byte kind, byte[] payload, Duration limit) throws IOException {
        try {
            byte[] response = send(voter, kind, payload, limit);
            failing.remove(voter);
            return response;
        } catch (IOException e) {
            failing.add(voter);
            throw e;
        }
    }

    private byte[] send(HostId voter, byte kind, byte[] payload, Duration limit) throws IOException {
        Channel channel = take(voter);
        RaftFrame response;
        try {
            if (channel == null) {
                channel = open(voter);
            }
            channel.readTimeout(limit);
            new RaftFrame(kind, payload).write(channel.output());
            response = RaftFrame.read(channel).orElseThrow(() -> new IOException(voter + " closed the channel"));
        } catch (IOException e) {
            if (channel != null) {
                channel.close();
            }
            throw e;
        }
        if (response.kind() == RaftFrame.NOT_A_VOTER) {
            channel.close(); // the peer closes it too
            backOff(voter);
            onNotAVoter.accept(response.disowned(group));
            throw new IOException(voter + " does not recognise this host as a voter");
        }
        backoffs.remove(voter);
        release(voter, channel);
        if (response.kind() != RaftFrame.DONE) {
            throw new IOException(voter + ": " + new String(response.payload(), StandardCharsets.UTF_8));
        }
        return response.payload();
    }

    private Channel open(HostId voter) throws IOException {
        Backoff backoff = backoffs.get(voter);
        if (backoff != null && System.nanoTime() - backoff.until() < 0) {
            throw new IOException(voter + " was recently unreachable; backing off");
        }
        try {
            return peers.open(voter, PROTOCOL);
        } catch (IOException e) {
            backOff(voter);
            throw e;
        }
    }

    private void backOff(HostId voter) {
        Backoff last = backoffs.get(voter);
        long pause = last == null ? INITIAL_BACKOFF : Math.min(last.pause() * 2, MAX_BACKOFF);
        backoffs.put(voter, new Backoff(System.nanoTime() + pause, pause));
    }

    private synchronized @Nullable Channel take(HostId voter) {
        Deque<Channel> channels = idle.get(voter);
        return channels == null ? null : channels.pollFirst();
    }

    private synchronized void release(HostId voter, Channel channel) {
        Deque<Channel> channels = idle.computeIfAbsent(voter, id -> new ArrayDeque<>());
        if (closed || channels.size() >= IDLE_CHANNELS) {
            channel.close();
        } else {
            channels.addFirst(channel);
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        idle.values().forEach(channels -> channels.forEach(Channel::close));
        idle.clear();
    }
}
