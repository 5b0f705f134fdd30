package org.bowline.group.raft;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.protocol.ClientId;
import org.bowline.api.identity.HostId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One entry on its way to the leader, wherever that is. Client and call id stay the same in every try, so that Ratis's
 * retry cache (60 s) lets it take effect once.
 */
public final class RaftCommit {
    /** For so long one try waits: a leader may be gone without a word, and the next one there. */
    static final Duration TRY = Duration.ofSeconds(3);

    private static final Logger LOG = LoggerFactory.getLogger(RaftCommit.class);

    private final RaftVoter voter;
    private final RaftChannelPool channels;
    private final ClientId client;
    private final long call;
    private final byte[] entry;

    RaftCommit(RaftVoter voter, RaftChannelPool channels, ClientId client, long call, byte[] entry) {
        this.voter = voter;
        this.channels = channels;
        this.client = client;
        this.call = call;
        this.entry = entry;
    }

    /**
     * Tries once and waits for the outcome, at most 3 s. The next try gets the outcome of this one, also from another
     * leader.
     *
     * @return the revision; if a precondition did not hold, the one at which it did not, as a negative number; empty if
     *     nobody leads now or the leader did not say how it ended
     */
    public OptionalLong attempt(Duration limit) {
        Optional<HostId> leader = voter.leader();
        if (leader.isEmpty()) {
            return OptionalLong.empty();
        }
        Duration wait = limit.compareTo(TRY) < 0 ? limit : TRY;
        try {
            return leader.get().equals(voter.self())
                    ? revision(voter.submit(client, call, entry, wait))
                    : there(leader.get(), wait);
        } catch (IOException e) {
            LOG.debug("A commit was not settled by {}", leader.get(), e);
            return OptionalLong.empty();
        }
    }

    /** Waits for an outcome; whatever goes wrong is an {@code IOException}. */
    static <T> T await(Future<T> future, Duration limit) throws IOException {
        try {
            return future.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new IOException(String.valueOf(e.getCause()), e.getCause());
        } catch (TimeoutException e) {
            throw new IOException("no answer in " + limit.toMillis() + " ms", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    private OptionalLong there(HostId leader, Duration limit) throws IOException {
        ByteBuffer request = ByteBuffer.allocate(24 + entry.length);
        request.put(client.toByteString().asReadOnlyByteBuffer()).putLong(call).put(entry);
        return revision(channels.call(leader, RaftFrame.COMMIT, request.array(), limit));
    }

    private static OptionalLong revision(byte[] reply) throws IOException {
        if (reply.length != Long.BYTES) {
            throw new IOException("the leader's reply has " + reply.length + " bytes");
        }
        return OptionalLong.of(ByteBuffer.wrap(reply).getLong());
    }
}
