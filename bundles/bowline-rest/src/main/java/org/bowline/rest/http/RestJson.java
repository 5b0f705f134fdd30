package org.bowline.rest.http;

import com.fasterxml.jackson.annotation.JsonFilter;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.PropertyFilter;
import com.fasterxml.jackson.databind.ser.PropertyWriter;
import com.fasterxml.jackson.databind.ser.impl.SimpleBeanPropertyFilter;
import com.fasterxml.jackson.databind.ser.impl.SimpleFilterProvider;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.io.IOException;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.Set;
import org.bowline.base.hash.Sha256;

/**
 * JSON of this API: camelCase, times in RFC 3339, an absent value {@code null}. Unknown fields are ignored in files,
 * and refused in requests ({@link Exchange#body}). What it reads is bounded in size and depth, and no field may come
 * twice.
 */
public final class RestJson {
    /** Bytes that a body of JSON may have. */
    public static final int MAX_BODY = 64 << 10;

    private static final int MAX_DEPTH = 16;

    private RestJson() {}

    /** Made at the first use: it takes tens of milliseconds. */
    private static final class Lazy {
        static final ObjectMapper MAPPER = JsonMapper.builder(JsonFactory.builder()
                        .streamReadConstraints(StreamReadConstraints.builder()
                                .maxNestingDepth(MAX_DEPTH)
                                .maxStringLength(MAX_BODY)
                                .build())
                        .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                        .build())
                .addModules(new Jdk8Module(), new JavaTimeModule())
                .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .build();
        static final ObjectWriter FINGERPRINTS = MAPPER.copy()
                .addMixIn(Object.class, PresenceFilter.Everywhere.class)
                .writer(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS);
    }

    /** The value as UTF-8. */
    public static byte[] bytes(Object value) {
        try {
            return Lazy.MAPPER.writeValueAsBytes(value);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("no JSON for " + value.getClass(), e);
        }
    }

    /**
     * A short text, the same for equal values: the keys of maps are in order. However large the value is, its JSON is
     * never in memory.
     *
     * @param restless names of fields of which it only counts whether they have a value
     */
    public static String fingerprint(Object value, String... restless) {
        try {
            MessageDigest hash = Sha256.digest();
            OutputStream hashed = new DigestOutputStream(OutputStream.nullOutputStream(), hash);
            PropertyFilter filter = new PresenceFilter(Set.of(restless));
            Lazy.FINGERPRINTS
                    .with(new SimpleFilterProvider().addFilter(PresenceFilter.ID, filter))
                    .writeValue(hashed, value);
            return Sha256.hex(hash);
        } catch (IOException e) {
            throw new IllegalStateException("no fingerprint of " + value.getClass(), e);
        }
    }

    /** Writes of some fields only whether they have a value. */
    private static final class PresenceFilter extends SimpleBeanPropertyFilter {
        static final String ID = "presence";

        private final Set<String> names;

        PresenceFilter(Set<String> names) {
            this.names = names;
        }

        /** Brings the filter to every type. */
        @JsonFilter(ID)
        interface Everywhere {}

        @Override
        public void serializeAsField(Object bean, JsonGenerator out, SerializerProvider provider, PropertyWriter field)
                throws Exception {
            if (field instanceof BeanPropertyWriter known && names.contains(field.getName())) {
                Object value = known.get(bean);
                out.writeBooleanField(field.getName(), value != null && !value.equals(Optional.empty()));
            } else {
                field.serializeAsField(bean, out, provider);
            }
        }
    }

    /** The mapper itself, for files of this module. */
    public static ObjectMapper mapper() {
        return Lazy.MAPPER;
    }
}
