package org.bowline.pairing.hosts;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Member;
import org.bowline.api.group.MembershipStatus;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.IpLiteral;
import org.bowline.api.pairing.ReachabilityCheck;
import org.bowline.api.pairing.ReachabilityCheck.ConnectionAttempt;
import org.bowline.api.transport.Channel;
import org.bowline.pairing.state.PairingServices;
import org.bowline.pairing.wire.EndpointDialler;
import org.bowline.pairing.wire.PairingCall;
import org.bowline.pairing.wire.PairingChannel;

/**
 * Checks on demand whether this host can reach a member at each of its addresses, or at a new one. After a successful
 * connection, {@link org.bowline.api.peers.Peers} on each of the two hosts remembers the other's address.
 */
public record ReachabilityChecker(PairingServices services) {
    private static final Duration ENDPOINT_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration TOTAL_TIMEOUT = Duration.ofSeconds(8); // a membership query may add 12 s

    public ReachabilityCheck check(HostId host, Optional<String> address) throws IOException {
        GroupView view = services.group().view();
        Member member = services.member(host);
        List<ConnectionAttempt> tries = new ArrayList<>();
        String membership = "";
        long end = System.nanoTime() + TOTAL_TIMEOUT.toNanos();
        List<Endpoint> known = member.facts().endpoints();
        for (Endpoint endpoint : address.isPresent() ? withAddress(known, address.get()) : known) {
            Duration left = Duration.ofNanos(end - System.nanoTime());
            if (left.toMillis() < 1) {
                break;
            }
            long start = System.nanoTime();
            Duration limit = left.compareTo(ENDPOINT_TIMEOUT) < 0 ? left : ENDPOINT_TIMEOUT;
            try (Channel channel = services.peers().open(endpoint, host, PairingChannel.PROTOCOL, limit)) {
                tries.add(new ConnectionAttempt(endpoint.toString(), elapsedMillis(start), Optional.empty()));
                if (membership.isEmpty()) {
                    membership = membership(channel, view);
                }
            } catch (IOException e) {
                tries.add(new ConnectionAttempt(
                        endpoint.toString(),
                        elapsedMillis(start),
                        Optional.of(EndpointDialler.explain(e, services.self()))));
            }
        }
        return new ReachabilityCheck(host, tries, membership);
    }

    private static List<Endpoint> withAddress(List<Endpoint> known, String address) throws RefusedException {
        String ip = IpLiteral.parse(address)
                .filter(IpLiteral::isUnicast)
                .map(IpLiteral::of)
                .orElseThrow(() -> new RefusedException(
                        Refusal.REQUEST_INVALID, "The address must be a host's IP address, such as 192.0.2.13"));
        return known.stream()
                .map(at -> new Endpoint(at.transport(), ip, at.port()))
                .distinct()
                .toList();
    }

    private static String membership(Channel channel, GroupView view) {
        try {
            MembershipStatus membership = new PairingCall(() -> channel).membership(view.id());
            return switch (membership.state()) {
                case MEMBER -> "The remote host recognises this host as a member";
                case OUT -> "The remote host does not recognise this host as a member";
                case RETIRED -> "The remote host is in generation " + membership.generation() + " of this group";
                case OTHER_GROUP -> "The remote host is in another group: " + membership.groupId();
            };
        } catch (IOException e) {
            return "The remote host is reachable, but the membership query failed: " + e.getMessage();
        }
    }

    private static long elapsedMillis(long start) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
    }
}
