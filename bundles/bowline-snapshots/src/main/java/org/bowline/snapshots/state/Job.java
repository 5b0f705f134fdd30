package org.bowline.snapshots.state;

import com.fasterxml.jackson.databind.JsonNode;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import org.bowline.api.Actor;

/**
 * An operation on the volumes of one namespace.
 *
 * @param snapshot the name of the snapshot to take; empty for a restore or a move
 * @param trigger why that snapshot is taken
 * @param items the claims that get a new volume
 * @param failure empty unless the job has failed. The claims then return to their old volumes
 */
public record Job(
        String id,
        Type type,
        String namespace,
        String snapshot,
        Snapshot.Trigger trigger,
        List<Item> items,
        Actor actor,
        Instant since,
        Phase phase,
        String failure) {
    /** What a job does. */
    public enum Type {
        SNAPSHOT,
        RESTORE,
        MOVE
    }

    /** The phases in order. Each can be repeated, so another node can continue after a crash. */
    public enum Phase {
        PREPARING,
        STOPPING,
        SWITCHING,
        FINISHED
    }

    /**
     * @param snapshot the number of the snapshot to restore; 0 for a move
     * @param claim the PersistentVolumeClaim, which has to be deleted and created again
     */
    public record Item(Snapshot.Source from, Snapshot.Source to, long snapshot, JsonNode claim) {}

    public static String newId() {
        return "volume-" + HexFormat.of().toHexDigits(new SecureRandom().nextLong(), 12);
    }

    public static Job snapshot(String id, String namespace, String name, Snapshot.Trigger trigger, Actor actor) {
        return new Job(
                id, Type.SNAPSHOT, namespace, name, trigger, List.of(), actor, Instant.now(), Phase.PREPARING, "");
    }

    public static Job replace(String id, Type type, List<Item> items, Actor actor) {
        return new Job(
                id,
                type,
                items.get(0).from().namespace(),
                "",
                Snapshot.Trigger.TRANSFER,
                items,
                actor,
                Instant.now(),
                Phase.PREPARING,
                "");
    }

    public Job with(Phase next, String newFailure) {
        return new Job(id, type, namespace, snapshot, trigger, items, actor, since, next, newFailure);
    }

    public boolean finished() {
        return phase == Phase.FINISHED;
    }

    public String title() {
        String claims = items.stream().map(item -> item.from().claim()).collect(Collectors.joining(", "));
        return switch (type) {
            case SNAPSHOT -> "Take the snapshot " + snapshot + " of " + namespace;
            case RESTORE -> "Restore " + claims;
            case MOVE -> "Move " + claims;
        };
    }

    public String activity() {
        return switch (phase) {
            case PREPARING -> type == Type.SNAPSHOT ? "Taking a snapshot" : "Copying the data";
            case STOPPING -> type == Type.MOVE ? "Stopping the pods and copying the last changes" : "Stopping the pods";
            case SWITCHING -> failure.isEmpty() ? "Switching to the new volumes" : "Returning to the old volumes";
            case FINISHED -> "Finished";
        };
    }
}
