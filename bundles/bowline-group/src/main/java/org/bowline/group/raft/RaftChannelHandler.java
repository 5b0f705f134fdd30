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
 * Serves requests on a {@code raft/1} channel until it closes.
 *
 * @param voter supplies this host's voter, or null if none is running
 * @param known supplies this host's current view of the group
 */
public record RaftChannelHandler(Supplier<@Nullable RaftVoter> voter, Supplier<VoterView> known)
        implements ProtocolHandler {
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(3);

    /**
     * This host's view of the voters. This host is not necessarily one of them.
     *
     * @param revision this host's latest revision
     * @param mayVote tests whether a host is a current or desired voter; only such hosts may send requests
     * @param reports the presence report of each host
     */
    public record VoterView(
            String group, long revision, Predicate<HostId> mayVote, Map<HostId, PresenceReport> reports) {}

    @Override
    public String protocol() {
        return RaftChannelPool.PROTOCOL;
    }

    @Override
    public void handle(Channel channel) throws IOException {
        HostId peer = channel.peer();
        while (isAllowed(peer)) {
            Optional<RaftFrame> request = RaftFrame.read(channel);
            if (request.isEmpty()) {
                return;
            }
            respond(peer, request.get()).write(channel.output());
        }
        refuse(channel);
    }

    private RaftFrame respond(HostId peer, RaftFrame request) {
        if (request.kind() == RaftFrame.LAST_SEEN) {
            return CopyCheck.respond(request, known.get().reports().get(peer));
        }
        RaftVoter now = voter.get();
        return now == null ? RaftFrame.failed("the host is not running a voter") : now.respond(peer, request);
    }

    private boolean isAllowed(HostId peer) {
        RaftVoter now = voter.get();
        return now == null ? known.get().mayVote().test(peer) : now.acceptsRequestsFrom(peer);
    }

    /**
     * Notifies the peer that it is not a voter, and discards its request. A host that was offline while all voters were
     * replaced has no other way to find out.
     */
    private void refuse(Channel channel) throws IOException {
        VoterView now = known.get();
        RaftFrame.notAVoter(now.group(), now.revision()).write(channel.output());
        channel.readTimeout(DRAIN_TIMEOUT);
        // closing with unread data would reset the connection and discard the response
        channel.input().skip(Integer.BYTES + RaftFrame.MAX_LENGTH);
    }
}
