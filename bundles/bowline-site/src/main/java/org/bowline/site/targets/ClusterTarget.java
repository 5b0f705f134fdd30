package org.bowline.site.targets;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.bowline.api.Actor;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.ClusterChange;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.Clusters;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.content.Digest;
import org.bowline.api.identity.HostId;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.bowline.base.application.SiteManifest;
import org.bowline.site.file.SiteDefinition.Kubernetes;
import org.bowline.spi.rest.ClusterRoles;
import org.bowline.spi.rest.Role;

/**
 * One aspect of the Kubernetes cluster. A new cluster is created by the aspect {@link Aspect#VERSION} alone, with its
 * parameters and its nodes.
 *
 * @param joining the hosts that become nodes unless they are already
 */
record ClusterTarget(
        Clusters clusters, Aspect aspect, Kubernetes desired, SiteManifest.Part bundle, List<JoiningNode> joining)
        implements Target {
    static final String DRIVER = "kubernetes";

    /** In the order in which they change, so that new nodes start with the new version and parameters. */
    enum Aspect {
        VERSION,
        PARAMETERS,
        NODES
    }

    @Override
    public String id() {
        return "kubernetes/" + aspect.name().toLowerCase(Locale.ROOT);
    }

    @Override
    public String name() {
        return "Kubernetes";
    }

    private Optional<ClusterView.Details> cluster() {
        return clusters.view().cluster();
    }

    @Override
    public Comparison compare() {
        Optional<ClusterView.Details> cluster = cluster();
        if (aspect == Aspect.VERSION) {
            return compareVersion(cluster);
        }
        if (cluster.isEmpty()) {
            return Comparison.of(Map.of(), Map.of(), false);
        }
        return aspect == Aspect.PARAMETERS
                ? compareParameters(cluster.get())
                : Comparison.of(Map.of(), Map.of(), !newNodes().isEmpty());
    }

    private Comparison compareVersion(Optional<ClusterView.Details> cluster) {
        Map<String, String> wanted = Map.of(Comparison.VERSION, describe(bundle.digest()));
        if (cluster.isEmpty()) {
            return Comparison.of(Map.of(), wanted, true);
        }
        ClusterView.Details running = cluster.get();
        String version = running.content().map(this::describe).orElse(running.provider());
        List<String> remarks = new ArrayList<>();
        if (!running.name().equals(desired.name())) {
            remarks.add("The cluster keeps its name " + running.name() + ", because it cannot be renamed");
        }
        running.degraded().ifPresent(cause -> remarks.add("The cluster is degraded: " + cause));
        boolean differs = !running.content().equals(Optional.of(bundle.digest()));
        return Comparison.of(Map.of(Comparison.VERSION, version), wanted, differs)
                .withRemarks(remarks);
    }

    /** A title would do for people, but it is known only some time after an upload. The plan has the titles. */
    private String describe(Digest content) {
        return "the bundle " + content.hex().substring(0, 12);
    }

    private Comparison compareParameters(ClusterView.Details cluster) {
        Map<String, String> current = new TreeMap<>(cluster.parameters());
        current.keySet().retainAll(desired.parameters().keySet());
        Map<String, String> defaults = new TreeMap<>();
        cluster.parameterDefinitions().forEach(parameter -> defaults.put(parameter.name(), parameter.defaultValue()));
        return Comparison.of(current, desired.parameters(), !current.equals(desired.parameters()))
                .withDefaults(defaults);
    }

    private Map<HostId, NodeRole> newNodes() {
        Map<HostId, NodeRole> roles = new HashMap<>();
        joining.forEach(node -> roles.put(node.host(), node.role()));
        cluster().ifPresent(cluster -> cluster.nodes().forEach(node -> roles.remove(node.host())));
        return roles;
    }

    private ClusterChange change() {
        return switch (aspect) {
            case VERSION ->
                cluster().isPresent()
                        ? new ClusterChange.Upgrade(bundle.digest(), false)
                        : new ClusterChange.Create(
                                desired.name(), DRIVER, Optional.of(bundle.digest()), newNodes(), desired.parameters());
            case PARAMETERS -> new ClusterChange.Configure(desired.parameters());
            case NODES -> new ClusterChange.Add(newNodes());
        };
    }

    @Override
    public void require(Role role) throws RefusedException {
        ClusterRoles.require(role, change(), clusters.view());
    }

    @Override
    public Plan plan(Actor actor) throws IOException {
        Plan own = clusters.plan(change(), actor);
        String title = switch (aspect) { // the cluster module has one title for all three
            case VERSION -> cluster().isPresent() ? "Upgrade Kubernetes" : own.title();
            case PARAMETERS -> "Change the parameters of the cluster";
            case NODES -> "Add nodes to the cluster";
        };
        return Plan.titled(title).include(own).build();
    }

    @Override
    public void start(Approval approval, Actor actor) throws IOException {
        clusters.change(change(), approval, actor, view -> {});
    }

    /** A failed node keeps a change from settling, so it is a problem rather than something to wait for. */
    @Override
    public boolean isBusy() {
        return !clusters.view().settled() && problem().isEmpty();
    }

    @Override
    public Optional<String> problem() {
        Optional<ClusterView.Details> cluster = cluster();
        Optional<String> failedNode = cluster.stream()
                .flatMap(details -> details.nodes().stream())
                .filter(node -> node.state() == ClusterView.NodeState.FAILED)
                .findFirst()
                .map(node -> "The node " + node.name() + " has failed: " + node.reason());
        return failedNode.or(() -> cluster.filter(details -> details.state() == ClusterView.State.UPGRADE_STOPPED)
                .map(details -> "The upgrade to " + details.provider() + " has stopped"));
    }

    /** The other aspects share its problem, and must not prevent the upgrade that repairs it. */
    @Override
    public boolean isPrerequisite() {
        return aspect == Aspect.VERSION;
    }
}
