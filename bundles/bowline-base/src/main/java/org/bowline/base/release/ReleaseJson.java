package org.bowline.base.release;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.CharConversionException;
import java.io.IOException;
import org.bowline.base.json.StrictJson;

/** Reads and writes the JSON in releases, treating it as untrusted. */
final class ReleaseJson {
    /** The maximum size in bytes of an envelope, and therefore of its manifest. */
    static final int MAX_SIZE = StrictJson.MAX_SIZE;

    private static final int MAX_MESSAGE = 300; // characters

    private ReleaseJson() {}

    static <T> T read(byte[] json, Class<T> type) throws ReleaseFormatException {
        try {
            T value = StrictJson.MAPPER.readValue(json, type);
            if (value == null) {
                throw new ReleaseFormatException("is not a release: its JSON is null");
            }
            return value;
        } catch (JsonProcessingException e) {
            // A record's constructor throws an IllegalArgumentException for an invalid value.
            String reason = e.getCause() instanceof IllegalArgumentException invalid
                    ? String.valueOf(invalid.getMessage())
                    : e.getOriginalMessage();
            throw new ReleaseFormatException(
                    "is not a release: " + printable(reason.lines().findFirst().orElse("")));
        } catch (ReleaseFormatException e) {
            throw e;
        } catch (CharConversionException e) { // Jackson detected the encoding as UTF-32
            throw new ReleaseFormatException("is not a release: its JSON is not valid text");
        } catch (IOException e) {
            throw new IllegalStateException("unexpected I/O error while parsing a byte array", e);
        }
    }

    /**
     * Shortens and sanitises an error message. Such messages quote untrusted input, are kept in memory, and are printed
     * to terminals.
     */
    private static String printable(String message) {
        String shortened = message.length() <= MAX_MESSAGE
                ? message
                : message.substring(0, MAX_MESSAGE / 2) + "..." + message.substring(message.length() - MAX_MESSAGE / 2);
        return shortened.replaceAll("[^ -~]", "?");
    }

    static byte[] write(Object value) {
        try {
            return StrictJson.MAPPER.writeValueAsBytes(value);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot serialise " + value + " to JSON", e);
        }
    }
}
