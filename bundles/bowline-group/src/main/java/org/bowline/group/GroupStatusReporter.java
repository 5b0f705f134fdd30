package org.bowline.group;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.api.group.GroupReport;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Presence;
import org.bowline.base.json.Json;
import org.jspecify.annotations.Nullable;

/**
 * Publishes this host's group and revision under the presence key {@code group}, so that a split group can be detected.
 * Only one thread at a time may publish; any thread may read the reports of other hosts.
 */
final class GroupStatusReporter {
    private static final long MIN_INTERVAL = Duration.ofSeconds(1).toNanos();

    private final Presence presence;

    private @Nullable GroupReport published;
    private long publishedAt;

    GroupStatusReporter(Presence presence) {
        this.presence = presence;
    }

    /** Publishes the status if it changed. Revision-only changes are published at most once a second. */
    void publish(Membership now) throws IOException {
        CurrentGroup current = now.current();
        GroupReport report = new GroupReport(
                current.group(), current.generation(), now.state().revision());
        GroupReport before = published;
        if (report.equals(before)) {
            return;
        }
        long time = System.nanoTime();
        if (before == null || !before.id().equals(report.id()) || time - publishedAt > MIN_INTERVAL) {
            presence.publish(GroupReport.KEY, Json.MAPPER.writeValueAsBytes(report));
            published = report;
            publishedAt = time;
        }
    }

    /** Returns the reachable hosts that report being in the given group. */
    Set<HostId> membersOf(String group) {
        return presence.reports().entrySet().stream()
                .filter(host -> host.getValue().reachable())
                .filter(host -> host.getValue()
                        .text(GroupReport.KEY)
                        .flatMap(text -> Json.parse(text, GroupReport.class))
                        .filter(report -> group.equals(report.id()))
                        .isPresent())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }
}
