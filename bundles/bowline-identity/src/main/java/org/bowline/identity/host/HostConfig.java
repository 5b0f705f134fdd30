package org.bowline.identity.host;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.bowline.api.identity.DeploymentMode;
import org.bowline.api.identity.JoinConfig;

/**
 * The contents of {@code bowline.yaml}, with defaults applied.
 *
 * @param name the host name; empty to use the machine's host name
 * @param osRelease the path of the os-release file
 * @param addresses the IP addresses to advertise; empty to advertise all of the machine's addresses
 * @param hostNames additional DNS names for the Local UI
 * @param bind the address that all listeners bind to
 * @param transports the transports that other hosts may use to connect; always includes {@code tls}
 * @param transport the preferred transport, unless it was overridden at runtime
 * @param discovery whether to search the LAN for members whose address has changed
 * @param admin the provisioned first admin, if any
 * @param tokens the provisioned API tokens
 * @param workloadMarkers files that indicate a cluster workload on this host; empty to disable detection
 * @param quota the maximum size of the store in bytes; 0 for no limit
 * @param system whether settings are applied to the operating system
 * @param join the join token that this host uses to link automatically, if any
 */
record HostConfig(
        Optional<String> name,
        DeploymentMode deploymentMode,
        boolean multiNode,
        String installationMode,
        String osRelease,
        List<String> addresses,
        List<String> hostNames,
        String bind,
        Ports ports,
        List<String> transports,
        String transport,
        boolean discovery,
        Optional<Admin> admin,
        List<ApiToken> tokens,
        List<Path> workloadMarkers,
        long quota,
        OperatingSystem system,
        Optional<JoinConfig> join) {
    static final String TLS = "tls";
    static final String SSH = "ssh";

    /** The TCP ports, which must all be different. */
    record Ports(int ui, int registry, int tls, int ssh) {
        /** The port of a transport. */
        int of(String transport) {
            return transport.equals(SSH) ? ssh : tls;
        }
    }

    /**
     * Controls how the group's settings are applied to the operating system.
     *
     * @param apply whether settings may change system files
     * @param root the root directory of the system files; {@code /} except in tests and image builds
     */
    record OperatingSystem(boolean apply, String root) {}

    /** The first admin. {@code toString} omits the hash. */
    record Admin(String name, String passwordHash) {
        @Override
        public String toString() {
            return "admin " + name;
        }
    }

    /** An API token, identified by its hash. {@code toString} omits the hash. */
    record ApiToken(String name, String role, String sha256) {
        @Override
        public String toString() {
            return role + " token " + name;
        }
    }
}
