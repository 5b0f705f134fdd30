package org.bowline.pairing.hosts;

import com.fasterxml.jackson.core.JsonProcessingException;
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
import org.bowline.base.net.NetworkCards;
import org.bowline.pairing.state.LinkRules;
import org.bowline.pairing.state.MovedHost;
import org.bowline.pairing.state.PairingServices;
import org.bowline.pairing.state.PairingSliceValue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps true what the group knows of each host: every host says what it is now, and the leader writes what is news into
 * the log. So a host whose address changed behind Bowline's back is found again by its key, and its row shows both
 * addresses. Rounds are used by one thread.
 */
public final class HostFactsUpdater {
    /** The key in presence. */
    static final String KEY = "facts";

    private static final Logger LOG = LoggerFactory.getLogger(HostFactsUpdater.class);

    /** How often a host looks whether the machine's addresses changed. */
    private static final Duration EVERY = Duration.ofSeconds(3);

    /** How long the leader waits before it writes anew what the same host is. */
    private static final Duration PAUSE = Duration.ofSeconds(5);

    private record Said(HostFacts facts, byte[] bytes) {}

    private final PairingServices services;
    private final Slice<MovedHost> moves;
    private final Map<HostId, byte[]> written = new HashMap<>(); // what needs no second look
    private final Map<HostId, Long> described = new HashMap<>(); // when, nanos
    private volatile @Nullable Said lastSaid;

    public HostFactsUpdater(PairingServices services) {
        this.services = services;
        this.moves = services.group().slice(PairingSliceValue.SLICE, MovedHost.class);
    }

    /** One round; answers the time until the next is due. */
    public Duration round() {
        byte[] own = say();
        GroupView view = services.group().view();
        if (!view.leads()) {
            written.clear();
            return EVERY;
        }
        Map<HostId, PresenceReport> heard = services.presence().heard();
        written.keySet().removeIf(host -> view.member(host).isEmpty());
        described.keySet().removeIf(host -> view.member(host).isEmpty());
        for (Member member : view.members()) {
            byte[] said = member.id().equals(view.self())
                    ? own
                    : Optional.ofNullable(heard.get(member.id()))
                            .map(host -> host.values().get(KEY))
                            .orElse(null);
            if (said != null && !Arrays.equals(said, written.get(member.id()))) {
                describe(member, said);
            }
        }
        return EVERY;
    }

    /** Says what this host is now, and answers that. */
    public byte[] say() {
        HostFacts facts = services.host().facts();
        HostFacts before = before(facts);
        if (isOnLoopback(facts) && !isOnLoopback(before)) {
            boolean online = services.online().getAsBoolean();
            facts = services.host().facts(); // again: a card may have come up in between
            if (!online && isOnLoopback(facts)) {
                facts = facts.withEndpoints(before.endpoints());
            }
        }
        Said last = lastSaid;
        Said now = last != null && last.facts().equals(facts)
                ? last
                : new Said(facts, Json.bytes(LinkRules.fitting(facts)));
        lastSaid = now;
        services.presence().say(KEY, now.bytes());
        return now.bytes();
    }

    /** What it said last; at first what the group knows: the agent may be up before its network. */
    private HostFacts before(HostFacts now) {
        Said said = lastSaid;
        return said != null
                ? said.facts()
                : services.group()
                        .view()
                        .member(services.self())
                        .map(Member::facts)
                        .orElse(now);
    }

    private void describe(Member member, byte[] said) {
        try {
            HostFacts facts = Json.MAPPER.readValue(said, HostFacts.class);
            boolean whole = LinkRules.isWhole(facts) && !facts.endpoints().isEmpty();
            if (whole && !facts.equals(member.facts())) {
                if (isTooSoon(member.id())) {
                    return; // a host that says something else all the time fills no log
                }
                Optional<MovedHost> move = move(member, facts);
                services.group().commit(change(member, facts, move));
                LOG.info("{} says anew what it is: {}", member.id(), facts.endpoints());
                move.filter(moved -> !moved.from().isEmpty()).ifPresent(moved -> record(member, moved));
            }
            written.put(member.id(), said);
        } catch (JsonProcessingException e) {
            LOG.warn("{} says of itself what this release cannot read", member.id(), e);
            written.put(member.id(), said);
        } catch (IOException e) {
            LOG.debug("What {} says of itself is written later", member.id(), e);
        }
    }

    /** Counts a description; whether the last one of that host was a moment ago. */
    private boolean isTooSoon(HostId host) {
        long now = services.nanos().getAsLong();
        Long last = described.get(host);
        if (last != null && now - last < PAUSE.toNanos()) {
            return true;
        }
        described.put(host, now);
        return false;
    }

    /** Precondition: it is the member that it was. */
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
     * The move that is to be shown from now on; from nowhere if none: it is back. Empty: as it is. To get a first
     * address is no move.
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
     * Whether a network card is up that has an address for others. If so, a host that knows loopback alone was told to.
     */
    public static boolean isOnline() {
        try {
            for (NetworkInterface card : Collections.list(NetworkInterface.getNetworkInterfaces())) {
                if (card.isUp() && !NetworkCards.addresses(card).isEmpty()) {
                    return true;
                }
            }
        } catch (SocketException e) {
            LOG.debug("The machine does not tell its addresses now", e);
        }
        return false;
    }

    /** A host whose cable is out knows loopback alone; that is no address to be found at. */
    private static boolean isOnLoopback(HostFacts facts) {
        return facts.addresses().stream()
                .allMatch(ip -> IpLiteral.parse(ip)
                        .filter(InetAddress::isLoopbackAddress)
                        .isPresent());
    }
}
