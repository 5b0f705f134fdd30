package org.bowline.base.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.bowline.api.MemoryBudget;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.deser.std.FromStringDeserializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.ToStringSerializer;

/**
 * The JSON format for files and for messages between hosts. Unknown fields are ignored, nulls are omitted, and times
 * are written as ISO 8601 strings.
 *
 * <p>Jackson's exceptions are unchecked, but a malformed file or message can occur at any time. Therefore, parse with
 * the methods of this class, which throw {@link IOException}, or catch {@link JacksonException} where you parse.
 */
public final class Json {
    /**
     * Use this mapper only for types from this module and the API. Rebuild it for other types, because the mapper would
     * retain their class loaders.
     */
    public static final ObjectMapper MAPPER = JsonMapper.builderWithJackson2Defaults()
            .addModule(new SimpleModule("times")
                    .addSerializer(Instant.class, ToStringSerializer.instance)
                    .addSerializer(Duration.class, ToStringSerializer.instance)
                    .addDeserializer(Instant.class, new FromText<>(Instant.class, Instant::parse))
                    .addDeserializer(Duration.class, new FromText<>(Duration.class, Duration::parse)))
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .disable(StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION)
            .changeDefaultPropertyInclusion(
                    _ -> JsonInclude.Value.construct(JsonInclude.Include.NON_NULL, JsonInclude.Include.NON_NULL))
            .build();

    private static final int TOKEN_COST = 128; // bytes of heap for a node or a field name, and its entry in the parent
    private static final int BYTE_COST = 2; // bytes of heap for one byte of a string
    private static final int MAX_SHARED_NAMES = 1024; // bytes of a message whose field names the mapper may retain

    private Json() {}

    /** Parses untrusted JSON into a tree; see {@link #read(byte[], ObjectReader, MemoryBudget)}. */
    public static JsonNode tree(byte[] json, MemoryBudget budget) throws IOException {
        return read(json, JsonNode.class, budget);
    }

    /** Parses untrusted JSON that must not be null; see {@link #read(byte[], ObjectReader, MemoryBudget)}. */
    public static <T> T read(byte[] json, Class<T> type, MemoryBudget budget) throws IOException {
        return nonNull(read(json, MAPPER.readerFor(type), budget), type);
    }

    /**
     * Parses untrusted JSON. The budget is charged for the whole result before any of it is built.
     *
     * @return null if the document is {@code null}
     * @throws MalformedJsonException if the document is invalid
     * @throws org.bowline.api.RefusedException if the budget is exhausted
     */
    public static @Nullable Object read(byte[] json, ObjectReader reader, MemoryBudget budget) throws IOException {
        budget.charge((long) BYTE_COST * json.length);
        try (JsonParser parser = parserWithOwnNames(json, reader);
                MemoryBudget buffers = budget.part()) {
            long longestToken = 0;
            long previousOffset = 0;
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                budget.charge(token.isStructEnd() ? 0 : TOKEN_COST);
                long offset = parser.currentTokenLocation().getByteOffset();
                longestToken = Math.max(longestToken, offset - previousOffset);
                previousOffset = offset;
            }
            // Jackson copies a string twice while it decodes it.
            buffers.charge(2L * BYTE_COST * Math.max(longestToken, json.length - previousOffset));
            return readWithOwnNames(json, reader);
        } catch (JacksonException e) {
            throw toChecked(e);
        }
    }

    private static @Nullable Object readWithOwnNames(byte[] json, ObjectReader reader) {
        try (JsonParser parser = parserWithOwnNames(json, reader)) {
            if (parser.nextToken() == null) {
                return reader.readValue(json); // an empty document is a missing node, or an error for other types
            }
            return reader.readValue(parser);
        }
    }

    /** A shared factory retains thousands of field names from earlier documents, and each can be 50 KB long. */
    private static JsonParser parserWithOwnNames(byte[] json, ObjectReader reader) {
        return ((JsonFactory) reader.parserFactory())
                .rebuild()
                .disable(JsonFactory.Feature.INTERN_PROPERTY_NAMES)
                .disable(JsonFactory.Feature.CHARSET_DETECTION) // only UTF-8 has byte offsets
                .build()
                .createParser(ObjectReadContext.empty(), json);
    }

    /**
     * Runs a call to Jackson, and returns its result.
     *
     * @throws MalformedJsonException if the document is invalid
     * @throws IOException if the underlying stream fails
     */
    public static <T> T checked(Supplier<T> call) throws IOException {
        try {
            return call.get();
        } catch (JacksonException e) {
            throw toChecked(e);
        }
    }

    /** Returns the stream's own exception if that failed, and otherwise a {@link MalformedJsonException}. */
    public static IOException toChecked(JacksonException failure) {
        if (failure instanceof JacksonIOException && failure.getCause() instanceof IOException stream) {
            return stream;
        }
        return new MalformedJsonException(String.valueOf(failure.getMessage()), failure);
    }

    /** Serialises a value that is known to be serialisable, such as a record of strings and numbers. */
    public static byte[] bytes(Object value) {
        return MAPPER.writeValueAsBytes(value);
    }

    /**
     * Parses a document whose size the caller has limited, such as a message from another host or a file that the agent
     * wrote.
     *
     * @throws MalformedJsonException if the document is null or is not of the given type; the message does not quote it
     */
    public static <T> T read(byte[] json, Class<T> type) throws IOException {
        try {
            ObjectReader reader = MAPPER.readerFor(type);
            Object value = json.length > MAX_SHARED_NAMES ? readWithOwnNames(json, reader) : reader.readValue(json);
            return nonNull(value, type);
        } catch (JacksonException e) {
            throw new MalformedJsonException("the JSON document cannot be parsed as " + type.getSimpleName(), e);
        }
    }

    private static <T> T nonNull(@Nullable Object value, Class<T> type) throws MalformedJsonException {
        if (value == null) {
            throw new MalformedJsonException("the JSON document is null");
        }
        return type.cast(value);
    }

    /**
     * Parses a report from another host. Returns empty if it is not of the given type, which can happen after that host
     * has been updated.
     */
    public static <T> Optional<T> parse(String json, Class<T> type) {
        try {
            return Optional.ofNullable(MAPPER.readValue(json, type));
        } catch (JacksonException e) {
            return Optional.empty();
        }
    }

    private static final class FromText<T> extends FromStringDeserializer<T> {
        private final Function<String, T> parse;

        FromText(Class<T> type, Function<String, T> parse) {
            super(type);
            this.parse = parse;
        }

        @Override
        protected T _deserialize(String text, DeserializationContext context) {
            return parse.apply(text);
        }
    }
}
