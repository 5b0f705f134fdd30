package org.bowline.volumes.keys;

import java.util.Objects;

/**
 * The key for the snapshots that one host takes of one claim. A host gets it with a task, and never writes it to disk.
 *
 * @param secret 64 bytes in hexadecimal
 */
public record VolumeKey(KeyId id, String secret) {
    public VolumeKey {
        Objects.requireNonNull(id, "id");
        Objects.requireNonNull(secret, "secret");
    }

    /** Omits the secret. */
    @Override
    public String toString() {
        return id.toString();
    }
}
