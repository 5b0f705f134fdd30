package org.bowline.site.operation;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.Predicate;
import org.bowline.base.file.StateFile;
import org.bowline.base.json.Json;
import org.jspecify.annotations.Nullable;

/**
 * The secrets that a user has entered for the running operation. Every host can read the replicated log, so they are
 * only on the disk of the host that received them, until the operation has ended. Thread-safe. Calls block on disk I/O.
 */
final class EnteredSecrets {
    private final StateFile file;
    private @Nullable Stored stored; // guarded by this
    private long storedAt = System.nanoTime(); // guarded by this

    /** @param group the id of the group. Another one, as after a takeover, no longer has the operation */
    record Stored(String operation, String group, Map<String, String> values) {
        @Override
        public String toString() {
            return "the secrets of " + operation;
        }
    }

    EnteredSecrets(Path data) throws IOException {
        file = new StateFile(data.resolve("site/secrets.json"));
        stored = file.readOrDelete(bytes -> Json.read(bytes, Stored.class)).orElse(null);
    }

    /** Replaces any earlier secrets. */
    synchronized void store(Stored secrets) throws IOException {
        file.write(Json.bytes(secrets));
        stored = secrets;
        storedAt = System.nanoTime();
    }

    synchronized boolean isEmpty() {
        return stored == null;
    }

    /** Returns the time since the secrets were stored, or since the module started if that is shorter. */
    synchronized Duration age() {
        return Duration.ofNanos(System.nanoTime() - storedAt);
    }

    /** Returns the secrets of an operation, or none if another host has them. */
    synchronized Map<String, String> of(String operation) {
        return stored != null && stored.operation().equals(operation) ? stored.values() : Map.of();
    }

    synchronized void deleteIf(Predicate<Stored> obsolete) throws IOException {
        if (stored != null && obsolete.test(stored)) {
            file.delete();
            stored = null;
        }
    }
}
