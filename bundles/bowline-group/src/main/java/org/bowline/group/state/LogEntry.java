package org.bowline.group.state;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectReader;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.bowline.api.Actor;
import org.bowline.api.group.Change;
import org.bowline.api.group.Precondition;
import org.bowline.api.identity.HostId;
import org.bowline.base.json.Json;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One entry of the log: what to change, all of it or nothing. In the log, on disks and on the wire it is one JSON
 * object in UTF-8:
 *
 * <pre>{@code
 * {"version":1,"actor":{"name":"anna","via":"rest"},"host":"aaaa…","time":"2026-09-21T14:13:20Z",
 *  "changes":[{"kind":"put","slice":"content","key":"disk.img","value":"eyJ9"}],
 *  "preconditions":[{"slice":"content","key":"disk.img","revision":0}]}
 * }</pre>
 *
 * Unknown fields are ignored. So are unknown kinds of changes: one that others must not miss raises the version.
 *
 * @param version of the format; an entry of another version stops whoever does not know it
 * @param actor who asked for it
 * @param host on which host
 * @param time by that host's clock
 * @param changes applied in this order
 * @param preconditions all must hold at the moment it is applied
 */
public record LogEntry(
        int version, Actor actor, HostId host, Instant time, List<Change> changes, List<Precondition> preconditions) {
    /** Bytes that an entry may have; the buffers of the log are made for it. */
    public static final int MAX_LENGTH = 512 << 10;

    private static final int VERSION = 1;
    private static final Logger LOG = LoggerFactory.getLogger(LogEntry.class);
    private static final ObjectReader READER =
            Json.MAPPER.readerFor(LogEntry.class).without(DeserializationFeature.FAIL_ON_INVALID_SUBTYPE);

    public LogEntry {
        if (version != VERSION) {
            throw new IllegalArgumentException("entry of version " + version + ", known: " + VERSION);
        }
        Objects.requireNonNull(actor, "actor");
        Objects.requireNonNull(host, "host");
        Objects.requireNonNull(time, "time");
        int all = changes.size();
        changes = changes.stream().filter(Objects::nonNull).toList(); // null: of an unknown kind
        if (changes.size() < all) {
            LOG.warn("Ignoring a change of a kind that this release does not know");
        }
        preconditions = List.copyOf(preconditions);
    }

    /** An entry of the newest version. */
    public LogEntry(Actor actor, HostId host, Instant time, List<Change> changes, List<Precondition> preconditions) {
        this(VERSION, actor, host, time, changes, preconditions);
    }

    /**
     * The entry as it is in the log.
     *
     * @throws IllegalArgumentException if it is longer than {@link #MAX_LENGTH}
     */
    public byte[] toBytes() {
        byte[] bytes = Json.bytes(this);
        if (bytes.length > MAX_LENGTH) {
            throw new IllegalArgumentException("entry of " + bytes.length + " bytes, expected at most " + MAX_LENGTH);
        }
        return bytes;
    }

    /**
     * Reads an entry of the log.
     *
     * @throws IOException if it is no entry, or of a version that this release does not know
     */
    public static LogEntry of(byte[] bytes) throws IOException {
        LogEntry entry = READER.readValue(bytes);
        if (entry == null) {
            throw new IOException("null is no entry");
        }
        return entry;
    }
}
