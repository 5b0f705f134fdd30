package org.bowline.audit.log;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.bowline.api.Actor;
import org.bowline.api.UntrustedText;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.audit.AuditLine;
import org.bowline.api.identity.HostId;
import org.bowline.base.hash.Sha256;
import org.bowline.base.json.Json;
import org.jspecify.annotations.Nullable;

/**
 * How a line is written in the file: one JSON object in UTF-8, ended by a line feed, its fields in this order.
 *
 * <ul>
 *   <li>{@code number}: counts the lines of the host, from 1, over all files
 *   <li>{@code time}: RFC 3339 in UTC with milliseconds; no two lines of a host have the same, as long as its clock is
 *       not set back
 *   <li>{@code host}: whose log it is
 *   <li>{@code actor}, {@code via}: who asked, and how it was asked for
 *   <li>{@code action}, {@code subject}, {@code outcome}, {@code cause}, {@code detail}: as {@link AuditEvent} says
 *   <li>{@code prev}: SHA-256 of the line before as it is in the file, without its line feed, as hex; 64 zeros in the
 *       first line of all
 * </ul>
 *
 * <p>The log itself writes {@code audit.mended} (what was cut off or found changed), {@code audit.gap} (lines that
 * could not be written) and {@code audit.dropped} (old files deleted; the subject is the number of the oldest line that
 * is kept). Fields that a later release adds are passed over.
 */
public final class LineCodec {
    /** What the first line of all names as the hash of the one before. */
    public static final String NO_LINE = "0".repeat(64);

    /** Bytes a line may have when read; none that is written comes near. */
    public static final int LONGEST = 8 << 10;

    static final String MENDED = "audit.mended";
    static final String GAP = "audit.gap";
    static final String DROPPED = "audit.dropped";

    private static final int MOST_TEXT = 300; // characters of a subject
    private static final int MOST_CODE = 100; // characters of a cause, an action or via
    private static final int MOST_NAME = 128; // characters of an actor
    private static final int HASH = 64; // characters of a hash
    private static final Instant EARLIEST = Instant.parse("0000-01-01T00:00:00Z");
    private static final Instant LATEST = Instant.parse("9999-12-31T23:59:59.999Z");
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern(
                    "uuuu-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);
    private static final ObjectWriter WRITER = Json.MAPPER.writerFor(Fields.class);
    private static final ObjectReader READER = Json.MAPPER.readerFor(Fields.class);

    private LineCodec() {}

    @JsonPropertyOrder({
        "number", "time", "host", "actor", "via", "action", "subject", "outcome", "cause", "detail", "prev"
    })
    record Fields(
            long number,
            String time,
            HostId host,
            String actor,
            String via,
            String action,
            String subject,
            AuditEvent.Outcome outcome,
            String cause,
            String detail,
            String prev) {
        boolean whole() {
            return number > 0
                    && Stream.of(time, host, actor, via, action, subject, outcome, cause, detail, prev)
                            .allMatch(Objects::nonNull);
        }

        /** Whether no text is longer than those that are written. */
        boolean small() {
            return actor.length() <= MOST_NAME
                    && via.length() <= MOST_CODE
                    && action.length() <= MOST_CODE
                    && subject.length() <= MOST_TEXT
                    && cause.length() <= MOST_CODE
                    && detail.length() <= AuditEvent.MOST_DETAIL
                    && prev.length() == HASH;
        }
    }

    /** The bytes of a line, without its line feed. */
    static byte[] write(HostId host, long number, Instant time, AuditEvent event, String prev) throws IOException {
        return WRITER.writeValueAsBytes(new Fields(
                number,
                TIME.format(time),
                host,
                clean(event.actor().name(), MOST_NAME),
                clean(event.actor().via(), MOST_CODE),
                event.action(),
                clean(event.subject(), MOST_TEXT),
                event.outcome(),
                clean(event.cause(), MOST_CODE),
                clean(event.detail(), AuditEvent.MOST_DETAIL),
                prev));
    }

    /** Cut to its most; half letters, which JSON cannot carry, become question marks. */
    private static String clean(String text, int most) {
        return UntrustedText.wellFormed(text.substring(0, Math.min(most, text.length())));
    }

    /**
     * Reads a line.
     *
     * @throws IOException if it is none
     */
    public static StoredLine read(byte[] raw) throws IOException {
        if (raw.length > LONGEST) {
            throw new IOException("a line of " + raw.length + " bytes, at most " + LONGEST);
        }
        Fields fields = READER.readValue(raw);
        if (fields == null || !fields.whole() || !fields.small() || !UntrustedText.isWellFormed(fields.toString())) {
            throw new IOException("not a line of an audit log");
        }
        try {
            AuditEvent event = new AuditEvent(
                    new Actor(fields.actor, fields.via),
                    fields.action,
                    fields.subject,
                    fields.outcome,
                    fields.cause,
                    fields.detail);
            Instant time = Instant.parse(fields.time);
            if (time.isBefore(EARLIEST) || time.isAfter(LATEST)) {
                throw new IOException("a line of " + time + ", expected the years 0000 to 9999");
            }
            return new StoredLine(
                    raw, new AuditLine(fields.host, fields.number, time, event, Sha256.hex(raw)), fields.prev);
        } catch (IllegalArgumentException | DateTimeException e) {
            throw new IOException("not a line of an audit log", e);
        }
    }

    /** What a line says; null if it is none, which {@link ChainCheck} reports. */
    static @Nullable StoredLine readOrNull(byte[] raw) {
        try {
            return read(raw);
        } catch (IOException e) {
            return null;
        }
    }
}
