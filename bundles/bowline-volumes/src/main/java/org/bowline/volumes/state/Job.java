package org.bowline.volumes.state;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bowline.api.identity.HostId;
import org.bowline.volumes.state.Snapshot.Source;
import org.bowline.volumes.state.Snapshot.Trigger;
import org.jspecify.annotations.Nullable;

/**
 * The plan and the current phase of an operation on the volumes of one namespace.
 *
 * @param snapshot the name of the snapshot to take; empty for a restore or a move
 * @param trigger why that snapshot is taken
 * @param items the claims that get a new volume
 * @param group the id of the group that started the job; empty until then
 */
public record Job(
        Type type, String namespace, String snapshot, Trigger trigger, List<Item> items, Phase phase, String group) {
    public Job {
        items = List.copyOf(items);
    }

    /** What a job does. */
    public enum Type {
        SNAPSHOT,
        RESTORE,
        MOVE,
        /** Gives claims new, empty volumes. */
        RESET,
        /** Binds claims to their current volumes again, after etcd has been restored. It starts with SWITCHING. */
        REBIND
    }

    /**
     * The steps. Each can be repeated, so another node can continue after a crash.
     *
     * <pre>
     * snapshot:       SNAPSHOTTING
     * restore, move:  COPYING - STOPPING - FINALISING - SWITCHING - STARTING
     *                              +-----------+------- REVERTING
     * </pre>
     */
    public enum Phase {
        /** Takes a snapshot of the namespace's volumes. */
        SNAPSHOTTING,
        /** Copies the data to the new volumes' hosts while the pods run. */
        COPYING,
        /** Blocks the claims, and stops their pods. */
        STOPPING,
        /** Copies the last changes of a move, and lists a first snapshot of each new volume. */
        FINALISING,
        /** Binds the claims to the new volumes, which became current when this phase began. */
        SWITCHING,
        /** Waits until the pods are ready. */
        STARTING,
        /** Binds the claims to the old volumes after a failure or a cancellation. */
        REVERTING
    }

    /**
     * A claim that is deleted, and created again for another volume.
     *
     * @param from null if the claim has no volume
     * @param snapshot the number of the snapshot to restore; 0 unless the job is a restore
     * @param manifest the claim to create, or null to create none. It is untyped so that hosts can list jobs without
     *     the Kubernetes client
     */
    public record Item(
            @Nullable Source from,
            Source to,
            long snapshot,
            @Nullable Map<?, ?> manifest) {
        public Item withoutClaim() {
            return new Item(from, to, snapshot, null);
        }
    }

    public static Job snapshot(String namespace, String name, Trigger trigger) {
        return new Job(Type.SNAPSHOT, namespace, name, trigger, List.of(), Phase.SNAPSHOTTING, "");
    }

    public static Job replace(Type type, String namespace, List<Item> items) {
        return new Job(
                type,
                namespace,
                "",
                Trigger.TRANSFER,
                items,
                type == Type.REBIND ? Phase.SWITCHING : Phase.COPYING,
                "");
    }

    public Job in(Phase next) {
        return new Job(type, namespace, snapshot, trigger, items, next, group);
    }

    public Job with(List<Item> newItems) {
        return new Job(type, namespace, snapshot, trigger, newItems, phase, group);
    }

    Job startedIn(String groupId) {
        return new Job(type, namespace, snapshot, trigger, items, phase, groupId);
    }

    /** Returns the claims that get another volume, as {@code namespace/name}. */
    public List<String> claims() {
        return items.stream().map(item -> item.to().claim()).toList();
    }

    /** Returns whether the new volumes are current. They stay so even if the job fails. */
    public boolean hasSwitched() {
        return phase == Phase.SWITCHING || phase == Phase.STARTING;
    }

    /** Returns whether the job only waits for Kubernetes, and no longer changes which volumes are current. */
    public boolean isDecided() {
        return hasSwitched() || phase == Phase.REVERTING;
    }

    public List<Source> oldVolumes() {
        return items.stream().flatMap(item -> Stream.ofNullable(item.from())).toList();
    }

    /** Returns whether an old or a new volume is on the host. */
    public boolean involves(HostId host) {
        return Stream.concat(oldVolumes().stream(), items.stream().map(Item::to))
                .anyMatch(volume -> volume.host().equals(host));
    }

    public String title() {
        String claims = String.join(", ", claims());
        return switch (type) {
            case SNAPSHOT -> "Take the snapshot " + snapshot + " of " + namespace;
            case RESTORE -> "Restore " + claims;
            case MOVE -> "Move " + claims;
            case RESET -> "Reset " + claims;
            case REBIND -> "Reattach the current data of " + claims;
        };
    }

    public String activity() {
        return switch (phase) {
            case SNAPSHOTTING -> "Taking a snapshot";
            case COPYING -> "Copying the data";
            case STOPPING -> "Stopping the pods";
            case FINALISING -> type == Type.MOVE ? "Copying the last changes" : "Protecting the new volumes";
            case SWITCHING -> type == Type.REBIND ? "Reattaching the volumes" : "Switching to the new volumes";
            case STARTING -> "Starting the pods";
            case REVERTING -> "Returning to the old volumes";
        };
    }
}
