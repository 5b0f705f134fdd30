package org.bowline.peers.presence;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.bowline.api.identity.HostId;

/**
 * One message of {@code presence/1}; an empty one is a heartbeat.
 *
 * @param boot of the sending agent
 * @param beat counts the sender's heartbeats since its start
 * @param hosts whose values or reachability changed since the last message on this channel: the sender itself, and from
 *     a failure detector also others
 * @param fresh from one failure detector to another: who was heard of lately, and when
 * @param time by the sender's wall clock, in ms; 0 if it does not say
 * @param echo the time that the sender heard last on this channel; 0 if none
 * @param held how long ago that was, in ms
 * @param copy whether the sender knows that another machine has its key and its place
 * @param progress whether only progress changed: a failure detector passes that on with its next heartbeat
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

    /** The same with what {@link PeerClock} tells. */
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
     * What is known of one host.
     *
     * @param boot of the host's agent; {@link #SAME_BOOT} marks a delta
     * @param count of the host's changes since its start; the higher one is newer
     * @param beat the highest of its heartbeats that the sender knows of
     * @param age since the sender last heard of it, in ms
     * @param reachable as the sender decided; means nothing in an entry of the sender itself
     * @param values all of them; in a delta those that changed since the host's last entry on this channel, and an
     *     empty one for each key that was removed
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

        /** About how many bytes this takes before it is compressed. */
        int size() {
            int size = 200;
            for (Map.Entry<String, byte[]> value : values.entrySet()) {
                size += value.getKey().length() + value.getValue().length * 4 / 3 + 10;
            }
            return size;
        }
    }

    /** That a host was heard of: its {@code beat} tells an echo from news; age in ms. */
    record Fresh(HostId id, String boot, long beat, long age) {
        Fresh {
            Objects.requireNonNull(id, "id");
            Objects.requireNonNull(boot, "boot");
        }
    }
}
