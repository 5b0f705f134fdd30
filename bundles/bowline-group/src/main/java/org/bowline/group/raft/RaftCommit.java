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
 * A pending commit of one entry through the current leader. Every attempt uses the same client id and call id, so that
 * the Ratis retry cache (60 s) ensures the entry is applied only once.
 */
public final class RaftCommit {
    /** The timeout for a single attempt, in case the leader has crashed and been replaced. */
    static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(3);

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
     * Makes one attempt and waits up to 3 s for the result. If this attempt commits the entry, a retry returns the same
     * result, even if the leader has changed.
     *
     * @return the new revision; the negated current revision if a precondition failed; empty if there is no leader or
     *     the result is unknown
     */
    public OptionalLong attempt(Duration limit) {
        Optional<HostId> leader = voter.leader();
        if (leader.isEmpty()) {
            return OptionalLong.empty();
        }
        Duration wait = limit.compareTo(ATTEMPT_TIMEOUT) < 0 ? limit : ATTEMPT_TIMEOUT;
        try {
            return leader.get().equals(voter.self())
                    ? revision(voter.submit(client, call, entry, wait))
                    : forward(leader.get(), wait);
        } catch (IOException e) {
            LOG.debug("Leader {} did not confirm a commit", leader.get(), e);
            return OptionalLong.empty();
        }
    }

    /** Waits for the result and wraps any failure in an {@code IOException}. */
    static <T> T await(Future<T> future, Duration limit) throws IOException {
        try {
            return future.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new IOException(String.valueOf(e.getCause()), e.getCause());
        } catch (TimeoutException e) {
            throw new IOException("no response within " + limit.toMillis() + " ms", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    private OptionalLong forward(HostId leader, Duration limit) throws IOException {
        ByteBuffer request = ByteBuffer.allocate(24 + entry.length);
        request.put(client.toByteString().asReadOnlyByteBuffer()).putLong(call).put(entry);
        return revision(channels.call(leader, RaftFrame.COMMIT, request.array(), limit));
    }

    private static OptionalLong revision(byte[] reply) throws IOException {
        if (reply.length != Long.BYTES) {
            throw new IOException("the leader's reply is " + reply.length + " bytes long, expected 8");
        }
        return OptionalLong.of(ByteBuffer.wrap(reply).getLong());
    }
}
