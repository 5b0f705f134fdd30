package org.bowline.group.state;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * An immutable sorted map with string keys. Each change returns a new map that shares most nodes with the old one, so
 * readers, snapshots and feeds can iterate over one revision while the next is being built.
 */
public final class ImmutableSortedMap<V> {
    /** A treap node. The tree is ordered by key and heap-ordered by rank, which keeps it balanced. */
    private record Node<V>(
            String key,
            V value,
            int rank,
            @Nullable Node<V> left,
            @Nullable Node<V> right) {
        Node<V> withLeft(@Nullable Node<V> other) {
            return new Node<>(key, value, rank, other, right);
        }

        Node<V> withRight(@Nullable Node<V> other) {
            return new Node<>(key, value, rank, left, other);
        }
    }

    private final @Nullable Node<V> root;
    private final int size;
    private volatile @Nullable List<V> values; // computed lazily; writes are guarded by this

    private ImmutableSortedMap(@Nullable Node<V> root, int size) {
        this.root = root;
        this.size = size;
    }

    /** Returns an empty map. */
    public static <V> ImmutableSortedMap<V> empty() {
        return new ImmutableSortedMap<>(null, 0);
    }

    public int size() {
        return size;
    }

    /** Returns the value for the key, or null. */
    public @Nullable V get(String key) {
        Node<V> node = root;
        while (node != null) {
            int order = key.compareTo(node.key);
            if (order == 0) {
                return node.value;
            }
            node = order < 0 ? node.left : node.right;
        }
        return null;
    }

    /** Returns all values in key order. Every call returns the same list instance. */
    public List<V> values() {
        List<V> cached = values;
        return cached == null ? listed() : cached;
    }

    private synchronized List<V> listed() {
        List<V> cached = values;
        if (cached == null) {
            List<V> all = new ArrayList<>(size);
            forEach((key, value) -> all.add(value));
            cached = List.copyOf(all);
            values = cached;
        }
        return cached;
    }

    /** Returns a copy of this map with the key set to the value. */
    public ImmutableSortedMap<V> put(String key, V value) {
        int more = get(key) == null ? 1 : 0;
        return new ImmutableSortedMap<>(put(root, key, value), size + more);
    }

    /** Returns a copy of this map without the key. */
    public ImmutableSortedMap<V> remove(String key) {
        return get(key) == null ? this : new ImmutableSortedMap<>(remove(root, key), size - 1);
    }

    /** Visits all entries in key order. */
    public void forEach(BiConsumer<String, V> visitor) {
        walk(root, visitor);
    }

    private static <V> Node<V> put(@Nullable Node<V> node, String key, V value) {
        if (node == null) {
            return new Node<>(key, value, rank(key), null, null);
        }
        int order = key.compareTo(node.key);
        if (order == 0) {
            return new Node<>(key, value, node.rank, node.left, node.right);
        }
        if (order < 0) {
            Node<V> left = put(node.left, key, value);
            return left.rank > node.rank ? left.withRight(node.withLeft(left.right)) : node.withLeft(left);
        }
        Node<V> right = put(node.right, key, value);
        return right.rank > node.rank ? right.withLeft(node.withRight(right.left)) : node.withRight(right);
    }

    private static <V> @Nullable Node<V> remove(@Nullable Node<V> node, String key) {
        if (node == null) {
            return null;
        }
        int order = key.compareTo(node.key);
        if (order < 0) {
            return node.withLeft(remove(node.left, key));
        }
        return order > 0 ? node.withRight(remove(node.right, key)) : join(node.left, node.right);
    }

    private static <V> @Nullable Node<V> join(@Nullable Node<V> left, @Nullable Node<V> right) {
        if (left == null) {
            return right;
        }
        if (right == null) {
            return left;
        }
        return left.rank > right.rank
                ? left.withRight(join(left.right, right))
                : right.withLeft(join(left, right.left));
    }

    private static <V> void walk(@Nullable Node<V> node, BiConsumer<String, V> visitor) {
        if (node != null) {
            walk(node.left, visitor);
            visitor.accept(node.key, node.value);
            walk(node.right, visitor);
        }
    }

    /** Mixes the key's hash with the MurmurHash3 finaliser, so that sequential keys produce a balanced tree. */
    private static int rank(String key) {
        int h = key.hashCode();
        h = (h ^ h >>> 16) * 0x85ebca6b;
        h = (h ^ h >>> 13) * 0xc2b2ae35;
        return h ^ h >>> 16;
    }
}
