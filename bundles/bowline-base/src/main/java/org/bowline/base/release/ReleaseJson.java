package org.bowline.base.release;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.CharConversionException;
import java.io.IOException;
import org.bowline.base.json.StrictJson;

/** Reads and writes the JSON in releases, which anybody may have made. */
final class ReleaseJson {
    /** Bytes that an envelope, and so all that is in it, may have. */
    static final int LONGEST = StrictJson.LONGEST;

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
            boolean refused = e.getCause() instanceof IllegalArgumentException; // by the constructor of a record
            String why = refused ? String.valueOf(e.getCause().getMessage()) : e.getOriginalMessage();
            throw new ReleaseFormatException(
                    "is not a release: " + printable(why.lines().findFirst().orElse("")));
        } catch (ReleaseFormatException e) {
            throw e;
        } catch (CharConversionException e) { // Jackson took it for UTF-32
            throw new ReleaseFormatException("is not a release: its JSON is not valid text");
        } catch (IOException e) {
            throw new IllegalStateException("unexpected I/O error while parsing a byte array", e);
        }
    }

    /** A message quotes the input, and is kept in memory and printed to terminals. */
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
