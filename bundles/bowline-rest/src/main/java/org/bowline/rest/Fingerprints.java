package org.bowline.rest;

import com.fasterxml.jackson.annotation.JsonFilter;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.PropertyFilter;
import com.fasterxml.jackson.databind.ser.PropertyWriter;
import com.fasterxml.jackson.databind.ser.impl.SimpleBeanPropertyFilter;
import com.fasterxml.jackson.databind.ser.impl.SimpleFilterProvider;
import java.io.IOException;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.Set;
import org.bowline.base.hash.Sha256;
import org.bowline.spi.rest.ApiJson;

/** Detects whether the JSON of a value has changed. Thread-safe. */
final class Fingerprints {
    private static final ObjectMapper MAPPER = ApiJson.MAPPER
            .copy()
            .addMixIn(Object.class, PresenceFilter.Everywhere.class)
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS);

    private Fingerprints() {}

    /** Releases the classes of modules that were removed. */
    static void clearCaches() {
        MAPPER.clearCaches();
        ApiJson.MAPPER.clearCaches();
    }

    /**
     * A short text, the same for equal values: the keys of maps are in order. However large the value is, its JSON is
     * never in memory.
     *
     * @param restless names of fields of which it only counts whether they have a value
     */
    static String of(Object value, Set<String> restless) {
        try {
            MessageDigest hash = Sha256.digest();
            OutputStream hashed = new DigestOutputStream(OutputStream.nullOutputStream(), hash);
            PropertyFilter filter = new PresenceFilter(restless);
            MAPPER.writer(new SimpleFilterProvider().addFilter(PresenceFilter.ID, filter))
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
}
