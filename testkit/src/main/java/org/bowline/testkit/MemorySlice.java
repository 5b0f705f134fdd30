package org.bowline.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.function.Supplier;
import org.bowline.api.group.Change;
import org.bowline.api.group.Entry;
import org.bowline.api.group.Slice;
import org.bowline.base.json.Json;

/** A slice of the host's current group. As in the real implementation, values are stored as JSON and decoded once. */
final class MemorySlice<T> implements Slice<T> {
    private final String name;
    private final Class<T> type;
    private final Supplier<MemoryReplicatedState> state;
    private final Map<MemoryReplicatedState.Stored, Entry<T>> entries =
            Collections.synchronizedMap(new WeakHashMap<>());
    private Map<String, MemoryReplicatedState.Stored> stored = Map.of(); // guarded by this
    private Map<String, Entry<T>> decoded = Map.of(); // decoded from stored; guarded by this

    MemorySlice(String name, Class<T> type, Supplier<MemoryReplicatedState> state) {
        this.name = name;
        this.type = type;

        this.state = state;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Map<String, Entry<T>> all() {
        return decode(state.get().slice(name));
    }

    @SuppressWarnings("ReferenceEquality") // an unchanged state is the same instance
    private synchronized Map<String, Entry<T>> decode(Map<String, MemoryReplicatedState.Stored> now) {
        if (now != stored) {
            Map<String, Entry<T>> all = new LinkedHashMap<>();
            now.forEach((key, value) -> all.put(key, entry(value)));
            stored = now;
            decoded = Collections.unmodifiableMap(all);
        }
        return decoded;
    }

    @Override
    public Optional<Entry<T>> get(String key) {
        return state.get().value(name, key).map(this::entry);
    }

    @Override
    public Change put(String key, T value) {
        return new Change.Put(name, key, Json.bytes(value));
    }

    @Override
    public Change remove(String key) {
        return new Change.Remove(name, key);
    }

    private Entry<T> entry(MemoryReplicatedState.Stored stored) {
        return entries.computeIfAbsent(stored, this::parse);
    }

    private Entry<T> parse(MemoryReplicatedState.Stored stored) {
        try {
            T value = Json.read(stored.value(), type);
            return new Entry<>(value, stored.revision(), stored.actor(), stored.host(), stored.time());
        } catch (IOException e) {
            throw new UncheckedIOException("slice " + name + " contains a value that is not an instance of " + type, e);
        }
    }
}
