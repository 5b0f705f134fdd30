package org.bowline.pairing.hosts;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Member;
import org.bowline.api.group.Precondition;
import org.bowline.api.group.Slice;
import org.bowline.api.identity.HostFacts;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.IpLiteral;
import org.bowline.api.peers.PresenceReport;
import org.bowline.base.json.Json;
import org.bowline.base.json.MalformedJsonException;
import org.bowline.base.net.NetworkCards;
import org.bowline.pairing.state.LinkRules;
import org.bowline.pairing.state.MovedHost;
import org.bowline.pairing.state.PairingServices;
import org.bowline.pairing.state.PairingSliceValue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the group's facts about each host up to date. Every host publishes its current facts, and the leader commits
 * any changes to the replicated log. A host whose address was changed outside Bowline is therefore still recognised by
 * its key, and its row shows both addresses. Only one thread may call {@link #round}.
 */
public final class HostFactsUpdater {
    /** The presence key. */
    static final String KEY = "facts";

    private static final Logger LOG = LoggerFactory.getLogger(HostFactsUpdater.class);

    /** How often a host checks whether its addresses have changed. */
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(3);

    /** The minimum time between two commits of the same host's facts. */
    private static final Duration MIN_UPDATE_INTERVAL = Duration.ofSeconds(5);

    private record Published(HostFacts facts, byte[] bytes) {}

    private final PairingServices services;
    private final Slice<MovedHost> moves;
    private final Map<HostId, byte[]> written = new HashMap<>(); // reports that were already processed
    private final Map<HostId, Long> described = new HashMap<>(); // monotonic time of each host's last update
    private volatile @Nullable Published lastPublished;

    public HostFactsUpdater(PairingServices services) {
        this.services = services;
        this.moves = services.group().slice(PairingSliceValue.SLICE, MovedHost.class);
    }

    /** Reconciles once and returns the delay until the next round. */
    public Duration round() {
        byte[] own = publish();
        GroupView view = services.group().view();
        if (!view.leads()) {
            written.clear();
            return CHECK_INTERVAL;
        }
        Map<HostId, PresenceReport> reports = services.presence().reports();
        written.keySet().removeIf(host -> view.member(host).isEmpty());
        described.keySet().removeIf(host -> view.member(host).isEmpty());
        for (Member member : view.members()) {
            byte[] reported = member.id().equals(view.self())
                    ? own
                    : Optional.ofNullable(reports.get(member.id()))
                            .map(host -> host.values().get(KEY))
                            .orElse(null);
            if (reported != null && !Arrays.equals(reported, written.get(member.id()))) {
                describe(member, reported);
            }
        }
        return CHECK_INTERVAL;
    }

    /** Publishes this host's current facts in presence and returns them in serialised form. */
    public byte[] publish() {
        HostFacts facts = services.host().facts();
        HostFacts before = before(facts);
        if (isOnLoopback(facts) && !isOnLoopback(before)) {
            boolean online = services.online().getAsBoolean();
            facts = services.host().facts(); // read again: an interface may have just come up
            if (!online && isOnLoopback(facts)) {
                facts = facts.withEndpoints(before.endpoints());
            }
        }
        Published last = lastPublished;
        Published now = last != null && last.facts().equals(facts)
                ? last
                : new Published(facts, Json.bytes(LinkRules.limitEndpoints(facts)));
        lastPublished = now;
        services.presence().publish(KEY, now.bytes());
        return now.bytes();
    }

    /**
     * Returns the last published facts. Initially these are the facts stored in the group, because the agent may start
     * before the network is up.
     */
    private HostFacts before(HostFacts now) {
        Published last = lastPublished;
        return last != null
                ? last.facts()
                : services.group()
                        .view()
                        .member(services.self())
                        .map(Member::facts)
                        .orElse(now);
    }

    private void describe(Member member, byte[] reported) {
        try {
            HostFacts facts = Json.read(reported, HostFacts.class);
            boolean valid = LinkRules.isValid(facts) && !facts.endpoints().isEmpty();
            if (valid && !facts.equals(member.facts())) {
                if (isTooSoon(member.id())) {
                    return; // stops a flapping host from flooding the log
                }
                Optional<MovedHost> move = move(member, facts);
                services.group().commit(change(member, facts, move));
                LOG.info("Updated the facts for host {}; its endpoints are {}", member.id(), facts.endpoints());
                move.filter(moved -> !moved.from().isEmpty()).ifPresent(moved -> record(member, moved));
            }
            written.put(member.id(), reported);
        } catch (MalformedJsonException e) {
            LOG.warn("Cannot parse the facts that host {} reported", member.id(), e);
            written.put(member.id(), reported);
        } catch (IOException e) {
            LOG.debug("Cannot commit the facts for host {}; will retry", member.id(), e);
        }
    }

    /** Returns whether the host's facts were updated too recently. If not, records the time of this update. */
    private boolean isTooSoon(HostId host) {
        long now = services.nanos().getAsLong();
        Long last = described.get(host);
        if (last != null && now - last < MIN_UPDATE_INTERVAL.toNanos()) {
            return true;
        }
        described.put(host, now);
        return false;
    }

    /** Builds the commit, with the precondition that the host has not been unlinked or relinked in the meantime. */
    private Commit change(Member member, HostFacts facts, Optional<MovedHost> move) {
        List<Change> changes = new ArrayList<>();
        changes.add(new Change.Describe(new Member(member.id(), member.key(), facts, member.link())));
        String key = MovedHost.moved(member.id());
        move.ifPresent(moved -> changes.add(moved.from().isEmpty() ? moves.remove(key) : moves.put(key, moved)));
        return new Commit(
                changes,
                List.of(new Precondition(Precondition.MEMBERS, member.id().value(), member.link())),
                Actor.SYSTEM);
    }

    /**
     * Returns the address change to display, or empty if the display should stay the same. An empty {@code from} list
     * means that the host is back at its old address. A host's first address does not count as a change.
     */
    private Optional<MovedHost> move(Member member, HostFacts facts) {
        List<String> from = member.facts().addresses();
        List<String> to = facts.addresses();
        Optional<MovedHost> shown = moves.get(MovedHost.moved(member.id())).map(entry -> entry.value());
        if (shown.filter(move -> to.contains(move.from().get(0))).isPresent()) {
            return Optional.of(new MovedHost(member.id(), List.of(), to, 0));
        }
        return isOnLoopback(member.facts()) || to.contains(from.get(0))
                ? Optional.empty()
                : Optional.of(
                        new MovedHost(member.id(), from, to, services.clock().millis()));
    }

    private void record(Member member, MovedHost move) {
        String name = member.facts().name();
        String detail = name + " moved from " + move.from() + " to " + move.to();
        Actor actor = PairingServices.actor(member.id());
        services.audit().record(AuditEvent.done(actor, "host.moved", member.id().value(), detail));
    }

    /**
     * Whether any active network interface has an external address. If one does and the host still advertises only
     * loopback addresses, it must have been configured that way.
     */
    public static boolean isOnline() {
        try {
            for (NetworkInterface networkInterface : Collections.list(NetworkInterface.getNetworkInterfaces())) {
                if (networkInterface.isUp()
                        && !NetworkCards.addresses(networkInterface).isEmpty()) {
                    return true;
                }
            }
        } catch (SocketException e) {
            LOG.debug("Cannot list the network interfaces", e);
        }
        return false;
    }

    /**
     * Whether the host has only loopback addresses, for example because its cable is unplugged. Other hosts cannot
     * connect to such addresses.
     */
    private static boolean isOnLoopback(HostFacts facts) {
        return facts.addresses().stream()
                .allMatch(ip -> IpLiteral.parse(ip)
                        .filter(InetAddress::isLoopbackAddress)
                        .isPresent());
    }
}
