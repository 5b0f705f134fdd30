package org.bowline.site.file;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.bowline.api.identity.HostId;
import org.bowline.applications.api.Deployments;
import org.bowline.spi.monitoring.SiteStatus;
import org.jspecify.annotations.Nullable;

/**
 * The state of a site at one moment. It has no secrets.
 *
 * @param site the cluster's name or, without a cluster, the name of the host that wrote the receipt
 * @param time by the clock of that host, which may be wrong. Ages in {@code status} refer to this moment
 * @param last the most recent attempt to apply a site package; null if there has been none
 * @param completed the most recent attempt that succeeded; null if none has
 * @param variables the values that the site remembers
 * @param kubernetes the version of the cluster's bundle, such as {@code 1.34.3}; empty if there is none
 * @param modules the versions of the modules and plug-ins that differ from those in the agent
 * @param status what the Overview showed, including the age of the last backup
 */
public record Receipt(
        String site,
        Instant time,
        @Nullable ApplyAttempt last,
        @Nullable ApplyAttempt completed,
        Map<String, String> variables,
        List<Host> hosts,
        String kubernetes,
        Map<String, String> modules,
        List<Deployments.Installed> applications,
        SiteStatus status) {
    public Receipt {
        Objects.requireNonNull(site, "site");
        Objects.requireNonNull(time, "time");
        Objects.requireNonNull(kubernetes, "kubernetes");
        Objects.requireNonNull(status, "status");
        variables = new TreeMap<>(variables);
        hosts = List.copyOf(hosts);
        modules = new TreeMap<>(modules);
        applications = List.copyOf(applications);
    }

    /**
     * A linked host.
     *
     * @param role its role in the cluster; empty if it has none
     * @param version the version of its agent
     * @param lacksRelease whether it is known not to run the site's versions of the agent and of the modules
     * @param olderKubernetes the title of the bundle that it still runs; empty unless it has yet to be upgraded
     */
    public record Host(
            HostId id,
            String name,
            String role,
            String version,
            String health,
            boolean lacksRelease,
            String olderKubernetes) {
        public Host {
            Objects.requireNonNull(olderKubernetes, "olderKubernetes");
        }
    }

    /** Returns the names of the nodes that do not run {@link #kubernetes} yet. */
    public List<String> outdatedNodes() {
        return hosts.stream()
                .filter(host -> !host.olderKubernetes().isEmpty())
                .map(Host::name)
                .toList();
    }
}
