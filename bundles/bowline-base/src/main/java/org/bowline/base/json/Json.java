package org.bowline.base.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.deser.std.FromStringDeserializer;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import org.bowline.api.MemoryBudget;
import org.jspecify.annotations.Nullable;

/**
 * The JSON format for files and for messages between hosts. Unknown fields are ignored, nulls are omitted, and times
 * are written as ISO 8601 strings.
 */
public final class Json {
    /**
     * Use this mapper only for types from this module and the API. Use a copy for other types, because the mapper would
     * retain their class loaders.
     */
    public static final ObjectMapper MAPPER = JsonMapper.builder()
            .addModule(new SimpleModule("times")
                    .addSerializer(Instant.class, ToStringSerializer.instance)
                    .addSerializer(Duration.class, ToStringSerializer.instance)
                    .addDeserializer(Instant.class, new FromText<>(Instant.class, Instant::parse))
                    .addDeserializer(Duration.class, new FromText<>(Duration.class, Duration::parse)))
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .disable(StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION)
            .defaultPropertyInclusion(
                    JsonInclude.Value.construct(JsonInclude.Include.NON_NULL, JsonInclude.Include.NON_NULL))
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
        Object value = read(json, MAPPER.readerFor(type), budget);
        if (value == null) {
            throw new JsonParseException("the JSON document is null");
        }
        return type.cast(value);
    }

    /**
     * Parses untrusted JSON. The budget is charged for the whole result before any of it is built.
     *
     * @return null if the document is {@code null}
     * @throws JsonProcessingException if the document is invalid; the message may quote it
     * @throws org.bowline.api.RefusedException if the budget is exhausted
     */
    public static @Nullable Object read(byte[] json, ObjectReader reader, MemoryBudget budget) throws IOException {
        ObjectReader isolated = withOwnNames(reader);
        budget.charge((long) BYTE_COST * json.length);
        try (JsonParser parser = isolated.createParser(json);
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
            return isolated.readValue(json);
        }
    }

    /** A shared factory retains thousands of field names from earlier documents, and each can be 50 KB long. */
    private static ObjectReader withOwnNames(ObjectReader reader) {
        return reader.with(new JsonFactoryBuilder(reader.getFactory())
                .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
                .disable(JsonFactory.Feature.CHARSET_DETECTION) // only UTF-8 has byte offsets
                .build());
    }

    /** Serialises a value that is known to be serialisable, such as a record of strings and numbers. */
    public static byte[] bytes(Object value) {
        try {
            return MAPPER.writeValueAsBytes(value);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot serialise " + value.getClass() + " to JSON", e);
        }
    }

    /**
     * Parses a message from another host.
     *
     * @throws IOException if the message is null or is not of the given type; the exception does not quote the input
     */
    public static <T> T read(byte[] json, Class<T> type) throws IOException {
        try {
            ObjectReader shared = MAPPER.readerFor(type);
            ObjectReader reader = json.length > MAX_SHARED_NAMES ? withOwnNames(shared) : shared;
            return Optional.ofNullable(reader.<T>readValue(json))
                    .orElseThrow(() -> new IOException("the peer's message is null"));
        } catch (JsonProcessingException e) {
            throw new IOException("the peer's message cannot be parsed", e);
        }
    }

    /**
     * Parses a report from another host. Returns empty if it is not of the given type, which can happen after that host
     * has been updated.
     */
    public static <T> Optional<T> parse(String json, Class<T> type) {
        try {
            return Optional.ofNullable(MAPPER.readValue(json, type));
        } catch (JsonProcessingException e) {
            return Optional.empty();
        }
    }

    private static final class FromText<T> extends FromStringDeserializer<T> {
        private static final long serialVersionUID = 1L;
        private final transient Function<String, T> parse;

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
