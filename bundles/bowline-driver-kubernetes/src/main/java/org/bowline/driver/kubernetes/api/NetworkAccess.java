package org.bowline.driver.kubernetes.api;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;

/**
 * What a {@link NetworkModule} needs in addition to {@link KubernetesAccess}. Thread-safe. Calls block only on disk I/O
 * unless they say otherwise, and are refused like those of that interface.
 */
@ProviderType
public interface NetworkAccess {
    /** Returns the module's {@linkplain NetworkModule#cniPlugin plug-in}, or empty until this node has installed it. */
    Optional<Path> cniPlugin(NetworkModule module);

    /** Returns whether this node should run controllers. For a moment, two nodes may both be told so. */
    boolean isActing();

    /**
     * Returns the address of each node's pod bridge, by the node's address. Pods on other nodes see it as the source of
     * the node's own connections, and of those that it has passed on.
     */
    Map<String, String> gateways() throws IOException;

    /** Applies YAML documents with all permissions, and overwrites conflicting fields. Blocks for up to a minute. */
    void apply(String manifest) throws IOException;

    /** Returns the name of the Traefik image, or empty if the cluster's Kubernetes bundle has none. */
    Optional<String> ingressImage() throws IOException;
}
