package org.bowline.audit.log;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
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
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;

/**
 * Encodes and decodes audit log lines. A line is one JSON object in UTF-8, followed by a line feed, with these fields:
 *
 * <ul>
 *   <li>{@code number}: the line number, which starts at 1 and continues across files
 *   <li>{@code time}: RFC 3339 in UTC with milliseconds; unique per host unless the clock is set back
 *   <li>{@code host}: the host that wrote the line
 *   <li>{@code actor}, {@code via}: the user who made the request, and the interface that was used
 *   <li>{@code action}, {@code subject}, {@code outcome}, {@code cause}, {@code detail}: see {@link AuditEvent}
 *   <li>{@code prev}: the hexadecimal SHA-256 of the previous raw line, without its line feed; 64 zeros in line 1
 * </ul>
 *
 * <p>The log itself writes {@code audit.repaired} (a truncated line or an external modification), {@code audit.gap}
 * (lines that could not be written) and {@code audit.dropped} (old files were deleted; the subject is the number of the
 * oldest remaining line). Unknown fields from newer releases are ignored.
 */
public final class LineCodec {
    /** The value of {@code prev} in the first line of a log. */
    public static final String NO_LINE = "0".repeat(64);

    /** The maximum size of a line that can be read, in bytes. The lines that this class writes are much shorter. */
    public static final int MAX_LINE_SIZE = 8 << 10;

    static final String REPAIRED = "audit.repaired";
    static final String GAP = "audit.gap";
    static final String DROPPED = "audit.dropped";

    private static final int MAX_SUBJECT_LENGTH = 300; // characters in a subject
    private static final int MAX_CODE_LENGTH = 100; // characters in a cause, action or via
    private static final int MAX_NAME_LENGTH = 128; // characters in an actor name
    private static final int HASH = 64; // characters in a hash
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
        boolean complete() {
            return number > 0
                    && Stream.of(time, host, actor, via, action, subject, outcome, cause, detail, prev)
                            .allMatch(Objects::nonNull);
        }

        /** Returns whether all fields are within the length limits that apply when writing. */
        boolean withinLimits() {
            return actor.length() <= MAX_NAME_LENGTH
                    && via.length() <= MAX_CODE_LENGTH
                    && action.length() <= MAX_CODE_LENGTH
                    && subject.length() <= MAX_SUBJECT_LENGTH
                    && cause.length() <= MAX_CODE_LENGTH
                    && detail.length() <= AuditEvent.MAX_DETAIL
                    && prev.length() == HASH;
        }
    }

    /** Encodes a line, without its line feed. */
    static byte[] write(HostId host, long number, Instant time, AuditEvent event, String prev) throws IOException {
        return WRITER.writeValueAsBytes(new Fields(
                number,
                TIME.format(time),
                host,
                clean(event.actor().name(), MAX_NAME_LENGTH),
                clean(event.actor().via(), MAX_CODE_LENGTH),
                event.action(),
                clean(event.subject(), MAX_SUBJECT_LENGTH),
                event.outcome(),
                clean(event.cause(), MAX_CODE_LENGTH),
                clean(event.detail(), AuditEvent.MAX_DETAIL),
                prev));
    }

    /** Truncates the text and replaces unpaired surrogates, which JSON cannot represent, with question marks. */
    private static String clean(String text, int maxLength) {
        return UntrustedText.wellFormed(text.substring(0, Math.min(maxLength, text.length())));
    }

    /**
     * Parses a line.
     *
     * @throws IOException if the line is malformed
     */
    public static StoredLine read(byte[] raw) throws IOException {
        if (raw.length > MAX_LINE_SIZE) {
            throw new IOException("the audit line is " + raw.length + " bytes long, but the limit is " + MAX_LINE_SIZE);
        }
        Fields fields = Json.checked(() -> READER.readValue(raw));
        if (fields == null
                || !fields.complete()
                || !fields.withinLimits()
                || !UntrustedText.isWellFormed(fields.toString())) {
            throw new IOException("malformed audit line");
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
                throw new IOException("the audit timestamp " + time + " is outside the years 0000 to 9999");
            }
            return new StoredLine(
                    raw, new AuditLine(fields.host, fields.number, time, event, Sha256.hex(raw)), fields.prev);
        } catch (IllegalArgumentException | DateTimeException e) {
            throw new IOException("malformed audit line", e);
        }
    }

    /** Parses a line, or returns null if it is malformed. {@link ChainCheck} reports malformed lines. */
    static @Nullable StoredLine readOrNull(byte[] raw) {
        try {
            return read(raw);
        } catch (IOException e) {
            return null;
        }
    }
}
