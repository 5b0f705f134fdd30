package org.bowline.testkit;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.Subscription;
import org.bowline.api.cluster.ClusterChange;
import org.bowline.api.cluster.ClusterParameter;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.ClusterView.Details;
import org.bowline.api.cluster.ClusterView.NodeState;
import org.bowline.api.cluster.ClusterView.State;
import org.bowline.api.cluster.Clusters;
import org.bowline.api.cluster.LogPage;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.content.Digest;
import org.bowline.api.identity.HostId;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;

/**
 * A fake cluster module. This host is alpha; beta and gamma are linked, and gamma is not fully synced. A change appears
 * in the view immediately, and progresses only when the test advances it. Thread-safe.
 */
public final class FakeClusters implements Clusters {
    /** This host. */
    public static final HostId ALPHA = new HostId("a".repeat(HostId.LENGTH));

    public static final HostId BETA = new HostId("b".repeat(HostId.LENGTH));
    public static final HostId GAMMA = new HostId("c".repeat(HostId.LENGTH));

    /** A provider whose programs a cluster can run. */
    public static final Digest PROVIDER = new Digest("sha256:" + "0d".repeat(32));

    /** The parameters of {@link #PROVIDER}. */
    public static final List<ClusterParameter> PARAMETERS = List.of(
            new ClusterParameter("range", "Address range", "The addresses to assign.", false, "10.1.0.0/16", false),
            new ClusterParameter("verbose", "Verbose log", "Logs every request.", true, "false", true),
            new ClusterParameter("flags", "Flags", "For experts.", false, "", true, true));

    private static final Digest BROKEN = new Digest("sha256:" + "0e".repeat(32));

    /**
     * A requested change.
     *
     * @param by the actor who requested it
     */
    public record Request(ClusterChange change, Actor by) {}

    private static final Map<HostId, String> NAMES =
            new TreeMap<>(Map.of(ALPHA, "alpha", BETA, "beta", GAMMA, "gamma"));

    public final List<Request> requests = new CopyOnWriteArrayList<>();
    public final List<Runnable> watchers = new CopyOnWriteArrayList<>();

    /** The log lines returned for every node. */
    public final List<String> log = new CopyOnWriteArrayList<>(List.of("one", "two", "three"));

    /** The usable providers that need content. */
    public volatile List<Digest> uploads = List.of(PROVIDER);

    /** The unmet prerequisites that block every change. */
    public volatile List<Plan.Missing> missing = List.of();

    /** Whether this host's role is suspended. */
    public volatile boolean suspended;

    /** Whether stopping this host's role fails. */
    public volatile boolean stuck;

    private volatile Optional<Details> cluster = Optional.empty();

    /** Sets the state of the cluster and of all nodes except alpha, which keeps running. */
    public void setState(State state, NodeState others, String reason) {
        cluster = cluster.map(was -> with(was, state, others, reason));
        watchers.forEach(Runnable::run);
    }

    /** Sets what the existing cluster lists as the manual steps after a theft. */
    public void setStepsAfterTheft(List<String> steps) {
        cluster = cluster.map(was -> copy(was, was.state(), was.nodes(), steps));
    }

    /** Removes a node, and reports the cluster as running. */
    public void completeRemoval(HostId host) {
        Details was = cluster.orElseThrow();
        List<ClusterView.Node> remaining =
                was.nodes().stream().filter(node -> !node.host().equals(host)).toList();
        cluster = Optional.of(copy(was, State.RUNNING, remaining, was.afterTheft()));
        watchers.forEach(Runnable::run);
    }

    /** Deletes the cluster, returning all its hosts to Ready. */
    public void completeDeletion() {
        cluster = Optional.empty();
        watchers.forEach(Runnable::run);
    }

    @Override
    public ClusterView view() {
        Optional<Details> now = cluster;
        List<ClusterView.Candidate> free = NAMES.keySet().stream()
                .filter(host -> now.stream().noneMatch(in -> isMember(in, host)))
                .map(FakeClusters::candidate)
                .toList();
        Reason none = new Reason(Refusal.NO_CLUSTER, "There is no cluster.");
        Reason broken = new Reason(Refusal.PROVIDER_INVALID, "provider.yaml line 4: colour");
        List<ClusterView.ProviderOption> providers = new ArrayList<>();
        providers.add(new ClusterView.ProviderOption(
                "roles-only", Optional.empty(), "Roles only", Optional.empty(), List.of()));
        uploads.forEach(content -> providers.add(new ClusterView.ProviderOption(
                "programs", Optional.of(content), "etcd 3.4", Optional.empty(), PARAMETERS)));
        providers.add(new ClusterView.ProviderOption(
                "programs", Optional.of(BROKEN), "broken", Optional.of(broken), List.of()));
        return new ClusterView(
                now,
                free,
                providers,
                now.map(in -> new Reason(Refusal.CLUSTER_EXISTS, in.name() + " already exists.")),
                now.isEmpty() ? Optional.of(none) : Optional.empty(),
                now.isEmpty() ? Optional.of(none) : Optional.empty());
    }

    private static boolean isMember(Details cluster, HostId host) {
        return cluster.nodes().stream().anyMatch(node -> node.host().equals(host));
    }

    private static ClusterView.Candidate candidate(HostId host) {
        Reason unsynced = new Reason(Refusal.HOST_NOT_SYNCED, "gamma is 40 % synced.");
        return new ClusterView.Candidate(
                host,
                nameOf(host),
                address(host),
                host.equals(ALPHA),
                host.equals(GAMMA) ? Optional.of(unsynced) : Optional.empty());
    }

    /** Returns the host's name, or a placeholder for an unknown host. */
    private static String nameOf(HostId host) {
        return NAMES.getOrDefault(host, "stranger");
    }

    private static String address(HostId host) {
        return "192.0.2." + (host.value().charAt(0) - 'a' + 1);
    }

    @Override
    public Plan plan(ClusterChange change, Actor actor) {
        Plan.Builder plan = Plan.titled("Change the cluster").stays("All hosts stay linked.");
        named(change).forEach((host, what) -> plan.change(nameOf(host), what));
        if (change instanceof ClusterChange.Remove) {
            plan.warning("Two control-plane nodes cannot tolerate a failure.");
        }
        missing.forEach(one -> plan.missing(one.host(), one.reason()));
        return plan.build();
    }

    private static Map<HostId, String> named(ClusterChange change) {
        Map<HostId, String> named = new TreeMap<>();
        switch (change) {
            case ClusterChange.Create create ->
                create.nodes().forEach((host, role) -> named.put(host, "Becomes " + role.label()));
            case ClusterChange.Add add ->
                add.nodes().forEach((host, role) -> named.put(host, "Becomes " + role.label()));
            case ClusterChange.Remove remove -> named.put(remove.node(), "Returns to Ready");
            case ClusterChange.Replace replace -> {
                named.put(replace.node(), "Returns to Ready");
                named.put(replace.by(), "Takes over the role");
            }
            default -> named.put(ALPHA, "Becomes the only leader");
        }
        return named;
    }

    @Override
    public void change(ClusterChange change, Approval approval, Actor actor, Guard guard) throws IOException {
        guard.check(view());
        approval.check(plan(change));
        requests.add(new Request(change, actor));
        if (change instanceof ClusterChange.Create create) {
            cluster = Optional.of(newCluster(create));
        }
        boolean ends = change instanceof ClusterChange.Delete;
        State state = cluster.map(Details::state).orElse(State.RUNNING);
        State next = state == State.FORMING ? state : State.SCALING;
        setState(ends ? State.DELETING : next, NodeState.WAITING, "");
    }

    private static Details newCluster(ClusterChange.Create change) {
        List<ClusterView.Node> nodes = new ArrayList<>();
        new TreeMap<>(change.nodes()).forEach((host, role) -> nodes.add(node(host, role)));
        return new Details(
                "c1",
                change.name(),
                State.FORMING,
                change.content().isPresent() ? "etcd 3.4" : "Roles only",
                change.driver(),
                change.content(),
                Optional.empty(),
                ALPHA,
                Instant.parse("2026-11-25T04:30:00Z"),
                "",
                nodes,
                change.parameters(),
                change.content().isPresent() ? PARAMETERS : List.of(),
                true,
                Optional.empty(),
                List.of(),
                List.of());
    }

    private static ClusterView.Node node(HostId host, NodeRole role) {
        boolean last = host.equals(ALPHA);
        return new ClusterView.Node(
                host,
                nameOf(host),
                address(host),
                role,
                NodeState.RUNNING,
                "",
                "",
                Map.of("client", "https://" + address(host) + ":2379"),
                Optional.empty(),
                role == NodeRole.CONTROL_PLANE,
                last
                        ? Optional.of(new Reason(Refusal.CONTROL_PLANE_LAST, "alpha is the last control-plane node."))
                        : Optional.empty());
    }

    private static Details with(Details was, State state, NodeState others, String reason) {
        List<ClusterView.Node> nodes = was.nodes().stream()
                .map(node -> node.host().equals(ALPHA) ? node : with(node, others, reason))
                .toList();
        return copy(was, state, nodes, was.afterTheft());
    }

    private static Details copy(Details was, State state, List<ClusterView.Node> nodes, List<String> afterTheft) {
        return new Details(
                was.id(),
                was.name(),
                state,
                was.provider(),
                was.driver(),
                was.content(),
                was.previous(),
                was.by(),
                was.since(),
                was.warning(),
                nodes,
                was.parameters(),
                was.parameterDefinitions(),
                was.hasCredentials(),
                was.health(),
                was.pending(),
                afterTheft);
    }

    private static ClusterView.Node with(ClusterView.Node was, NodeState state, String reason) {
        return new ClusterView.Node(
                was.host(),
                was.name(),
                was.address(),
                was.role(),
                state,
                reason,
                reason.isEmpty() ? "" : "Check the log.",
                was.facts(),
                was.outdated(),
                was.deciding(),
                was.cannotRemove());
    }

    /** The cursor is the number of lines already returned. */
    @Override
    public LogPage logs(HostId node, String component, int lines, String after) {
        List<String> all = component.isEmpty() ? List.copyOf(log) : List.of("output of " + component);
        int from = Math.max(all.size() - lines, after.isEmpty() ? 0 : Integer.parseInt(after));
        return new LogPage(all.subList(from, all.size()), Integer.toString(all.size()));
    }

    @Override
    public Map<String, String> credentials(HostId node, Actor actor) {
        return node.equals(ALPHA) ? Map.of("kubeconfig", "kind: Config\n") : Map.of();
    }

    @Override
    public void suspendRole() throws IOException {
        suspended = true;
        if (stuck) {
            throw new IOException("a volume is still mounted");
        }
    }

    @Override
    public void resumeRole() {
        suspended = false;
    }

    @Override
    public Subscription watch(Runnable changed) {
        watchers.add(changed);
        return () -> watchers.remove(changed);
    }
}
