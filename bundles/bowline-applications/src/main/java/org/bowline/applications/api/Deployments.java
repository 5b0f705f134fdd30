package org.bowline.applications.api;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.content.Digest;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Brings an application to a desired state, with an installation, an upgrade or a change of values. The service exists
 * while the applications module runs. The caller checks that the user has the deployer role.
 *
 * <p>Thread-safe. Calls block on disk I/O, Helm and the API server. If the site has a Kubernetes cluster, they need a
 * control-plane node.
 */
@ProviderType
public interface Deployments {
    /**
     * The desired state of an application.
     *
     * @param item the content item that contains its package
     * @param values JSON that replaces the current values. A secret value is kept if it is not mentioned, or if it is
     *     {@link org.bowline.api.settings.Settings#MASK}
     * @param generate JSON pointers to secret values that get a random password unless they have a value
     * @param timeoutSeconds how long to wait for the pods before rolling back; empty for the default
     */
    record Desired(
            String name,
            String namespace,
            Digest item,
            String values,
            List<String> generate,
            Optional<Integer> timeoutSeconds) {
        @Override
        public String toString() {
            return name + "@" + namespace; // the values can be secret
        }
    }

    /**
     * A chart with its values.
     *
     * @param chart its name and version, such as {@code shop 1.0.0}
     * @param values the JSON text of each value by JSON pointer, or the mask for a secret
     */
    record State(String chart, Map<String, String> values) {}

    /**
     * How an application differs from its desired state.
     *
     * @param installed empty if the application is not installed
     * @param differs also true if only a secret or the package's digest differs
     * @param hasEarlierData whether the application is not installed, but its namespace has volumes or snapshots. Only
     *     the plan tells what happens to them
     * @param lastFailure why its most recent operation failed; empty if it succeeded
     */
    record Comparison(
            Optional<State> installed, State desired, boolean differs, boolean hasEarlierData, String lastFailure) {}

    /**
     * An installed application.
     *
     * @param health as in its status, such as {@code degraded} or {@code down}
     */
    record Installed(String name, String namespace, String chart, String version, String health) {}

    /**
     * What it takes to install an application again at another site.
     *
     * @param file the name of the content item that contains its chart
     * @param isPackage false if that item is only a chart, without its images
     * @param values JSON in which secrets are masked. Secrets that the chart has Bowline generate are left out
     * @param privileged whether its installation needs consent to privileges
     */
    record Export(String file, boolean isPackage, String values, boolean privileged) {}

    /** Returns the installed applications, sorted by name. Does not block. */
    List<Installed> installed() throws IOException;

    /** Returns whether an operation is changing the application. Does not block. */
    boolean isBusy(String name, String namespace);

    /** Returns JSON pointers to the masks in the desired values for which there is no value to keep. */
    List<String> missingSecrets(Desired desired) throws IOException;

    /** @throws org.bowline.api.RefusedException {@code CONTENT_NOT_HERE}, or if the values are invalid */
    Comparison compare(Desired desired) throws IOException;

    /** Returns the part of the {@link #plan} that needs no cluster: the signer, the uploader and their consents. */
    Plan planTrust(Desired desired) throws IOException;

    /** Returns the plan of the change. Like any plan of an application, it can also refuse by throwing. */
    Plan plan(Desired desired, Actor actor) throws IOException;

    /** Starts the change, which continues in the background, and is rolled back if it fails. */
    void start(Desired desired, Approval approval, Actor actor) throws IOException;

    /** @throws org.bowline.api.RefusedException {@code application-not-installed} */
    Export export(String name, String namespace) throws IOException;
}
