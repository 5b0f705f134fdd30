package org.bowline.power;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.Audit;
import org.bowline.api.cluster.ClusterView.Details;
import org.bowline.api.cluster.NodeDrainer;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.identity.HostId;
import org.bowline.api.operation.Operation;
import org.bowline.api.operation.Operations;
import org.bowline.api.peers.Presence;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.bowline.base.operation.GroupRunStore;
import org.bowline.base.operation.OperationLog;
import org.bowline.base.operation.OperationRunner;
import org.bowline.base.operation.ReadyVoters;
import org.bowline.base.operation.Run;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.power.RebootJob.Target;
import org.bowline.spi.monitoring.PlannedRestarts;
import org.bowline.spi.rest.Exchange;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drains and reboots hosts one at a time. The operation is stored in the group's state, so it continues when the leader
 * that runs it is rebooted itself. The caller checks the user's role. Thread-safe.
 */
@Component(
        immediate = true,
        service = {RollingReboots.class, Operations.class, Routes.class, PlannedRestarts.class})
@RoutePaths("/site/reboot")
public final class RollingReboots extends OperationLog<RebootJob> implements Routes, PlannedRestarts {
    public static final RefusalType FAILED = RefusalType.of(
            "reboot-failed",
            409,
            "The reboot did not complete",
            "Check the Cluster page and the host. The hosts after it were not rebooted.");

    private static final Logger LOG = LoggerFactory.getLogger(RollingReboots.class);
    private static final Duration CLEANUP_INTERVAL = Duration.ofSeconds(30);
    private static final String SUBJECT = "hosts";
    private static final Duration QUIET_WAIT = Duration.ofSeconds(45);
    private static final RefusalType NOT_CONFIRMED = RefusalType.of(
            "reboot-not-confirmed", 400, "The reboot was not confirmed", "Read the plan, and enter its phrase.");

    /** @param hosts absent for all linked hosts */
    record RebootRequest(Optional<List<HostId>> hosts, Optional<String> confirm) {}

    private record Draft(Plan plan, RebootJob job) {}

    private final Group group;
    private final SiteHosts hosts;
    private final Audit audit;
    private final ReadyVoters voters;
    private final OperationRunner<RebootJob> runner;
    private final ReconcileLoop cleanup = new ReconcileLoop("bowline-reboot-cleanup", this::uncordonAbandonedNodes);
    private List<HostId> abandoned = List.of(); // in the last round; confined to the cleanup thread

    @Activate
    public RollingReboots(
            @Reference Group group, @Reference Presence presence, @Reference SiteHosts hosts, @Reference Audit audit) {
        this(group, new ReadyVoters(group, presence, RebootRules.KIND), hosts, audit);
    }

    private RollingReboots(Group group, ReadyVoters voters, SiteHosts hosts, Audit audit) {
        super(new RebootRules(), new GroupRunStore<>(group, "reboots", RebootJob.class, () -> scope(group)), voters);
        this.group = group;
        this.voters = voters;
        this.hosts = hosts;
        this.audit = audit;
        runner = new OperationRunner<>(this, new RebootSteps(hosts, QUIET_WAIT));
    }

    /** A takeover or the restore of a backup changes the group's id, so neither continues an earlier reboot. */
    private static Optional<String> scope(Group group) {
        return Optional.of(group.view().id());
    }

    @Activate
    void activate() {
        voters.setReady(true);
        runner.start();
        cleanup.start();
    }

    @Deactivate
    void close() {
        voters.setReady(false);
        cleanup.close();
        runner.close();
    }

    @Override
    public Set<HostId> restartingHosts() {
        return running(SUBJECT).map(run -> run.state().restartingHosts()).orElse(Set.of());
    }

    /**
     * A takeover forgets the operation, and the restore of an etcd backup can bring a cordon back. A node is uncordoned
     * only in the second round, because this host may not have seen a new operation yet.
     */
    Duration uncordonAbandonedNodes() {
        List<HostId> before = abandoned;
        boolean idle =
                voters.ready().contains(voters.self()) && running(SUBJECT).isEmpty();
        abandoned = new ArrayList<>();
        for (NodeDrainer drainer : idle ? hosts.drainers : List.<NodeDrainer>of()) {
            Collection<HostId> drained = drainer.drainedNodes();
            abandoned.addAll(drained);
            for (HostId node : drained.stream().filter(before::contains).toList()) {
                try {
                    drainer.uncordon(node);
                    LOG.info("Uncordoned {}, because its reboot is no longer running", voters.name(node));
                } catch (IOException e) {
                    LOG.debug("Cannot uncordon {}; will retry", voters.name(node), e);
                }
            }
        }
        return CLEANUP_INTERVAL;
    }

    /**
     * Asks each host whether it can be rebooted, without changing anything. Blocks until all respond or time out.
     *
     * @param selected empty for all linked hosts
     */
    public Plan plan(List<HostId> selected, Actor actor) throws IOException {
        return draft(selected, actor).plan();
    }

    /**
     * Starts the reboot, which continues in the background.
     *
     * @param confirmation the plan's phrase
     * @throws RefusedException the plan's refusal, {@code PLAN_CHANGED} or {@code reboot-not-confirmed}
     */
    public Operation reboot(List<HostId> selected, String confirmation, Approval approval, Actor actor)
            throws IOException {
        return audit.call(
                actor,
                "site.reboot",
                "",
                () -> begin(draft(selected, actor), confirmation, approval, actor),
                Operation::title);
    }

    private Operation begin(Draft draft, String confirmation, Approval approval, Actor actor) throws IOException {
        approval.check(draft.plan());
        if (!draft.plan().phrase().equals(confirmation)) {
            throw new RefusedException(
                    NOT_CONFIRMED, "The confirmation must be \"" + draft.plan().phrase() + "\"");
        }
        String id = "reboot-"
                + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt());
        Run<RebootJob> run = Run.of(id, SUBJECT, actor, group.view().self(), draft.job());
        start(run);
        return view(run);
    }

    @Override
    public void cancel(String id, Actor actor) throws IOException {
        audit.run(actor, "site.reboot-cancel", id, "No further host is rebooted", () -> super.cancel(id, actor));
    }

    private Draft draft(List<HostId> selected, Actor actor) throws IOException {
        GroupView view = group.view();
        RefusedException.throwIf(view.cannotChange(Instant.now()));
        List<Target> targets = targets(view, selected);
        Plan.Builder plan = Plan.titled(RebootRules.title(targets))
                .phrase(targets.size() == 1 ? targets.get(0).name() : targets.size() + " hosts");
        running(SUBJECT)
                .ifPresent(run -> plan.refuse(
                        new Reason(new RebootRules().busy(), view(run).title())));
        Optional<Details> cluster = hosts.cluster();
        Optional<NodeDrainer> drainer = cluster.flatMap(now -> hosts.drainer(now.driver()));
        List<HostId> nodes = new ArrayList<>();
        for (Target target : targets) {
            boolean isNode = RebootRules.node(target.host(), cluster).isPresent();
            String before = drainer.isPresent() ? "is drained, and then " : "stops its cluster workload, and then ";
            plan.change(target.name(), (isNode ? before : "") + "reboots")
                    .basedOn(target.host().value());
            check(target, actor).ifPresent(reason -> plan.missing(target.name(), reason));
            if (isNode) {
                nodes.add(target.host());
            }
        }
        if (view.voters().size() < 3 && targets.stream().map(Target::host).anyMatch(view.voters()::contains)) {
            plan.warning("The site cannot accept changes while a leader is down");
        }
        if (drainer.isPresent() && !nodes.isEmpty()) {
            plan.include(drainer.get().plan(nodes));
        }
        if (targets.size() > 1) {
            plan.stays("A host is rebooted only after the one before it and the workloads are running again");
        }
        return new Draft(
                plan.build(),
                RebootJob.of(targets, drainer.map(NodeDrainer::driver).orElse("")));
    }

    /**
     * The leaders go last, and this one after the others, so that a reboot that fails affects as little as possible.
     */
    private static List<Target> targets(GroupView view, List<HostId> selected) throws RefusedException {
        for (HostId host : selected) {
            if (view.member(host).isEmpty()) {
                throw new RefusedException(Refusal.HOST_UNKNOWN, "No linked host has the id " + host.value());
            }
        }
        return view.members().stream()
                .filter(member -> selected.isEmpty() || selected.contains(member.id()))
                .map(member -> new Target(member.id(), member.facts().name()))
                .sorted(Comparator.comparing((Target target) -> view.voters().contains(target.host()))
                        .thenComparing(target -> target.host().equals(view.self()))
                        .thenComparing(Target::name))
                .toList();
    }

    private Optional<Reason> check(Target target, Actor actor) {
        try {
            RefusedException.throwIf(hosts.obstacle(target.host()));
            hosts.send(target.host(), PowerProtocol.Step.CHECK, actor);
            return Optional.empty();
        } catch (RefusedException e) {
            return Optional.of(e.reason());
        } catch (IOException e) {
            return Optional.of(new Reason(Refusal.PEER_UNREACHABLE, "The host did not respond: " + e.getMessage()));
        }
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.of("POST", "/site/reboot", Role.ADMIN, this::post)
                .describedAs("Drains and reboots the given hosts, or all linked hosts, one at a time. The field"
                        + " 'confirm' must be the plan's phrase.")
                .withBody(RebootRequest.class)
                .withPlan()
                .returns(202, Operation.class));
    }

    private void post(Exchange exchange) throws IOException {
        RebootRequest request = exchange.body(RebootRequest.class);
        if (request.hosts().filter(List::isEmpty).isPresent()) {
            throw new RefusedException(Refusal.REQUEST_INVALID, "Name a host, or omit 'hosts' to reboot all of them");
        }
        List<HostId> selected = request.hosts().orElse(List.of());
        if (exchange.dryRun()) {
            exchange.respond(plan(selected, exchange.actor()));
            return;
        }
        Operation started = reboot(selected, request.confirm().orElse(""), exchange.approval(), exchange.actor());
        exchange.locateOperation(started.id());
        exchange.respond(202, started);
    }
}
