package org.bowline.api.identity;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Objects;
import org.bowline.api.DisplayName;

/**
 * What a host tells others of itself when it links, and what the rules of linking look at.
 *
 * @param name what people call it, not unique
 * @param version the agent's version
 * @param deploymentMode appliance or agent
 * @param osId {@code ID} of os-release
 * @param osVersionId {@code VERSION_ID} of os-release; empty if there is none
 * @param multiNode whether {@code stylus.enableMultiNode} is set
 * @param installationMode {@code airgap}, or another word from the operator's file
 * @param endpoints where it can be dialled, the preferred one first
 * @param uiPort where its Local UI listens
 * @param workload the cluster workload that was found on the host, for people; empty if there is none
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
    /** The one installation mode in which hosts can be linked. */
    public static final String AIRGAP = "airgap";

    private static final int LONGEST_NAME = 253;

    public HostFacts {
        endpoints = List.copyOf(endpoints);
        workload = Objects.requireNonNullElse(workload, ""); // left out of the JSON if it is empty
        name = shown(name);
    }

    /** Another host may call itself anything. */
    private static String shown(String name) {
        String shown = DisplayName.shown(name, LONGEST_NAME);
        return HostId.isId(shown) ? "?" + shown : shown;
    }

    /**
     * Refuses what no host may be called.
     *
     * @throws IllegalArgumentException if it is no {@link DisplayName} of at most 253 characters, or looks like the id
     *     of a host
     * @since 1.2
     */
    public static void requireName(String name) {
        DisplayName.require(name, LONGEST_NAME);
        if (HostId.isId(name)) {
            throw new IllegalArgumentException("the name looks like a host id; choose another name");
        }
    }

    /** The same host, dialled at other endpoints. */
    public HostFacts withEndpoints(List<Endpoint> others) {
        return new HostFacts(
                name,
                version,
                deploymentMode,
                osId,
                osVersionId,
                multiNode,
                installationMode,
                others,
                uiPort,
                workload);
    }

    /** Whether the installation mode allows linking. */
    public boolean airgap() {
        return AIRGAP.equals(installationMode);
    }

    /**
     * The IP addresses of the {@link #endpoints}, in their order and without duplicates.
     *
     * @since 1.6
     */
    public List<String> addresses() {
        return endpoints.stream().map(Endpoint::ip).distinct().toList();
    }
}
