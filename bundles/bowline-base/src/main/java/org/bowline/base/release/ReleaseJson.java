package org.bowline.base.release;

import org.bowline.base.json.StrictJson;
import tools.jackson.core.JacksonException;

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
        } catch (JacksonException e) {
            // A record's constructor throws an IllegalArgumentException for an invalid value.
            String reason = e.getCause() instanceof IllegalArgumentException invalid
                    ? String.valueOf(invalid.getMessage())
                    : e.getOriginalMessage();
            throw new ReleaseFormatException(
                    "is not a release: " + printable(reason.lines().findFirst().orElse("")));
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
        return StrictJson.MAPPER.writeValueAsBytes(value);
    }
}
