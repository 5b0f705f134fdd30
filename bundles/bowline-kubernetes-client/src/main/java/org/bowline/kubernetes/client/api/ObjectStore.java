package org.bowline.kubernetes.client.api;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import io.fabric8.kubernetes.client.informers.cache.ItemStore;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Stores an informer's objects without their bulky parts, and indexes them on demand. Thread-safe. */
final class ObjectStore<T extends HasMetadata> implements ItemStore<T> {
    private static final long MAX_EXPENDABLE = 8 << 20; // bytes of the budget

    private record Sized<T>(T object, long bytes) {}

    private final CachedKind<T> kind;
    private final CacheBudget budget;
    private final Runnable changed;

    // Guarded by this.
    private final Map<String, Sized<T>> objects = new HashMap<>();
    private final Set<String> expendable = new LinkedHashSet<>(); // keys, least recently changed first
    private long expendableBytes;
    private @Nullable ObjectIndex<T> index;

    /** @param changed called after each change, without this store's lock */
    ObjectStore(CachedKind<T> kind, CacheBudget budget, Runnable changed) {
        this.budget = budget;
        this.kind = kind;
        this.changed = changed;
    }

    synchronized ObjectIndex<T> index() {
        if (index == null) {
            index = new ObjectIndex<>(values().toList());
        }
        return index;
    }

    @Override
    public @Nullable T put(String key, T object) {
        CachedFields.trim(object);
        long bytes = budget.sizeOf(object);
        T previous;
        synchronized (this) {
            previous = discard(key);
            if (kind.expendable().test(object)) {
                addExpendable(key, object, bytes);
            } else {
                add(key, object, bytes);
            }
            index = null;
        }
        changed.run();
        return previous;
    }

    private boolean add(String key, T object, long bytes) {
        boolean fits = budget.reserve(object, bytes);
        if (fits) {
            objects.put(key, new Sized<>(object, bytes));
        }
        return fits;
    }

    private void addExpendable(String key, T object, long bytes) {
        if (bytes > MAX_EXPENDABLE) {
            addRemainder(key, object);
            return;
        }
        while (expendableBytes + bytes > MAX_EXPENDABLE) {
            String oldest = expendable.iterator().next();
            addRemainder(oldest, Objects.requireNonNull(discard(oldest)));
        }
        if (add(key, object, bytes)) {
            expendable.add(key);
            expendableBytes += bytes;
        }
    }

    private void addRemainder(String key, T dropped) {
        kind.remainder().apply(dropped).ifPresent(rest -> add(key, rest, budget.sizeOf(rest)));
    }

    @Override
    public @Nullable T remove(String key) {
        T previous;
        synchronized (this) {
            previous = discard(key);
            index = null;
        }
        changed.run();
        return previous;
    }

    @Override
    public String getKey(T object) {
        return Cache.metaNamespaceKeyFunc(object);
    }

    @Override
    public synchronized @Nullable T get(String key) {
        Sized<T> found = objects.get(key);
        return found == null ? null : found.object();
    }

    @Override
    public synchronized Stream<String> keySet() {
        return List.copyOf(objects.keySet()).stream();
    }

    @Override
    public synchronized Stream<T> values() {
        return List.copyOf(objects.values()).stream().map(Sized::object);
    }

    @Override
    public synchronized int size() {
        return objects.size();
    }

    /** Frees the objects. fabric8's cancelled timers can keep a stopped informer, and so its store, for minutes. */
    synchronized void clear() {
        List.copyOf(objects.keySet()).forEach(this::discard);
        index = null;
    }

    private @Nullable T discard(String key) {
        Sized<T> removed = objects.remove(key);
        if (removed == null) {
            return null;
        }
        if (expendable.remove(key)) {
            expendableBytes -= removed.bytes();
        }
        budget.release(removed.object(), removed.bytes());
        return removed.object();
    }
}
