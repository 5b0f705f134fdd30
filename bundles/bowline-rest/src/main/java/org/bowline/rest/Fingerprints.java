package org.bowline.rest;

import com.fasterxml.jackson.annotation.JsonFilter;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.Set;
import org.bowline.base.hash.Sha256;
import org.bowline.spi.rest.ApiJson;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.ser.PropertyFilter;
import tools.jackson.databind.ser.PropertyWriter;
import tools.jackson.databind.ser.std.SimpleBeanPropertyFilter;
import tools.jackson.databind.ser.std.SimpleFilterProvider;

/** Detects whether the JSON of a value has changed. Thread-safe. */
final class Fingerprints {
    private static final ObjectMapper MAPPER = ApiJson.MAPPER
            .rebuild()
            .addMixIn(Object.class, PresenceFilter.Everywhere.class)
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .build();

    private Fingerprints() {}

    /** Clears Jackson's caches, so that the classes of removed modules can be unloaded. */
    static void clearCaches() {
        MAPPER.clearCaches();
        ApiJson.MAPPER.clearCaches();
    }

    /**
     * Returns a hash of the value's JSON. Map keys are sorted, so equal values have equal hashes. The JSON is streamed
     * and never held in memory.
     *
     * @param volatileFields the fields whose values are ignored; only their presence affects the hash
     */
    static String of(Object value, Set<String> volatileFields) {
        try {
            MessageDigest hash = Sha256.digest();
            OutputStream hashed = new DigestOutputStream(OutputStream.nullOutputStream(), hash);
            PropertyFilter filter = new PresenceFilter(volatileFields);
            MAPPER.writer(new SimpleFilterProvider().addFilter(PresenceFilter.ID, filter))
                    .writeValue(hashed, value);
            return Sha256.hex(hash);
        } catch (JacksonException e) {
            throw new IllegalStateException("cannot compute the fingerprint of " + value.getClass(), e);
        }
    }

    /** Replaces the value of each named field with a flag that indicates whether the field is present. */
    private static final class PresenceFilter extends SimpleBeanPropertyFilter {
        static final String ID = "presence";

        private final Set<String> names;

        PresenceFilter(Set<String> names) {
            this.names = names;
        }

        /** A mix-in that applies the filter to every type. */
        @JsonFilter(ID)
        interface Everywhere {}

        @Override
        public void serializeAsProperty(
                Object bean, JsonGenerator out, SerializationContext provider, PropertyWriter field) throws Exception {
            if (field instanceof BeanPropertyWriter writer && names.contains(field.getName())) {
                Object value = writer.get(bean);
                out.writeBooleanProperty(field.getName(), value != null && !value.equals(Optional.empty()));
            } else {
                field.serializeAsProperty(bean, out, provider);
            }
        }
    }
}
