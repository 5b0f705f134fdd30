package org.bowline.kubernetes.client.api;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The objects of one kind, sorted by namespace and name. Look-ups take constant time.
 *
 * <p>Immutable and thread-safe. The objects are shared with other modules, so never modify them.
 */
public final class ObjectIndex<T extends HasMetadata> {
    private final List<T> all;
    private final Map<String, List<T>> byNamespace;
    private final Map<Key, T> byName = new HashMap<>();

    private record Key(String namespace, String name) {}

    ObjectIndex(Collection<T> objects) {
        Comparator<HasMetadata> order = Comparator.<HasMetadata, String>comparing(ObjectIndex::namespace)
                .thenComparing(ObjectIndex::name);
        all = objects.stream().sorted(order).toList();
        byNamespace =
                all.stream().collect(Collectors.groupingBy(ObjectIndex::namespace, Collectors.toUnmodifiableList()));
        for (T object : all) {
            byName.put(new Key(namespace(object), name(object)), object);
        }
    }

    /** Returns the objects of all namespaces. */
    public List<T> all() {
        return all;
    }

    /** Returns the objects of one namespace. */
    public List<T> in(String namespace) {
        return byNamespace.getOrDefault(namespace, List.of());
    }

    /** Returns a cluster-scoped object, such as a node. */
    public Optional<T> get(String name) {
        return get("", name);
    }

    /** Returns a namespaced object. */
    public Optional<T> get(String namespace, String name) {
        return Optional.ofNullable(byName.get(new Key(namespace, name)));
    }

    private static String namespace(HasMetadata object) {
        return Objects.requireNonNullElse(object.getMetadata().getNamespace(), "");
    }

    private static String name(HasMetadata object) {
        return object.getMetadata().getName();
    }
}
