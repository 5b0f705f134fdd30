package org.bowline.group;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.bowline.api.group.Change;
import org.bowline.api.group.Entry;
import org.bowline.api.group.Slice;
import org.bowline.base.json.Json;
import org.bowline.group.state.GroupState;
import org.bowline.group.state.ImmutableSortedMap;
import org.bowline.group.state.StoredValue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;

/** A slice with JSON values. Each value is parsed only once and then cached. */
final class JsonSlice<T> implements Slice<T> {
    private static final Logger LOG = LoggerFactory.getLogger(JsonSlice.class);

    /** A parsed value; {@code entry} is empty if this release cannot read it. */
    private record Decoded<T>(StoredValue stored, Optional<Entry<T>> entry) {}

    private record Copy<T>(
            ImmutableSortedMap<StoredValue> of, Map<String, Decoded<T>> decoded, Map<String, Entry<T>> all) {}

    private final String name;
    private final ObjectReader reader;
    private final ObjectWriter writer;
    private final Supplier<GroupState> state;
    private volatile Copy<T> copy = new Copy<>(ImmutableSortedMap.empty(), Map.of(), Map.of());

    /**
     * Creates a slice.
     *
     * @param type the value class, which belongs to the module that owns the slice. A mapper caches this class and
     *     therefore retains the module's class loader, so each slice has its own mapper.
     */
    JsonSlice(String name, Class<T> type, Supplier<GroupState> state) {
        ObjectMapper own = Json.MAPPER.rebuild().build();
        this.name = name;
        this.reader = own.readerFor(type);
        this.writer = own.writerFor(type);
        this.state = state;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Map<String, Entry<T>> all() {
        ImmutableSortedMap<StoredValue> now = state.get().slice(name);
        Copy<T> known = copy;
        return (known.of() == now ? known : refresh(now)).all();
    }

    /** Refreshes the cache. A commit wakes many threads, but only one parses the new values while the others wait. */
    private synchronized Copy<T> refresh(ImmutableSortedMap<StoredValue> now) {
        if (copy.of() != now) {
            copy = read(now, copy.decoded());
        }
        return copy;
    }

    private Copy<T> read(ImmutableSortedMap<StoredValue> now, Map<String, Decoded<T>> before) {
        Map<String, Decoded<T>> decoded = new LinkedHashMap<>();
        Map<String, Entry<T>> all = new LinkedHashMap<>();
        now.forEach((key, stored) -> {
            Decoded<T> known = before.get(key);
            if (known == null || !known.stored().equals(stored)) {
                known = new Decoded<>(stored, decode(key, stored));
            }
            decoded.put(key, known);
            known.entry().ifPresent(entry -> all.put(key, entry));
        });
        return new Copy<>(now, decoded, Collections.unmodifiableMap(all));
    }

    @Override
    public Optional<Entry<T>> get(String key) {
        return Optional.ofNullable(all().get(key));
    }

    @Override
    public Change put(String key, T value) {
        try {
            return new Change.Put(name, key, writer.writeValueAsBytes(value));
        } catch (JacksonException e) {
            throw new IllegalArgumentException("cannot serialise to JSON: " + value.getClass(), e);
        }
    }

    @Override
    public Change remove(String key) {
        return new Change.Remove(name, key);
    }

    private Optional<Entry<T>> decode(String key, StoredValue stored) {
        try {
            T value = reader.readValue(stored.value());
            return Optional.of(new Entry<>(value, stored.revision(), stored.actor(), stored.host(), stored.time()));
        } catch (JacksonException e) {
            LOG.warn("Ignoring key {} in slice {} because this release cannot read its value", key, name, e);
            return Optional.empty();
        }
    }
}
