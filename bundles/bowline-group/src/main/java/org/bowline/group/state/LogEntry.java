package org.bowline.group.state;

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
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectReader;

/**
 * One log entry: a list of changes that are applied atomically. On disk and on the wire, it is a single JSON object in
 * UTF-8:
 *
 * <pre>{@code
 * {"version":1,"actor":{"name":"anna","via":"rest"},"host":"aaaa…","time":"2026-09-21T14:13:20Z",
 *  "changes":[{"kind":"put","slice":"content","key":"disk.img","value":"eyJ9"}],
 *  "preconditions":[{"slice":"content","key":"disk.img","revision":0}]}
 * }</pre>
 *
 * Unknown fields and unknown change kinds are ignored. Adding a kind that must not be skipped requires a new version.
 *
 * @param version the format version; a host stops applying entries when it finds an unknown version
 * @param actor who requested the changes
 * @param host the host on which they were requested
 * @param time the time of the request, according to that host's clock
 * @param changes applied in this order
 * @param preconditions conditions that must all hold when the entry is applied
 */
public record LogEntry(
        int version, Actor actor, HostId host, Instant time, List<Change> changes, List<Precondition> preconditions) {
    /** The maximum size of an entry in bytes. The log's buffers are sized accordingly. */
    public static final int MAX_LENGTH = 512 << 10;

    private static final int VERSION = 1;
    private static final Logger LOG = LoggerFactory.getLogger(LogEntry.class);
    private static final ObjectReader READER =
            Json.MAPPER.readerFor(LogEntry.class).without(DeserializationFeature.FAIL_ON_INVALID_SUBTYPE);

    public LogEntry {
        if (version != VERSION) {
            throw new IllegalArgumentException("unsupported entry version " + version + ", expected " + VERSION);
        }
        Objects.requireNonNull(actor, "actor");
        Objects.requireNonNull(host, "host");
        Objects.requireNonNull(time, "time");
        int all = changes.size();
        changes = changes.stream().filter(Objects::nonNull).toList(); // unknown kinds are parsed as null
        if (changes.size() < all) {
            LOG.warn("Ignoring a change whose type is not supported by this release");
        }
        preconditions = List.copyOf(preconditions);
    }

    /** Creates an entry in the latest format version. */
    public LogEntry(Actor actor, HostId host, Instant time, List<Change> changes, List<Precondition> preconditions) {
        this(VERSION, actor, host, time, changes, preconditions);
    }

    /**
     * Serialises the entry for the log.
     *
     * @throws IllegalArgumentException if the result is longer than {@link #MAX_LENGTH}
     */
    public byte[] toBytes() {
        byte[] bytes = Json.bytes(this);
        if (bytes.length > MAX_LENGTH) {
            throw new IllegalArgumentException(
                    "the entry is " + bytes.length + " bytes long, expected at most " + MAX_LENGTH);
        }
        return bytes;
    }

    /**
     * Parses a log entry.
     *
     * @throws IOException if the entry is malformed or has an unsupported version
     */
    public static LogEntry of(byte[] bytes) throws IOException {
        LogEntry entry = Json.checked(() -> READER.readValue(bytes));
        if (entry == null) {
            throw new IOException("the entry is null");
        }
        return entry;
    }
}
