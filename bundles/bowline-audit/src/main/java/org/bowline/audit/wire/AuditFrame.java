package org.bowline.audit.wire;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import org.bowline.api.UntrustedText;
import org.bowline.api.transport.Channel;
import org.bowline.api.transport.Frames;
import org.bowline.audit.log.LineCodec;
import org.bowline.base.json.Json;
import org.jspecify.annotations.Nullable;

/**
 * A message of the {@code audit/1} protocol: a four-byte length, a one-byte kind and the payload. The client sends
 * {@link #PAGE} or {@link #ALL}. The server responds with one {@link #LINE} per raw log line, followed by {@link #END}.
 * The client may then send another request.
 *
 * @param kind the message type; the server responds to unknown types with {@link #FAILED}
 * @param payload JSON in UTF-8, at most {@link LineCodec#MAX_LINE_SIZE} bytes
 */
record AuditFrame(byte kind, byte[] payload) {
    /** Requests the newest lines, newest first. The payload is a {@link Page}. */
    static final byte PAGE = 1;

    /** Requests all lines, oldest first. The payload is ignored. */
    static final byte ALL = 2;

    /** Carries one raw log line. */
    static final byte LINE = 17;

    /** Ends a response. The payload is an {@link End}. */
    static final byte END = 18;

    /** Aborts a response. The payload is a {@link Failed}. */
    static final byte FAILED = 19;

    /**
     * Selects the lines of a page.
     *
     * @param most the maximum number of lines
     * @param before the exclusive upper time bound, in milliseconds since the epoch; null for no bound
     * @param after the inclusive lower time bound, in milliseconds since the epoch; null for no bound
     */
    record Page(int most, @Nullable Long before, @Nullable Long after) {}

    /**
     * Marks the end of a complete response.
     *
     * @param more whether there are older lines
     * @param cut whether the page was truncated at the size limit; false if absent
     */
    record End(boolean more, boolean cut) {}

    /**
     * Reports that a request failed.
     *
     * @param cause a human-readable message of at most {@value #MAX_CAUSE_LENGTH} characters
     */
    record Failed(String cause) {
        private static final int MAX_CAUSE_LENGTH = 300;

        Failed {
            String whole = UntrustedText.wellFormed(cause);
            cause = whole.substring(0, Math.min(MAX_CAUSE_LENGTH, whole.length()));
        }
    }

    static AuditFrame of(byte kind, Object payload) throws IOException {
        return new AuditFrame(kind, Json.MAPPER.writeValueAsBytes(payload));
    }

    <T> T as(Class<T> type) throws IOException {
        return Json.read(payload, type);
    }

    /** Writes the frame without flushing, so that many lines can be sent in one record. */
    void write(OutputStream out) throws IOException {
        out.write(Frames.of(kind, payload));
    }

    /** Reads the next frame, or returns null at the end of the stream. */
    static @Nullable AuditFrame read(Channel channel, InputStream in) throws IOException {
        return Frames.read(channel, in, 1 + LineCodec.MAX_LINE_SIZE)
                .map(frame -> new AuditFrame(frame[0], Arrays.copyOfRange(frame, 1, frame.length)))
                .orElse(null);
    }
}
