package org.bowline.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.Subscription;
import org.bowline.api.audit.Audit;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.ClusterChange;
import org.bowline.api.cluster.ClusterStorage;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.Clusters;
import org.bowline.api.cluster.LogPage;
import org.bowline.api.cluster.RoleDriver;
import org.bowline.api.cluster.RoleState;
import org.bowline.api.content.Catalog;
import org.bowline.api.group.Attempt;
import org.bowline.api.group.Group;
import org.bowline.api.identity.Host;
import org.bowline.api.identity.HostId;
import org.bowline.api.operation.Operation;
import org.bowline.api.operation.Operations;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.pairing.Pairing;
import org.bowline.api.peers.HealthCheck;
import org.bowline.api.peers.Peers;
import org.bowline.api.peers.Presence;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.bowline.api.transport.Channel;
import org.bowline.base.event.ChangeListeners;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.cluster.host.ClusterSecrets;
import org.bowline.cluster.host.ClusterWriter;
import org.bowline.cluster.host.RoleDrivers;
import org.bowline.cluster.host.RoleReconciler;
import org.bowline.cluster.leader.ActingHostFailover;
import org.bowline.cluster.leader.ClusterReconciler;
import org.bowline.cluster.leader.RoleReports;
import org.bowline.cluster.plan.ClusterChangeChecks;
import org.bowline.cluster.plan.ClusterChangePlanner;
import org.bowline.cluster.plan.Draft;
import org.bowline.cluster.plan.ProviderTrust;
import org.bowline.cluster.query.NodeQueries;
import org.bowline.cluster.state.ClusterSlices;
import org.bowline.cluster.state.ClusterSlices.Snapshot;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/**
 * Manages the group's cluster and this host's role in it. Owns two threads: {@code bowline-cluster} reconciles this
 * host's role, and {@code bowline-cluster-lead} reconciles the cluster while this host is the acting host.
 */
@Component(
        immediate = true,
        service = {Clusters.class, Operations.class, ProtocolHandler.class, HealthCheck.class},
        configurationPid = "bowline.cluster")
@Designate(ocd = GroupClusters.Config.class)
public final class GroupClusters implements Clusters, Operations, ProtocolHandler, HealthCheck {
    @ObjectClassDefinition(name = "Bowline clusters")
    public @interface Config {
        @AttributeDefinition(
                name = "Join timeout in seconds",
                description = "How long a node may take to start before the next node is allowed to join",
                min = "5")
        long join_seconds() default 120;
    }

    @Reference(policy = ReferencePolicy.DYNAMIC, policyOption = ReferencePolicyOption.GREEDY)
    volatile List<RoleDriver> drivers = List.of();

    @Reference(policy = ReferencePolicy.DYNAMIC, policyOption = ReferencePolicyOption.GREEDY)
    volatile List<ClusterStorage> storages = List.of();

    private final Group group;
    private final Presence presence;
    private final Catalog catalog;
    private final ProviderTrust trust;
    private final AtomicBoolean historyStale = new AtomicBoolean(true); // true if the history needs updating
    private final Audit audit;
    private final Supplier<List<HostRow>> hosts;
    private final ClusterSlices slices;
    private final RoleDrivers availableDrivers = new RoleDrivers(() -> drivers, () -> storages);
    private final ClusterSecrets secrets;
    private final ClusterWriter writer;
    private final RoleReconciler hostRole;
    private final NodeQueries queries;
    private final WorkloadChoices choices;
    private final ClusterHistory history = new ClusterHistory(Clock.tickMillis(ZoneOffset.UTC));
    private final ChangeListeners listeners = new ChangeListeners();
    private final ReconcileLoop hostRounds;
    private final ReconcileLoop leaderRounds;
    private List<Subscription> watches = List.of();

    @Activate
    public GroupClusters(
            Config config,
            @Reference Host host,
            @Reference Group group,
            @Reference Peers peers,
            @Reference Presence presence,
            @Reference Catalog catalog,
            @Reference ProviderTrust trust,
            @Reference Pairing pairing,
            @Reference Audit audit)
            throws IOException {
        this(
                host.data().resolve("cluster"),
                Duration.ofSeconds(config.join_seconds()),
                group,
                peers,
                presence,
                catalog,
                trust,
                pairing::hosts,
                audit,
                System::nanoTime);
    }

    /**
     * @param folder this module's data directory
     * @param joinTimeout how long a node may take to start
     * @param hosts supplies the table of linked hosts
     * @param nanos a monotonic clock
     */
    GroupClusters(
            Path folder,
            Duration joinTimeout,
            Group group,
            Peers peers,
            Presence presence,
            Catalog catalog,
            ProviderTrust trust,
            Supplier<List<HostRow>> hosts,
            Audit audit,
            LongSupplier nanos)
            throws IOException {
        this.group = group;
        this.presence = presence;
        this.catalog = catalog;
        this.trust = trust;
        this.audit = audit;
        this.hosts = hosts;
        Files.createDirectories(folder);
        slices = new ClusterSlices(group);
        secrets = new ClusterSecrets(folder, slices, peers);
        writer = new ClusterWriter(group, slices, secrets);
        queries = new NodeQueries(peers, availableDrivers);
        choices = new WorkloadChoices(() -> drivers, catalog::items);
        hostRole = new RoleReconciler(slices, presence, audit, availableDrivers, secrets, folder, nanos);
        ActingHostFailover failover = new ActingHostFailover(writer, nanos);
        ClusterReconciler reconciler = new ClusterReconciler(
                writer, presence, availableDrivers, failover, hostRole, audit, joinTimeout, nanos);
        hostRounds = new ReconcileLoop("bowline-cluster", this::hostRound);
        leaderRounds = new ReconcileLoop("bowline-cluster-lead", reconciler::round);
    }

    @Activate
    void start() {
        watches = List.of(
                group.watch(this::changed), presence.watch(this::onPresence), catalog.watchItems(this::changed));
        hostRounds.start();
        leaderRounds.start();
    }

    @Deactivate
    void stop() {
        watches.forEach(Subscription::close);
        hostRounds.close();
        leaderRounds.close();
    }

    private Duration hostRound() {
        Optional<RoleState> before = hostRole.state();
        Duration pause = hostRole.round();
        boolean choicesChanged = choices.refresh();
        if (historyStale.getAndSet(false)
                && (history.hasCurrent() || slices.snapshot().cluster().isPresent())) {
            operations();
        }
        if (choicesChanged || !before.equals(hostRole.state())) {
            listeners.notifyListeners();
        }
        return pause;
    }

    private void changed() {
        onPresence();
        hostRounds.wake();
    }

    private void onPresence() {
        historyStale.set(true);
        if (history.hasCurrent()) {
            hostRounds.wake(); // the round records when each node finishes
        }
        leaderRounds.wake();
        listeners.notifyListeners();
    }

    @Override
    public ClusterView view() {
        Snapshot snapshot = slices.snapshot();
        if (snapshot.canCommit() && choices.request()) {
            hostRounds.wake();
        }
        return view(snapshot);
    }

    private ClusterView view(Snapshot snapshot) {
        RoleReports reports = RoleReports.of(snapshot.view(), presence);
        ClusterChangeChecks checks = new ClusterChangeChecks(snapshot, hosts.get(), reports);
        return new ClusterViews(snapshot, checks, reports, choices, availableDrivers).all();
    }

    @Override
    public Plan plan(ClusterChange change, Actor actor) throws IOException {
        Snapshot snapshot = slices.snapshot();
        return trust.review(snapshot, draft(snapshot, change), actor);
    }

    private Draft draft(Snapshot snapshot, ClusterChange change) throws IOException {
        RoleReports reports = RoleReports.of(snapshot.view(), presence);
        ClusterChangeChecks checks = new ClusterChangeChecks(snapshot, hosts.get(), reports);
        return new ClusterChangePlanner(snapshot, checks, queries, catalog, slices::inCatalog).draft(change);
    }

    /**
     * Plans and commits a change, replanning it if it conflicts with a concurrent update. Such conflicts are common
     * while nodes are joining or leaving.
     */
    @Override
    public void change(ClusterChange change, Approval approval, Actor actor, Guard guard) throws IOException {
        Audit.Action<Cluster> work = () -> Attempt.retryOnConflict(() -> {
            Snapshot snapshot = slices.snapshot();
            guard.check(view(snapshot));
            Draft draft = draft(snapshot, change);
            approval.check(trust.review(snapshot, draft, actor));
            Cluster desired = snapshot.withAddresses(draft.next().orElseThrow());
            return writer.commit(desired, draft.otherChanges(slices), draft.preconditions(), actor);
        });
        audit.call(
                actor,
                ChangeAudit.action(change),
                ChangeAudit.subject(change),
                work,
                next -> ChangeAudit.detail(slices.snapshot(), change, next));
    }

    @Override
    public LogPage logs(HostId node, String component, int lines, String after) throws IOException {
        return queries.logs(slices.snapshot(), node, component, lines, after);
    }

    @Override
    public Map<String, String> credentials(HostId node, Actor actor) throws IOException {
        return audit.call(
                actor,
                "cluster.credentials",
                node.value(),
                () -> queries.credentials(slices.snapshot(), node),
                found -> "Credentials of " + group.view().name(node) + ": " + new TreeSet<>(found.keySet()));
    }

    /** Returns the progress of the latest cluster change, followed by the outcomes of earlier clusters. */
    @Override
    public List<Operation> operations() {
        Snapshot snapshot = slices.snapshot();
        return history.update(snapshot, view(snapshot)).stream()
                .map(operation -> Cancellation.offer(snapshot, operation))
                .toList();
    }

    /** Cancels the creation of a cluster, or the removal of nodes that are being evacuated. */
    @Override
    public void cancel(String id, Actor actor) throws IOException {
        Optional<Cluster.Phase> phase = slices.snapshot().cluster().map(Cluster::phase);
        if (phase.equals(Optional.of(Cluster.Phase.FORMING))) {
            change(
                    new ClusterChange.Delete(),
                    Approval.ANY,
                    actor,
                    view -> Cancellation.requireForming(view, operations(), id));
        } else {
            audit.run(
                    actor,
                    "cluster.remove-cancel",
                    id,
                    "The nodes stay",
                    () -> Cancellation.keepNodes(writer, id, actor));
        }
    }

    @Override
    public void suspendRole() throws IOException {
        hostRole.suspend(hostRounds::wake);
    }

    @Override
    public void resumeRole() {
        hostRole.resume();
    }

    @Override
    public Subscription watch(Runnable changed) {
        return listeners.watch(changed);
    }

    @Override
    public String protocol() {
        return ClusterSecrets.PROTOCOL;
    }

    @Override
    public void handle(Channel channel) throws IOException {
        secrets.serve(channel);
    }

    @Override
    public String name() {
        return "cluster-role";
    }

    /** Returns the state of this host's role, or empty if it has no role. */
    Optional<RoleState> role() {
        return hostRole.state();
    }

    @Override
    public Optional<Reason> problem() {
        return role().filter(role -> role.state() != RoleState.State.STARTING
                        && !role.reason().isEmpty())
                .map(role -> new Reason("Cluster role: " + role.reason(), role.fix()));
    }
}
