package org.bowline.peers.presence;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.bowline.api.identity.HostId;

/**
 * One message of {@code presence/1}. An empty message is a heartbeat.
 *
 * @param boot the sender's boot id
 * @param beat the number of heartbeats since the sender started
 * @param hosts the hosts whose values or reachability changed since the last message on this channel; only a failure
 *     detector includes hosts other than itself
 * @param fresh the recently seen hosts; sent only between failure detectors
 * @param time the sender's wall clock time in ms, or 0 if not set
 * @param echo the last timestamp that the sender received on this channel, or 0 if none
 * @param held how long ago the sender received that timestamp, in ms
 * @param copy whether the sender knows that it is a copy of another machine
 * @param progress whether only progress changed; a failure detector forwards such changes with its next heartbeat
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
record PresenceMessage(
        String boot,
        long beat,
        List<Entry> hosts,
        List<Fresh> fresh,
        long time,
        long echo,
        long held,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean copy,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean progress) {
    PresenceMessage {
        Objects.requireNonNull(boot, "boot");
        hosts = List.copyOf(Objects.requireNonNullElse(hosts, List.of()));
        fresh = List.copyOf(Objects.requireNonNullElse(fresh, List.of()));
    }

    PresenceMessage(String boot, long beat, List<Entry> hosts, List<Fresh> fresh) {
        this(boot, beat, hosts, fresh, 0, 0, 0, false, false);
    }

    /** Returns a copy with the timestamps from {@link PeerClock}. */
    PresenceMessage at(long time, long echo, long held) {
        return new PresenceMessage(boot, beat, hosts, fresh, time, echo, held, copy, progress);
    }

    PresenceMessage ofCopy() {
        return new PresenceMessage(boot, beat, hosts, fresh, time, echo, held, true, progress);
    }

    PresenceMessage ofProgress(boolean only) {
        return new PresenceMessage(boot, beat, hosts, fresh, time, echo, held, copy, only);
    }

    PresenceMessage with(List<Entry> entries) {
        return new PresenceMessage(boot, beat, entries, fresh, time, echo, held, copy, progress);
    }

    /**
     * The status of one host.
     *
     * @param boot the host's boot id; {@link #SAME_BOOT} marks a delta
     * @param count the number of changes since the host started; a higher count is newer
     * @param beat the host's highest heartbeat number known to the sender
     * @param age the time since the sender last saw the host, in ms
     * @param reachable whether the sender considers the host reachable; ignored in the sender's own entry
     * @param values all values; in a delta, only those that changed since the host's last entry on this channel, with
     *     an empty value for each removed key
     */
    record Entry(
            HostId id, String boot, long count, long beat, long age, boolean reachable, Map<String, byte[]> values) {
        static final String SAME_BOOT = "";

        Entry {
            Objects.requireNonNull(id, "id");
            Objects.requireNonNull(boot, "boot");
            values = Map.copyOf(Objects.requireNonNullElse(values, Map.of()));
        }

        @JsonIgnore
        boolean isDelta() {
            return boot.equals(SAME_BOOT);
        }

        Entry with(String otherBoot, Map<String, byte[]> otherValues) {
            return new Entry(id, otherBoot, count, beat, age, reachable, otherValues);
        }

        /** Estimates the uncompressed size in bytes. */
        int size() {
            int size = 200;
            for (Map.Entry<String, byte[]> value : values.entrySet()) {
                size += value.getKey().length() + value.getValue().length * 4 / 3 + 10;
            }
            return size;
        }
    }

    /** A recent sighting of a host. {@code beat} distinguishes new sightings from echoes; {@code age} is in ms. */
    record Fresh(HostId id, String boot, long beat, long age) {
        Fresh {
            Objects.requireNonNull(id, "id");
            Objects.requireNonNull(boot, "boot");
        }
    }
}
