package org.bowline.backup;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Member;
import org.bowline.api.identity.HostId;
import org.jspecify.annotations.Nullable;

/**
 * What a site restore has to do after the agent has restarted, and how far it has come.
 *
 * @param directories those of the {@code SITE} parts, below the data directory
 * @param manual the restored backup, or null unless it is a complete manual one
 * @param lost the link number of each other host in the backup; empty in the first phase
 */
record RestoreState(
        Phase phase,
        String oldVirtualIp,
        String virtualIp,
        List<String> directories,
        @Nullable ManualBackup manual,
        Map<HostId, Long> lost) {
    /** The phases in order. The last one replaces the remaining ones if another host has survived. */
    enum Phase {
        READING("Reading the site's state", Duration.ofMinutes(2)),
        TAKING_OVER("This host takes over after it has looked for the other hosts for 30 s", Duration.ofMinutes(5)),
        REMOVING_HOSTS("Removing the lost hosts", Duration.ofMinutes(10)),
        CHANGING_ADDRESS("Setting the virtual IP", Duration.ofMinutes(2)),
        IMPORTING("Importing the cluster and the volumes", Duration.ofHours(1)),
        ABANDONING("Discarding the backup's cluster and volumes", Duration.ofHours(1));

        final String title;
        final Duration deadline;

        Phase(String title, Duration deadline) {
            this.title = title;
            this.deadline = deadline;
        }
    }

    RestoreState {
        directories = List.copyOf(directories);
        lost = Map.copyOf(lost);
    }

    static RestoreState initial(
            String oldVirtualIp, String virtualIp, List<String> directories, @Nullable ManualBackup manual) {
        return new RestoreState(Phase.READING, oldVirtualIp, virtualIp, directories, manual, Map.of());
    }

    RestoreState in(Phase next) {
        return new RestoreState(next, oldVirtualIp, virtualIp, directories, manual, lost);
    }

    RestoreState withLostHosts(GroupView view) {
        Map<HostId, Long> others = view.members().stream()
                .filter(member -> !member.id().equals(view.self()))
                .collect(Collectors.toMap(Member::id, Member::link));
        return new RestoreState(phase, oldVirtualIp, virtualIp, directories, manual, others);
    }

    /** Returns the lost hosts that are still members. A host that has linked again has a new link number. */
    List<HostId> remaining(GroupView view) {
        return view.members().stream()
                .filter(member -> lost.getOrDefault(member.id(), -1L) == member.link())
                .map(Member::id)
                .toList();
    }
}
