package org.bowline.driver.kubernetes.pki;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;
import org.bowline.base.file.StateFile;
import org.bowline.base.json.Json;
import org.bowline.driver.kubernetes.model.KeyState;
import org.bowline.driver.kubernetes.model.NodePaths;
import org.bowline.driver.kubernetes.model.NotReadyException;

/** The {@link KeyRing} on a control-plane node's disk. Use one instance for each node. Thread-safe. */
public final class KeyRingFile {
    private final StateFile file;
    private Optional<KeyRing> cached = Optional.empty();

    public KeyRingFile(NodePaths paths) {
        file = new StateFile(paths.keys());
    }

    /** Returns the ring, or empty on a worker and on a control-plane node that has not received it yet. */
    public synchronized Optional<KeyRing> read() throws IOException {
        if (cached.isEmpty() || !Files.exists(file.path())) {
            cached = file.read(bytes -> Json.read(bytes, KeyRing.class));
        }
        return cached;
    }

    /** @throws NotReadyException if there is no ring */
    public KeyRing require() throws IOException {
        return read().orElseThrow(() -> new NotReadyException("The cluster's keys are not available yet"));
    }

    /** Stores a ring, unless the stored one is at least as new. No encryption key is ever dropped. */
    public synchronized void offer(KeyRing ring) throws IOException {
        Optional<KeyRing> stored = read();
        cached = Optional.empty();
        if (stored.isEmpty()) {
            file.write(Json.bytes(ring));
        } else if (KeyState.ORDER.compare(ring.state(), stored.get().state()) > 0) {
            file.write(Json.bytes(ring.succeeding(stored.get())));
        }
    }
}
