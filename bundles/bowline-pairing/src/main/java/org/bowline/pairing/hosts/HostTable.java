package org.bowline.pairing.hosts;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.ContentReport;
import org.bowline.api.content.HostContentStatus;
import org.bowline.api.group.GroupReport;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Member;
import org.bowline.api.group.Slice;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.pairing.HostRow.Cell;
import org.bowline.api.pairing.HostRow.Moved;
import org.bowline.api.peers.ClockDifference;
import org.bowline.api.peers.HealthReport;
import org.bowline.api.peers.Presence;
import org.bowline.api.peers.PresenceParser;
import org.bowline.api.peers.PresenceReport;
import org.bowline.base.json.IgnoredJson;
import org.bowline.base.json.Json;
import org.bowline.pairing.state.GroupsInPresence;
import org.bowline.pairing.state.LinkEligibility;
import org.bowline.pairing.state.MovedHost;
import org.bowline.pairing.state.PairingServices;
import org.bowline.pairing.state.PairingSliceValue;

/** The table of linked hosts, out of the group's members and of what each says of itself. Never waits. */
public final class HostTable {
    private static final String WAIT = "Wait a moment; if it stays, look at the host.";

    private final PairingServices services;
    private final Presence presence;
    private final LinkEligibility eligibility;
    private final Slice<IgnoredJson> catalog;
    private final Slice<MovedHost> moves;
    private final PresenceParser<ContentReport> contents =
            new PresenceParser<>(ContentReport.KEY, text -> Json.parse(text, ContentReport.class));
    private final PresenceParser<HealthReport> healths =
            new PresenceParser<>(HealthReport.KEY, text -> Json.parse(text, HealthReport.class));

    public HostTable(PairingServices services, LinkEligibility eligibility) {
        this.services = services;
        this.presence = services.presence();
        this.eligibility = eligibility;
        this.catalog = services.group().slice(CatalogItem.SLICE, IgnoredJson.class);
        this.moves = services.group().slice(PairingSliceValue.SLICE, MovedHost.class);
    }

    public List<HostRow> rows() {
        GroupView view = eligibility.group();
        Set<HostId> leaders = eligibility.leaders();
        GroupsInPresence groups = new GroupsInPresence(presence.heard());
        long newest = catalog.all().values().stream()
                .mapToLong(entry -> entry.revision())
                .max()
                .orElse(0);
        return view.members().stream()
                .map(member -> row(view, member, leaders.contains(member.id()), groups, newest))
                .sorted(Comparator.comparing((HostRow row) -> !row.leader())
                        .thenComparing(HostRow::name)
                        .thenComparing(HostRow::id))
                .toList();
    }

    private HostRow row(GroupView view, Member member, boolean leader, GroupsInPresence groups, long newest) {
        Optional<PresenceReport> said = Optional.ofNullable(groups.heard().get(member.id()));
        boolean self = member.id().equals(view.self());
        Instant now = services.clock().instant();
        return new HostRow(
                member.id(),
                member.facts().name(),
                member.facts().addresses(),
                member.facts().uiPort(),
                leader,
                eligibility.usage().role(member.id()).map(NodeRole::word),
                eligibility.usage().status(member.id()),
                content(said, newest),
                health(view, said, self, now),
                member.facts().version(),
                self ? Optional.of(now) : said.map(PresenceReport::age).map(now::minus),
                self,
                said.flatMap(ClockDifference::of),
                moved(member),
                eligibility.cannotUnlink(member),
                eligibility.cannotForget(member, groups));
    }

    private Cell content(Optional<PresenceReport> said, long newest) {
        Optional<ContentReport> read = said.flatMap(contents::of);
        if (read.isEmpty()) {
            return new Cell("not-synced", 0, "It has not reported yet", WAIT);
        }
        ContentReport report = read.get();
        boolean synced = report.state() == HostContentStatus.State.SYNCED;
        if (synced && report.revision() < newest) {
            return new Cell(
                    "syncing", Math.min(99, report.percent()), "It has not looked at the newest content yet", WAIT);
        }
        return new Cell(
                report.state().name().toLowerCase(Locale.ROOT).replace('_', '-'),
                synced ? 100 : report.percent(),
                report.reason(),
                report.fix());
    }

    private Cell health(GroupView view, Optional<PresenceReport> said, boolean self, Instant now) {
        if (!self && said.filter(PresenceReport::reachable).isEmpty()) {
            String since = said.map(PresenceReport::age)
                    .map(age -> "since " + now.minus(age).truncatedTo(ChronoUnit.SECONDS))
                    .orElse("not heard of since this agent started");
            return new Cell("unreachable", 0, since, "Check that the host runs, and the network in between.");
        }
        Optional<Cell> otherGroup = self ? Optional.empty() : otherGroup(view, said);
        if (otherGroup.isPresent()) {
            return otherGroup.get();
        }
        Optional<HealthReport> report = said.flatMap(healths::of);
        if (report.isPresent() && report.get().state() == HealthReport.State.UNHEALTHY) {
            return new Cell(
                    "unhealthy", 100, report.get().reason(), report.get().fix());
        }
        // Health reports are up to five seconds old, so they may not mention the group yet.
        Set<String> keys = said.map(one -> one.values().keySet()).orElse(Set.of());
        if (keys.contains(GroupReport.RESTORED)) {
            return new Cell("unhealthy", 100, "The host is recovering the state of its group", WAIT);
        }
        if (!self && !keys.contains(GroupReport.KEY)) {
            return new Cell("unhealthy", 100, "The host has not opened the state of its group yet", WAIT);
        }
        return new Cell("healthy", 100, "", "");
    }

    private Optional<Moved> moved(Member member) {
        return moves.get(MovedHost.moved(member.id()))
                .map(entry -> entry.value())
                .map(move -> new Moved(move.from(), move.to(), Instant.ofEpochMilli(move.at())));
    }

    /** A member that answers, but is in another group: on one side of a takeover. */
    private static Optional<Cell> otherGroup(GroupView view, Optional<PresenceReport> said) {
        return said.flatMap(GroupsInPresence::of)
                .filter(heardGroup -> !heardGroup.id().equals(view.id()))
                .map(heardGroup -> new Cell(
                        "unhealthy",
                        100,
                        "It follows another leader: generation " + heardGroup.generation() + ", here it is "
                                + view.generation(),
                        heardGroup.generation() < view.generation()
                                ? "Wait a minute: it follows by itself, or its" + " leader asks its operator."
                                : "Look at its Linked Edge Hosts page: another" + " host has taken over there."));
    }
}
