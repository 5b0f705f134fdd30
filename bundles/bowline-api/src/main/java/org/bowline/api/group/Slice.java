package org.bowline.api.group;

import java.util.Map;
import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;

/**
 * One module's part of the group's replicated state, as a map from keys to values. Any module may read a slice, but
 * only its owner writes it. Values are stored as JSON. Unknown fields are ignored, and values that cannot be parsed are
 * logged and omitted.
 *
 * <p>Thread-safe and non-blocking. Reads return this host's latest state, which may lag behind the leaders.
 */
@ProviderType
public interface Slice<T> {
    /**
     * Returns whether the named slice contains secrets, which must never appear in diagnostic output. A module marks
     * such a slice with the suffix {@code -secrets}, so the rule also applies while the module is not running.
     */
    static boolean isSecret(String name) {
        return name.endsWith("-secrets");
    }

    /** Returns the slice name, such as {@code content}. */
    String name();

    /** Returns an immutable snapshot of all values, sorted by key. */
    Map<String, Entry<T>> all();

    /** Returns the value for the given key. */
    Optional<Entry<T>> get(String key);

    /** Returns a change that stores a value. It takes effect when it is committed. */
    Change put(String key, T value);

    /** Returns a change that removes a value. It takes effect when it is committed. */
    Change remove(String key);

    /** Returns a precondition that holds if the value for the key still has the same revision as {@code entry}. */
    default Precondition unchanged(String key, Entry<T> entry) {
        return new Precondition(name(), key, entry.revision());
    }

    /** Returns a precondition that holds if the key is absent. */
    default Precondition absent(String key) {
        return new Precondition(name(), key, Precondition.ABSENT);
    }
}
