package org.bowline.identity.host;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.bowline.api.identity.DeploymentMode;
import org.bowline.api.identity.JoinConfig;

/**
 * What the operator wrote, with defaults for the rest.
 *
 * @param name empty: the machine's own
 * @param osRelease path of the os-release file
 * @param addresses IP literals that others reach this host at; empty: all of the machine
 * @param hostNames further names of the Local UI
 * @param bind the address that everything listens on
 * @param transports what other hosts may dial, {@code tls} among it
 * @param transport the one of them that this host prefers, unless another was chosen since
 * @param discovery whether members that moved are looked for on the LAN
 * @param admin provisioned first admin, if any
 * @param tokens provisioned API tokens
 * @param workloadMarkers files that show a cluster workload on this host; empty: nobody looks
 * @param quota bytes the store may take; 0: as many as the disk has
 * @param system whether settings reach the operating system
 * @param join the join token by which this host links itself, if any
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

    /** TCP ports, all different. */
    record Ports(int ui, int registry, int tls, int ssh) {
        /** The port of a transport. */
        int of(String transport) {
            return transport.equals(SSH) ? ssh : tls;
        }
    }

    /**
     * What the group's settings may do to the host below the agent.
     *
     * @param apply whether they may change its files
     * @param root the folder in which these lie, {@code /} but for tests and images
     */
    record OperatingSystem(boolean apply, String root) {}

    /** A first admin; the hash never shows. */
    record Admin(String name, String passwordHash) {
        @Override
        public String toString() {
            return "admin " + name;
        }
    }

    /** An API token, known by its hash; the hash never shows. */
    record ApiToken(String name, String role, String sha256) {
        @Override
        public String toString() {
            return role + " token " + name;
        }
    }
}
