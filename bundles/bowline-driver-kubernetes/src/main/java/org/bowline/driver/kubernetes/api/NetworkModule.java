package org.bowline.driver.kubernetes.api;

import java.util.List;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.kubernetes.client.api.ClusterState;
import org.osgi.annotation.versioning.ConsumerType;

/** Implements a part of Kubernetes' network that the driver leaves to a module. Register it as a service. */
@ConsumerType
public interface NetworkModule {
    /** The parts. Without a module, the status reports the objects that have no effect. */
    enum Feature {
        NETWORK_POLICY,
        INGRESS
    }

    Feature feature();

    /** Returns what does not work, for the cluster's status. Called often on control-plane nodes; must not block. */
    List<Reason> problems(ClusterState state);

    /**
     * Returns the text of a chained CNI plug-in, which the runtime calls for each pod, also while the agent is down.
     * The driver keeps it for as long as the module's bundle is installed and the host is a node. It then calls the
     * script with the argument {@code remove}, upon which the script must undo its changes and delete itself.
     */
    default Optional<String> cniPlugin() {
        return Optional.empty();
    }
}
