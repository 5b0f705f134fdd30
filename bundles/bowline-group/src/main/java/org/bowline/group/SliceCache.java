package org.bowline.group;

import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.Supplier;
import org.bowline.api.group.Precondition;
import org.bowline.api.group.Slice;
import org.bowline.group.state.GroupState;

/**
 * Shares one {@link JsonSlice}, with its mapper and parsed values, among all callers that use the same name and type.
 *
 * <p>Types and slices are referenced weakly, because either would retain the class loader of a replaced module. A slice
 * that no caller keeps is therefore recreated at most once per garbage collection. Thread-safe.
 */
final class SliceCache {
    private final Supplier<GroupState> state;
    private final Map<Class<?>, Map<String, WeakReference<Slice<?>>>> byType = new WeakHashMap<>(); // guarded by this

    SliceCache(Supplier<GroupState> state) {
        this.state = state;
    }

    @SuppressWarnings("unchecked") // each slice is stored under its own type
    synchronized <T> Slice<T> get(String name, Class<T> type) {
        Map<String, WeakReference<Slice<?>>> byName = byType.computeIfAbsent(type, key -> new HashMap<>());
        WeakReference<Slice<?>> cached = byName.get(name);
        Slice<T> slice = cached == null ? null : (Slice<T>) cached.get();
        if (slice == null) {
            if (!name.matches("[a-z-]{1,32}") || name.equals(Precondition.MEMBERS)) {
                throw new IllegalArgumentException("invalid slice name: " + name);
            }
            slice = new JsonSlice<>(name, type, state);
            byName.put(name, new WeakReference<>(slice));
        }
        return slice;
    }
}
