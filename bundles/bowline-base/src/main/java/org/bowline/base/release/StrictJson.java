package org.bowline.base.release;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.CharConversionException;
import java.io.IOException;

/**
 * The JSON in releases, which anybody may have made: bounded in length and depth, no field missing, null or given
 * twice, nothing after the end. Unknown fields are ignored.
 */
final class StrictJson {
    /** Bytes that an envelope, and so all that is in it, may have. */
    static final int LONGEST = 4 << 20;

    /** A file in a manifest takes 8. Without a limit, 4 MiB of distinct field names take over 40 MiB of heap. */
    private static final int MAX_TOKENS = 100_000;

    private static final int MAX_MESSAGE = 300; // characters

    private static final JsonMapper MAPPER = JsonMapper.builder(JsonFactory.builder()
                    .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                    .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNestingDepth(16)
                            .maxDocumentLength(LONGEST)
                            .maxStringLength(LONGEST)
                            .maxNumberLength(20)
                            .maxNameLength(256)
                            .maxTokenCount(MAX_TOKENS)
                            .build())
                    .build())
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
            .build();

    private StrictJson() {}

    static <T> T read(byte[] json, Class<T> type) throws ReleaseFormatException {
        try {
            T value = MAPPER.readValue(json, type);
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
            throw new IllegalStateException("bytes in memory cannot be read", e);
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
            return MAPPER.writeValueAsBytes(value);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("no JSON for " + value, e);
        }
    }
}
