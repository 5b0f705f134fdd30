package org.bowline.volumes.state;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.bowline.api.content.Digest;
import org.bowline.api.identity.HostId;
import org.bowline.base.hash.Sha256;
import org.bowline.volumes.api.Origin;
import org.bowline.volumes.keys.KeyId;
import org.jspecify.annotations.Nullable;

/**
 * The snapshot of one volume. The snapshots that were taken together in a namespace share a name.
 *
 * @param number orders all snapshots, independently of the clocks
 * @param holders the hosts that should store the snapshot, each with the serial number of that assignment
 * @param copied whether another host than the volume's has ever reported a complete copy
 */
public record Snapshot(
        long number,
        String name,
        Trigger trigger,
        Source source,
        Contents contents,
        Map<HostId, Long> holders,
        boolean copied) {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss").withZone(ZoneOffset.UTC);

    public Snapshot {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(source, "source");
        Objects.requireNonNull(contents, "contents");
        holders = Map.copyOf(holders);
    }

    /**
     * Returns the time in UTC with a random suffix, such as {@code 20261227-221503-7f3a9}. A volume gets only one
     * snapshot with a name, so requests in the same second must not share one. The catalog cannot tell whether a name
     * is free, because it lists a snapshot only once it has been taken.
     */
    public static String newName(Instant now) {
        return nameFor(now, UUID.randomUUID().toString());
    }

    /** Like {@link #newName}, but a repeated step of an operation gets the same name from the same arguments. */
    public static String nameFor(Instant time, String id) {
        return TIME.format(time) + "-"
                + Sha256.hex(id.getBytes(StandardCharsets.UTF_8)).substring(0, 5);
    }

    /** Why a snapshot was taken, which determines its {@link SnapshotRetention}. */
    public enum Trigger {
        @JsonProperty("scheduled")
        SCHEDULED,
        @JsonProperty("manual")
        MANUAL,
        @JsonProperty("before-upgrade")
        BEFORE_UPGRADE,
        /** For a site backup, or the first state of a moved or restored volume. */
        @JsonProperty("transfer")
        TRANSFER,
        /** The first copy of a move. It is read without a pause, so it is inconsistent, and is never listed. */
        @JsonProperty("precopy")
        PRECOPY,
        /** Imported from a site backup. The volume is restored from it automatically. */
        @JsonProperty("backup")
        BACKUP,
        /**
         * The last state of a volume that its claim no longer uses. It becomes SCHEDULED if the volume is used again.
         */
        @JsonProperty("released")
        RELEASED,
        /** Listed again after a takeover. Only its holder vouches for it, so it is restored only by name. */
        @JsonProperty("recovered")
        RECOVERED
    }

    /**
     * @param claim as {@code namespace/name}
     * @param volume the name of the PersistentVolume
     */
    public record Source(String claim, String volume, HostId host) {
        public Source {
            Objects.requireNonNull(claim, "claim");
            Objects.requireNonNull(volume, "volume");
            Objects.requireNonNull(host, "host");
        }

        public String namespace() {
            return claim.substring(0, claim.indexOf('/'));
        }

        /** Returns the claim's name without its namespace. */
        public String claimName() {
            return claim.substring(claim.indexOf('/') + 1);
        }

        /** @param target a namespace, or {@code namespace/claim} */
        public boolean matches(String target) {
            return target.equals(namespace()) || target.equals(claim);
        }
    }

    /**
     * @param time when the pods were paused
     * @param bytes the total size of the files
     * @param origin null unless an application is known to have written the data
     */
    public record Contents(
            Digest root,
            KeyId key,
            Instant time,
            long bytes,
            long pauseMillis,
            @Nullable Origin origin) {
        public Contents {
            Objects.requireNonNull(root, "root");
            Objects.requireNonNull(key, "key");
            Objects.requireNonNull(time, "time");
        }

        public Contents(Digest root, KeyId key, Instant time, long bytes, long pauseMillis) {
            this(root, key, time, bytes, pauseMillis, null);
        }

        public Contents at(Instant other) {
            return new Contents(root, key, other, bytes, pauseMillis, origin);
        }

        public Contents withOrigin(@Nullable Origin other) {
            return new Contents(root, key, time, bytes, pauseMillis, other);
        }
    }

    public boolean isRecovered() {
        return trigger == Trigger.RECOVERED;
    }

    public Optional<Origin> origin() {
        return Optional.ofNullable(contents.origin());
    }

    public Digest root() {
        return contents.root();
    }

    public KeyId key() {
        return contents.key();
    }

    public Instant time() {
        return contents.time();
    }

    /** Returns the distance of a time from now, such as "3 min". */
    public static String describeAge(Instant time, Instant now) {
        Duration age = Duration.between(time, now).abs();
        if (age.toHours() >= 2) {
            return age.toDays() >= 2 ? age.toDays() + " days" : age.toHours() + " h";
        }
        return age.toMinutes() >= 2 ? age.toMinutes() + " min" : age.toSeconds() + " s";
    }

    /** Returns the distance from now. A snapshot from the future is of unknown age, so it does not count as recent. */
    public Duration age(Instant now) {
        return Duration.between(time(), now).abs();
    }
}
