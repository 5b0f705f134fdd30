package org.bowline.registry.api;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Actor;
import org.osgi.annotation.versioning.ProviderType;

/** This host's OCI registry, and the configuration that makes container engines pull from it. Thread-safe. */
@ProviderType
public interface ImageRegistry {

    /** Returns the registry's state. Does not block. */
    View view();

    /**
     * Writes an engine's configuration file. Blocks on disk I/O.
     *
     * @param engine see {@link Mirror#engine}
     * @throws org.bowline.api.RefusedException {@code NOT_FOUND}, or {@code MIRROR_NOT_WRITTEN} if {@code system.apply}
     *     is off or the operator has created or edited the file
     */
    Mirror write(String engine, Actor actor) throws IOException;

    /**
     * The registry's state.
     *
     * @param address the address that local engines pull from, such as {@code 127.0.0.1:5081}
     * @param problem why the registry is not listening; empty if it is
     * @param writable whether {@code system.apply} permits {@link #write}
     */
    record View(String address, Optional<String> problem, boolean writable, List<Mirror> mirrors) {

        public View {
            mirrors = List.copyOf(mirrors);
        }
    }

    /**
     * The file that makes one engine pull from this registry.
     *
     * @param engine {@code podman}, {@code containerd} or {@code docker}
     * @param path where the engine expects the file
     * @param text the file's contents
     * @param note further instructions for the operator
     */
    record Mirror(String engine, String path, String text, String note) {}
}
