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
 * Tells every host which group this one is in and how far it is, under the key {@code group}: so islands are seen. Said
 * by one thread at a time; any may read what others say.
 */
final class GroupStatusReporter {
    private static final long PAUSE = Duration.ofSeconds(1).toNanos();

    private final Presence presence;

    private @Nullable GroupReport said;
    private long saidAt;

    GroupStatusReporter(Presence presence) {
        this.presence = presence;
    }

    /** Says it if it is news; a revision alone at most once a second. */
    void say(Membership now) throws IOException {
        CurrentGroup current = now.current();
        GroupReport where = new GroupReport(
                current.group(), current.generation(), now.state().revision());
        GroupReport before = said;
        if (where.equals(before)) {
            return;
        }
        long time = System.nanoTime();
        if (before == null || !before.id().equals(where.id()) || time - saidAt > PAUSE) {
            presence.say(GroupReport.KEY, Json.MAPPER.writeValueAsBytes(where));
            said = where;
            saidAt = time;
        }
    }

    /** Who is reachable and says that it is in that group. */
    Set<HostId> membersOf(String group) {
        return presence.heard().entrySet().stream()
                .filter(host -> host.getValue().reachable())
                .filter(host -> host.getValue()
                        .text(GroupReport.KEY)
                        .flatMap(text -> Json.parse(text, GroupReport.class))
                        .filter(where -> group.equals(where.id()))
                        .isPresent())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }
}
