package org.bowline.pairing.hosts;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Member;
import org.bowline.api.group.MembershipStatus;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.ReachabilityCheck;
import org.bowline.api.pairing.ReachabilityCheck.Try;
import org.bowline.api.transport.Channel;
import org.bowline.pairing.state.PairingServices;
import org.bowline.pairing.wire.EndpointDialler;
import org.bowline.pairing.wire.PairingCall;
import org.bowline.pairing.wire.PairingChannel;

/** Looks on request whether a member can be reached from here, address by address. */
public record ReachabilityChecker(PairingServices services) {
    private static final Duration EACH = Duration.ofSeconds(3);
    private static final Duration ALL = Duration.ofSeconds(8); // a membership may take 12 s more

    public ReachabilityCheck check(HostId host) throws IOException {
        GroupView view = services.group().view();
        Member member = services.member(host);
        List<Try> tries = new ArrayList<>();
        String membership = "";
        long end = System.nanoTime() + ALL.toNanos();
        for (Endpoint endpoint : member.facts().endpoints()) {
            Duration left = Duration.ofNanos(end - System.nanoTime());
            if (left.toMillis() < 1) {
                break;
            }
            long begun = System.nanoTime();
            Duration limit = left.compareTo(EACH) < 0 ? left : EACH;
            try (Channel channel = services.peers().open(endpoint, host, PairingChannel.PROTOCOL, limit)) {
                tries.add(new Try(endpoint.toString(), since(begun), Optional.empty()));
                if (membership.isEmpty()) {
                    membership = membership(channel, view);
                }
            } catch (IOException e) {
                tries.add(new Try(
                        endpoint.toString(), since(begun), Optional.of(EndpointDialler.explain(e, services.self()))));
            }
        }
        return new ReachabilityCheck(host, tries, membership);
    }

    private static String membership(Channel channel, GroupView view) {
        try {
            MembershipStatus membership = new PairingCall(() -> channel).membership(view.id());
            return switch (membership.state()) {
                case MEMBER -> "It knows this host as a member";
                case OUT -> "For it this host is not a member (any more)";
                case RETIRED -> "It follows generation " + membership.generation() + " of this group";
                case OTHER_GROUP -> "It is in another group: " + membership.groupId();
            };
        } catch (IOException e) {
            return "It answers, but does not say what it knows of this host: " + e.getMessage();
        }
    }

    private static long since(long begun) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun);
    }
}
