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
 * One message of {@code audit/1}: four bytes length of what follows, one byte kind, payload. The side that opened the
 * channel asks with {@link #PAGE} or {@link #ALL}; the answer is a {@link #LINE} for each line, as it is in the file,
 * and {@link #END}. Then it may ask again.
 *
 * @param kind what it is; what a release does not know it answers with {@link #FAILED}
 * @param payload JSON in UTF-8, at most {@link LineCodec#LONGEST} bytes
 */
record AuditFrame(byte kind, byte[] payload) {
    /** Asks for the newest lines, the newest first: a {@link Page}. */
    static final byte PAGE = 1;

    /** Asks for all lines, the oldest first; empty object. */
    static final byte ALL = 2;

    /** A line. */
    static final byte LINE = 17;

    /** An {@link End}. */
    static final byte END = 18;

    /** In place of the rest of an answer: a {@link Failed}. */
    static final byte FAILED = 19;

    /**
     * Which lines.
     *
     * @param most lines
     * @param before only lines of an earlier time, in ms since 1970; absent for the newest
     * @param after only lines of this time or later, in ms since 1970; absent for all
     */
    record Page(int most, @Nullable Long before, @Nullable Long after) {}

    /**
     * The answer is whole.
     *
     * @param more whether there are older lines
     * @param cut whether it ended early because it had enough bytes; absent for no
     */
    record End(boolean more, boolean cut) {}

    /**
     * There is no answer.
     *
     * @param cause a sentence for people, at most {@value #LONGEST_CAUSE} characters
     */
    record Failed(String cause) {
        private static final int LONGEST_CAUSE = 300;

        Failed {
            String whole = UntrustedText.wellFormed(cause);
            cause = whole.substring(0, Math.min(LONGEST_CAUSE, whole.length()));
        }
    }

    static AuditFrame of(byte kind, Object payload) throws IOException {
        return new AuditFrame(kind, Json.MAPPER.writeValueAsBytes(payload));
    }

    <T> T as(Class<T> type) throws IOException {
        return Json.read(payload, type);
    }

    /** Writes the frame; the stream buffers, so that many lines become one record. */
    void write(OutputStream out) throws IOException {
        out.write(Frames.of(kind, payload));
    }

    /** Reads the next frame; null at the end of the stream. */
    static @Nullable AuditFrame read(Channel channel, InputStream in) throws IOException {
        return Frames.read(channel, in, 1 + LineCodec.LONGEST)
                .map(frame -> new AuditFrame(frame[0], Arrays.copyOfRange(frame, 1, frame.length)))
                .orElse(null);
    }
}
