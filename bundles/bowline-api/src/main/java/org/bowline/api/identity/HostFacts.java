package org.bowline.api.identity;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Objects;
import org.bowline.api.DisplayName;

/**
 * A host's description of itself. It is sent to other hosts and checked against the linking rules.
 *
 * @param name the host name, which need not be unique
 * @param version the agent version
 * @param deploymentMode appliance or agent
 * @param osId the {@code ID} field of os-release
 * @param osVersionId the {@code VERSION_ID} field of os-release; empty if it is not set
 * @param multiNode whether {@code stylus.enableMultiNode} is set
 * @param installationMode {@code airgap}, or another value from {@code bowline.yaml}
 * @param endpoints the host's endpoints, starting with the preferred one
 * @param uiPort the port of the Local UI
 * @param workload a description of the cluster workload found on the host; empty if there is none
 */
public record HostFacts(
        String name,
        String version,
        DeploymentMode deploymentMode,
        String osId,
        String osVersionId,
        boolean multiNode,
        String installationMode,
        List<Endpoint> endpoints,
        int uiPort,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String workload) {
    /** The only installation mode in which hosts can be linked. */
    public static final String AIRGAP = "airgap";

    private static final int MAX_NAME_LENGTH = 253;

    public HostFacts {
        endpoints = List.copyOf(endpoints);
        workload = Objects.requireNonNullElse(workload, ""); // omitted from the JSON if empty
        name = sanitise(name);
    }

    /** Sanitises the name, because it may come from another host. */
    private static String sanitise(String name) {
        String shown = DisplayName.sanitise(name, MAX_NAME_LENGTH);
        return HostId.isId(shown) ? "?" + shown : shown;
    }

    /**
     * Checks that a host name is valid.
     *
     * @throws IllegalArgumentException if the name is not a valid {@link DisplayName} of up to 253 characters, or looks
     *     like a host id
     * @since 1.2
     */
    public static void requireName(String name) {
        DisplayName.require(name, MAX_NAME_LENGTH);
        if (HostId.isId(name)) {
            throw new IllegalArgumentException("the name looks like a host id; choose another name");
        }
    }

    /** Returns a copy with the given endpoints. */
    public HostFacts withEndpoints(List<Endpoint> newEndpoints) {
        return new HostFacts(
                name,
                version,
                deploymentMode,
                osId,
                osVersionId,
                multiNode,
                installationMode,
                newEndpoints,
                uiPort,
                workload);
    }

    /** Returns whether the installation mode allows linking. */
    public boolean airgap() {
        return AIRGAP.equals(installationMode);
    }

    /**
     * Returns the distinct IP addresses of the {@link #endpoints}, in the same order.
     *
     * @since 1.6
     */
    public List<String> addresses() {
        return endpoints.stream().map(Endpoint::ip).distinct().toList();
    }
}
