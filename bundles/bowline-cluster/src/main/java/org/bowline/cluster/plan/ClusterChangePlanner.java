package org.bowline.cluster.plan;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.Assignment;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.Cluster.Node;
import org.bowline.api.cluster.Cluster.Phase;
import org.bowline.api.cluster.Cluster.Stage;
import org.bowline.api.cluster.ClusterChange;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.cluster.PendingRoleRemoval;
import org.bowline.api.cluster.Placement;
import org.bowline.api.cluster.RoleDriver;
import org.bowline.api.cluster.StolenHost;
import org.bowline.api.cluster.UpgradeProgress;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Precondition;
import org.bowline.api.identity.HostId;
import org.bowline.api.plan.Plan;
import org.bowline.cluster.host.ClusterWriter;
import org.bowline.cluster.query.NodeQueries;
import org.bowline.cluster.state.ClusterIds;
import org.bowline.cluster.state.ClusterSlices.Snapshot;
import org.bowline.cluster.state.RollingUpgrade;

/**
 * Plans a cluster change without applying it: its effects, its risks and any unmet requirements. If the change refers
 * to a provider, the planner reads it and runs preflight checks on the affected hosts.
 */
public final class ClusterChangePlanner {

    private static final Pattern NAME = Pattern.compile("[a-z]([a-z0-9-]{0,61}[a-z0-9])?");

    private final Snapshot snapshot;
    private final GroupView view;
    private final ClusterChangeChecks checks;
    private final PlanTexts texts;
    private final NodeQueries queries;
    private final Catalog catalog;
    private final Function<Digest, Optional<Precondition>> inCatalog;
    private final List<Plan.Missing> missing = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final List<Precondition> preconditions = new ArrayList<>();
    private String planTitle = "";
    private Plan data = StoragePlans.NONE;
    private Optional<StolenHost> stolen = Optional.empty();
    private boolean rollsBack;
    private boolean workersFirst;

    /**
     * Creates a planner for a single change.
     *
     * @param inCatalog returns a precondition that requires a content item to still be in the catalog, or empty if the
     *     item is not in the catalog
     */
    public ClusterChangePlanner(
            Snapshot snapshot,
            ClusterChangeChecks checks,
            NodeQueries queries,
            Catalog catalog,
            Function<Digest, Optional<Precondition>> inCatalog) {
        this.snapshot = snapshot;
        this.view = snapshot.view();
        this.checks = checks;
        this.texts = new PlanTexts(snapshot, checks, queries.drivers());
        this.inCatalog = inCatalog;
        this.queries = queries;
        this.catalog = catalog;
    }

    public Draft draft(ClusterChange change) throws IOException {
        planTitle = texts.title(change);
        if (change instanceof ClusterChange.Create create) {
            return create(create);
        }
        if (change instanceof ClusterChange.Delete) {
            return delete();
        }
        addMissing("", checks.toChange());
        if (change instanceof ClusterChange.Add add && add.nodes().isEmpty()) {
            addMissing("", Refusal.REQUEST_INVALID, "No host was specified");
        }
        if (snapshot.cluster().isEmpty()) {
            return refused();
        }
        Cluster cluster = snapshot.cluster().get();
        KeyPlans keys = new KeyPlans(snapshot, checks, queries.drivers());
        addMissing("", keys.conflict(cluster, change));
        if (change instanceof ClusterChange.RotateKeys) {
            data = keys.rotation(cluster);
            return draft(cluster.withRotation(cluster.rotation().request()), List.of(), PlanTexts.Texts.NONE);
        }
        if (change instanceof ClusterChange.Add add) {
            List<Node> joining = nodes(add.nodes());
            Cluster next = NodeLists.with(cluster, joining);
            return draft(next, List.of(), texts.add(next, joining, check(next, joining)));
        }
        if (change instanceof ClusterChange.Upgrade upgrade) {
            return upgrade(cluster, upgrade);
        }
        if (change instanceof ClusterChange.Configure configure) {
            return configure(cluster, configure.parameters());
        }
        if (change instanceof ClusterChange.Rollback) {
            return rollback(cluster);
        }
        if (change instanceof ClusterChange.Restart restart) {
            return restart(cluster, restart.node());
        }
        return depart(cluster, (ClusterChange.Departure) change);
    }

    private Draft create(ClusterChange.Create change) throws IOException {
        addMissing("", checks.toCreate());
        if (!NAME.matcher(change.name()).matches()) {
            addMissing("", Refusal.CLUSTER_NAME_INVALID, "The requested name is " + change.name());
        }
        HostId self = view.self();
        long leaders = change.nodes().values().stream()
                .filter(NodeRole.CONTROL_PLANE::equals)
                .count();
        if (change.nodes().get(self) != NodeRole.CONTROL_PLANE) {
            String name = view.name(self);
            addMissing(
                    name,
                    Refusal.CONTROL_PLANE_WITHOUT_LEADER,
                    name + " is creating the cluster, so it must be a control-plane node");
        } else if (leaders % 2 == 0) {
            addMissing("", Refusal.CONTROL_PLANE_EVEN, "The cluster would have " + leaders + " control-plane nodes");
        }
        ParameterValues parameters = queries.drivers()
                .find(change.driver())
                .map(driver -> ParameterValues.create(driver.parameters(), change.parameters()))
                .orElse(new ParameterValues(Map.of(), List.of())); // provider() reports the unknown driver
        parameters.problems().forEach(problem -> addMissing("", Optional.of(problem)));
        Cluster next = new Cluster(
                ClusterIds.random(),
                change.name(),
                provider(change.driver(), change.content()),
                self,
                Phase.FORMING,
                "",
                Instant.now(),
                ClusterWriter.bootstrappedBy(self, nodes(change.nodes())),
                UpgradeProgress.NONE,
                parameters.values());
        return draft(next, List.of(), texts.create(next, check(next, next.nodes())));
    }

    private Draft configure(Cluster cluster, Map<String, String> requested) throws IOException {
        RoleDriver driver = queries.drivers().get(cluster.provider().driver());
        ParameterValues parameters = ParameterValues.change(driver.parameters(), cluster.parameters(), requested);
        parameters.problems().forEach(problem -> addMissing("", Optional.of(problem)));
        if (!parameters.problems().isEmpty()) {
            return refused();
        }
        if (parameters.values().equals(cluster.parameters())) {
            addMissing("", Optional.of(new Reason(ParameterValues.INVALID, "No value would change")));
            return refused();
        }
        Cluster next = cluster.withParameters(parameters.values());
        check(next, next.nodes());
        return draft(next, List.of(), texts.configure(cluster, next));
    }

    /** Inspects the provider. The returned title is empty if the provider cannot be run. */
    private Cluster.Provider provider(String driver, Optional<Digest> content) throws IOException {
        String title = "";
        Map<String, Digest> images = Map.of();
        try {
            if (content.isPresent()) {
                preconditions.add(inCatalog
                        .apply(content.get()) // prevents a concurrent removal
                        .orElseThrow(() -> new RefusedException(
                                Refusal.CONTENT_UNKNOWN, content.get() + " is not in the catalog")));
            }
            RoleDriver found = queries.drivers().get(driver);
            title = found.inspect(content);
            images = content.isPresent() ? found.images(content.get()) : images;
            requireArchives(images.values());
        } catch (RefusedException e) {
            addMissing("", Optional.of(e.reason()));
        }
        return new Cluster.Provider(driver, content.orElse(null), title, images);
    }

    /** Makes the change fail if another leader concurrently removes an archive that contains one of these images. */
    private void requireArchives(Collection<Digest> images) {
        catalog.items().stream()
                .filter(item -> item.images().stream().anyMatch(image -> images.contains(image.digest())))
                .forEach(item -> inCatalog.apply(item.digest()).ifPresent(preconditions::add));
    }

    /** Runs preflight checks on the reachable nodes, and records their warnings and unmet requirements. */
    private HostFindings check(Cluster next, List<Node> nodes) throws IOException {
        Digest content = next.provider().content();
        if (content == null || next.provider().title().isEmpty() || !snapshot.canCommit()) {
            return new HostFindings(view, Map.of(), false);
        }
        List<Assignment.Peer> all = next.nodes().stream()
                .filter(node -> node.stage() != Stage.LEAVING)
                .map(snapshot::peer)
                .toList();
        List<Placement> planned = nodes.stream()
                .filter(node -> node.stage() != Stage.LEAVING && checks.reachable(node.host()))
                .map(node -> new Placement(
                        content,
                        next.provider().images(),
                        runningProvider(node.host()),
                        snapshot.peer(node),
                        all,
                        next.parameters(),
                        workersFirst))
                .toList();
        HostFindings found = new HostFindings(
                view, queries.check(view, next.provider().driver(), planned), planned.size() == all.size());
        for (Plan.Missing one : found.missing()) {
            if (rollsBack && one.reason().refusal() != Refusal.UPGRADE_REFUSED) { // one host cannot block a rollback
                warnings.add((one.host().isEmpty() ? "" : one.host() + ": ")
                        + one.reason().detail());
            } else {
                missing.add(one);
            }
        }
        warnings.addAll(found.warnings());
        return found;
    }

    private Optional<Digest> runningProvider(HostId host) {
        return snapshot.cluster()
                .filter(now -> now.node(host).filter(NodeLists::mayRun).isPresent())
                .map(now -> now.providerOf(host).content());
    }

    private Draft upgrade(Cluster cluster, ClusterChange.Upgrade change) throws IOException {
        String driver = cluster.provider().driver();
        Optional<CatalogItem> item = catalog.item(change.content());
        if (item.isPresent()
                && queries.drivers()
                        .find(driver)
                        .filter(found -> found.kind() != item.get().kind())
                        .isPresent()) {
            addMissing(
                    "",
                    Refusal.UPGRADE_REFUSED,
                    "%s is not supported by the %s driver, and a cluster cannot change its driver"
                            .formatted(item.get().name(), driver));
            return refused();
        }
        workersFirst = change.workersFirst();
        return upgrade(cluster, provider(driver, Optional.of(change.content())));
    }

    private Draft upgrade(Cluster cluster, Cluster.Provider target) throws IOException {
        if (target.title().isEmpty()) {
            return refused();
        }
        if (target.equals(cluster.provider())) {
            addMissing("", Refusal.UPGRADE_REFUSED, "The cluster already runs " + target.title());
            return refused();
        }
        Cluster next = RollingUpgrade.begin(cluster, target, workersFirst, checks::reachable);
        List<Node> changing = next.nodes().stream()
                .filter(node -> !cluster.providerOf(node.host()).equals(target))
                .toList();
        return draft(next, List.of(), texts.upgrade(cluster, next, check(next, changing)));
    }

    private Draft rollback(Cluster cluster) throws IOException {
        Cluster.Provider previous = cluster.upgrade().previous();
        if (previous == null) {
            addMissing("", Refusal.UPGRADE_REFUSED, "The cluster has no previous version to roll back to");
            return refused();
        }
        boolean runnable = !provider(previous.driver(), Optional.ofNullable(previous.content()))
                .title()
                .isEmpty();
        rollsBack = true;
        return runnable ? upgrade(cluster, previous) : refused();
    }

    private Draft restart(Cluster cluster, HostId host) {
        if (cluster.node(host).isEmpty()) {
            addMissing(view.name(host), checks.toRemove(host));
            return refused();
        }
        List<Node> nodes = cluster.nodes().stream()
                .map(node -> node.host().equals(host) ? node.restarted() : node)
                .toList();
        return draft(cluster.with(cluster.phase(), nodes), List.of(), texts.restart(host));
    }

    private Draft depart(Cluster cluster, ClusterChange.Departure change) throws IOException {
        DeparturePlanner planner = new DeparturePlanner(snapshot, checks, queries.drivers());
        addMissing(snapshot.name(change.node()), planner.obstacle(change));
        DeparturePlanner.Result result = planner.plan(cluster, change);
        data = result.plan();
        stolen = result.stolen();
        Optional<Node> old = cluster.node(change.node());
        if (change.successor().isEmpty() || old.isEmpty()) {
            return draft(result.next(), List.of(), texts.remove(result.next(), change));
        }
        List<Node> joining = nodes(Map.of(change.successor().get(), old.get().role()));
        Cluster next = NodeLists.with(result.next(), joining);
        return draft(
                next, List.of(), texts.add(next, joining, check(next, joining)).and(texts.remove(next, change)));
    }

    private Draft delete() throws IOException {
        addMissing("", checks.toDelete());
        if (snapshot.cluster().isEmpty()) {
            return refused();
        }
        Cluster next = snapshot.cluster().get().deletedBy(view.self());
        data = new StoragePlans(queries.drivers(), checks).deletion(next);
        List<PendingRoleRemoval> leaving = next.nodes().stream()
                .filter(NodeLists::mayRun)
                .filter(node -> !snapshot.leaving().containsKey(node.host()))
                .map(node -> new PendingRoleRemoval(node.host(), next.id(), next.name()))
                .toList();
        return draft(next, leaving, texts.delete(next));
    }

    /** Creates the nodes, and records why any of them cannot join. */
    private List<Node> nodes(Map<HostId, NodeRole> roles) {
        List<Node> nodes =
                NodeLists.create(view, snapshot.cluster().map(Cluster::nodes).orElse(List.of()), roles);
        nodes.forEach(node -> addMissing(view.name(node.host()), checks.toAdd(node.host())));
        return nodes;
    }

    private Draft draft(Cluster next, List<PendingRoleRemoval> leaving, PlanTexts.Texts description) {
        warnings.addAll(description.warnings());
        preconditions.add(snapshot.unchanged());
        for (Node node : next.nodes()) {
            if (snapshot.node(node.host()).isEmpty()) {
                String host = node.host().value();
                preconditions.add(new Precondition(Precondition.MEMBERS, host, node.link()));
                preconditions.add(new Precondition(PendingRoleRemoval.SLICE, host, Precondition.ABSENT));
            }
        }
        Plan.Builder plan = newPlan().changes(description.changes());
        description.stays().forEach(plan::stays);
        warnings.forEach(plan::warning);
        texts.basis(next).forEach(plan::basedOn);
        Plan all = plan.include(data).build();
        return new Draft(
                all, all.missing().isEmpty() ? Optional.of(next) : Optional.empty(), leaving, stolen, preconditions);
    }

    private Plan.Builder newPlan() {
        Plan.Builder plan = Plan.titled(planTitle);
        missing.forEach(one -> plan.missing(one.host(), one.reason()));
        return plan;
    }

    private Draft refused() {
        return new Draft(newPlan().build(), Optional.empty(), List.of(), Optional.empty(), List.of());
    }

    private void addMissing(String host, Refusal refusal, String detail) {
        missing.add(new Plan.Missing(host, new Reason(refusal, detail)));
    }

    private void addMissing(String host, Optional<Reason> reason) {
        reason.ifPresent(cause -> missing.add(new Plan.Missing(host, cause)));
    }
}
