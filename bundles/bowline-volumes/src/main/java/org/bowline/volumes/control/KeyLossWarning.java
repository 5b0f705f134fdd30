package org.bowline.volumes.control;

import java.util.List;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.group.Group;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.LinkParticipant;
import org.bowline.spi.monitoring.AreaSummary;
import org.bowline.volumes.state.Copies;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.SnapshotCatalog;
import org.bowline.volumes.state.SnapshotIndex;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Warns before the group loses the only reachable host that can decrypt some snapshots. Thread-safe and non-blocking.
 */
@Component
public final class KeyLossWarning implements LinkParticipant {
    private final Group group;
    private final SnapshotCatalog catalog;

    @Activate
    public KeyLossWarning(@Reference Group group, @Reference SnapshotCatalog catalog) {
        this.group = group;
        this.catalog = catalog;
    }

    static Optional<String> of(HostId leaving, String name, SnapshotIndex snapshots, Copies copies) {
        List<String> claims = snapshots.find(snapshot -> isLastHolder(leaving, snapshot, copies)).stream()
                .map(snapshot -> snapshot.source().claim())
                .distinct()
                .sorted()
                .toList();
        if (claims.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                "%s has a key for snapshots of %s that no other reachable host has. Without that host or a site backup, they cannot be restored"
                        .formatted(name, AreaSummary.names(claims)));
    }

    private static boolean isLastHolder(HostId host, Snapshot snapshot, Copies copies) {
        List<HostId> holders = copies.keyHolders(snapshot);
        return holders.contains(host)
                && holders.stream().filter(copies::isReachable).allMatch(host::equals);
    }

    @Override
    public List<String> unlinkWarnings(HostId host) {
        return of(host, group.view().name(host), catalog.index(), catalog.copies()).stream()
                .toList();
    }

    @Override
    public String module() {
        return "volumes";
    }

    @Override
    public List<String> contributions() {
        return List.of();
    }

    @Override
    public void accept(HostId host, byte[] offer, Actor actor) {
        // A host offers its snapshots and keys only after it has linked.
    }
}
