package org.bowline.registry.api;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Actor;
import org.osgi.annotation.versioning.ProviderType;

/** The OCI registry of this host, and how container engines are told to pull from it. Safe for use by any thread. */
@ProviderType
public interface ImageRegistry {

    /** Does not wait. */
    View view();

    /**
     * Writes the configuration file of an engine; waits for the disk.
     *
     * @param engine as {@link Mirror#engine}
     * @throws org.bowline.api.RefusedException {@code NOT_FOUND}; {@code MIRROR_NOT_WRITTEN} without
     *     {@code system.apply}, or if the operator has a file of that name
     */
    Mirror write(String engine, Actor actor) throws IOException;

    /**
     * @param address where engines on this host pull, such as {@code 127.0.0.1:5081}
     * @param problem why it does not listen; empty if it does
     * @param writable whether {@code system.apply} allows to {@link #write}
     */
    record View(String address, Optional<String> problem, boolean writable, List<Mirror> mirrors) {

        public View {
            mirrors = List.copyOf(mirrors);
        }
    }

    /**
     * The file that makes one engine pull from this registry.
     *
     * @param engine {@code podman}, {@code containerd}, {@code k3s}, {@code rke2} or {@code docker}
     * @param path where the engine looks for it
     * @param text all of the file
     * @param note what else the operator has to do or to know
     */
    record Mirror(String engine, String path, String text, String note) {}
}
