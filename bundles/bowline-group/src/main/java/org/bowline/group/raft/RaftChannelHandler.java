package org.bowline.group.raft;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.PresenceReport;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.transport.Channel;
import org.jspecify.annotations.Nullable;

/**
 * Answers one channel of {@code raft/1} to its end.
 *
 * @param voter this host's part in decisions now; null if it has none
 * @param known what this host knows now
 */
public record RaftChannelHandler(Supplier<@Nullable RaftVoter> voter, Supplier<Known> known)
        implements ProtocolHandler {
    private static final Duration LAST_READ = Duration.ofSeconds(3);

    /**
     * What this host knows of those who decide, whether it is one of them or not.
     *
     * @param revision up to which it knows the group
     * @param mayVote whether that host is a voter, or wanted as one, so that it is answered
     * @param heard what it heard of each host
     */
    public record Known(String group, long revision, Predicate<HostId> mayVote, Map<HostId, PresenceReport> heard) {}

    @Override
    public String protocol() {
        return RaftChannelPool.PROTOCOL;
    }

    @Override
    public void handle(Channel channel) throws IOException {
        HostId peer = channel.peer();
        while (mayAsk(peer)) {
            Optional<RaftFrame> request = RaftFrame.read(channel);
            if (request.isEmpty()) {
                return;
            }
            answer(peer, request.get()).write(channel.output());
        }
        refuse(channel);
    }

    private RaftFrame answer(HostId peer, RaftFrame request) {
        if (request.kind() == RaftFrame.HEARD) {
            return CopyCheck.answer(request, known.get().heard().get(peer));
        }
        RaftVoter now = voter.get();
        return now == null ? RaftFrame.failed("no voter") : now.answer(peer, request);
    }

    private boolean mayAsk(HostId peer) {
        RaftVoter now = voter.get();
        return now == null ? known.get().mayVote().test(peer) : now.listensTo(peer);
    }

    /**
     * Tells a host that it is no voter, and keeps nothing of what it asks. One that was away while all others were
     * replaced learns it from nobody else.
     */
    private void refuse(Channel channel) throws IOException {
        Known now = known.get();
        RaftFrame.notAVoter(now.group(), now.revision()).write(channel.output());
        channel.readTimeout(LAST_READ);
        // a close with a question unread would take the answer back
        channel.input().skip(Integer.BYTES + RaftFrame.MAX_LENGTH);
    }
}
