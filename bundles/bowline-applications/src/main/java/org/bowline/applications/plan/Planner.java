package org.bowline.applications.plan;

import java.io.IOException;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.Actor;
import org.bowline.api.MemoryBudget;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Digest;
import org.bowline.api.identity.HostId;
import org.bowline.api.plan.Plan;
import org.bowline.applications.chart.ChartFiles;
import org.bowline.applications.chart.ChartPackage;
import org.bowline.applications.chart.Packages;
import org.bowline.applications.helm.ChartSecret;
import org.bowline.applications.helm.Helm;
import org.bowline.applications.helm.Releases;
import org.bowline.applications.helm.Rendered;
import org.bowline.applications.helm.Revision;
import org.bowline.applications.model.Action;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.applications.model.ApplicationStatus;
import org.bowline.applications.model.DeployRequest;
import org.bowline.applications.model.ReleaseName;
import org.bowline.applications.privilege.Allowance;
import org.bowline.applications.state.Application;
import org.bowline.applications.state.OperationData;
import org.bowline.applications.state.OperationData.Preparation;
import org.bowline.applications.state.ReleaseState;
import org.bowline.applications.state.Request;
import org.bowline.applications.status.PodRollout;
import org.bowline.applications.status.StatusMonitor;
import org.bowline.applications.values.SchemaSecrets;
import org.bowline.applications.values.Values;
import org.bowline.base.application.ObjectKey;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.volumes.api.Volumes;
import org.bowline.volumes.api.Volumes.Volume;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Plans operations without changing anything. A problem that the rest of the plan helps to understand is reported in
 * {@link Plan#refused}; other problems are thrown. Thread-safe. Calls block on Helm and the API server.
 */
@Component(service = Planner.class)
public final class Planner {
    /** Like the names of all other snapshots, which begin with their time. */
    private static final DateTimeFormatter SNAPSHOT_TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss").withZone(ZoneOffset.UTC);

    private final KubernetesAccess kubernetes;
    private final Packages packages;
    private final ClusterCheck cluster;
    private final Releases releases;
    private final ImageCheck images;
    private final StatusMonitor monitor;
    private final DataCheck data;

    /** What an operation would leave installed. */
    private record Target(
            String version,
            @Nullable Digest source,
            @Nullable Digest chart,
            List<String> signers,
            int revision,
            List<String> erase,
            SnapshotUse snapshot,
            boolean stopped) {
        /** For an operation that applies no revision. */
        static Target of(String version, List<String> erase) {
            return new Target(version, null, null, List.of(), 0, erase, SnapshotUse.NONE, false);
        }
    }

    /** See {@link Request#snapshot} and {@link Request#restoreTargets}. */
    private record SnapshotUse(String name, Map<String, HostId> restoreTargets) {
        static final SnapshotUse NONE = new SnapshotUse("", Map.of());
    }

    @Activate
    public Planner(
            @Reference KubernetesAccess kubernetes,
            @Reference Packages packages,
            @Reference ClusterCheck cluster,
            @Reference Releases releases,
            @Reference ImageCheck images,
            @Reference StatusMonitor monitor,
            @Reference DataCheck data) {
        this.kubernetes = kubernetes;
        this.packages = packages;
        this.cluster = cluster;
        this.releases = releases;
        this.images = images;
        this.monitor = monitor;
        this.data = data;
    }

    /** Plans an installation, an upgrade or a change of values. */
    public Planned deploy(Action action, ReleaseState state, ChartPackage source, DeployRequest request, Actor actor)
            throws IOException {
        try (MemoryBudget budget = MemoryBudget.open("The chart")) {
            return deploy(action, state, source, request, actor, budget);
        }
    }

    private Planned deploy(
            Action action,
            ReleaseState state,
            ChartPackage source,
            DeployRequest request,
            Actor actor,
            MemoryBudget budget)
            throws IOException {
        PlanBuilder plan = begin(action, state);
        ReleaseName release = state.application().release();
        if (action == Action.UPGRADE && !plan.from().chart().equals(source.name())) {
            plan.warn("%s was installed from the chart %s, not %s"
                    .formatted(release.name(), plan.from().chart(), source.name()));
        }
        TrustCheck trust = new TrustCheck(packages.trustRule(), images, plan, state.application());
        trust.requireAllowed(source);
        plan.basedOn(source.id().value());
        ChartFiles files = packages.files(source, budget);
        Values values = values(state, SchemaSecrets.of(files.schema(), budget), request, budget);
        boolean upgrade = state.deployed() > 0;
        Rendered tagged = cluster.render(new Helm.Input(release, files.archive(), values, Map.of()), upgrade);
        Map<String, Digest> digests = images.resolve(source, tagged.images());
        Helm.Input pinned = new Helm.Input(release, files.archive(), values, digests);
        ClusterCheck.Checked checked = cluster.dryRun(plan, state, pinned, tagged);
        Rendered rendered = checked.rendered();
        List<String> signers = trust.checkDeployment(source, rendered);
        List<ChartSecret> restored = data.planSecrets(plan, state, rendered);
        Rendered expected = rendered.withPasswordsOf(restored);
        boolean stopped = isStopped(state, plan.from());
        check(plan, state, new Revision(0, source.name(), source.version(), "", "", values, expected), stopped);
        cluster.checkLeftovers(plan, state, rendered);
        data.describeValues(plan, state);
        String snapshot = action.isHelmUpgrade() ? planSnapshot(plan, state) : "";
        Allowance allowance = cluster.checkPrivileges(plan, state, checked.privileges(), rendered, values);
        Target target = new Target(
                source.version(),
                source.id(),
                source.layer(),
                signers,
                0,
                List.of(),
                new SnapshotUse(snapshot, Map.of()),
                stopped);
        return new Planned(
                plan.build(source.version(), values, rendered),
                state.application(),
                plan.installedClaims(),
                request(action, state, target, request.timeoutSeconds(), actor),
                OperationData.of(values, digests, rendered.claims())
                        .withPreparation(new Preparation(
                                restored, rendered.hookRuns(action), checked.definitions(), allowance)));
    }

    /** Returns the name of the snapshot that an upgrade takes; see {@link Request#snapshot}. */
    private String planSnapshot(PlanBuilder plan, ReleaseState state) throws IOException {
        boolean covered = data.volumes().covers(state.application().release().namespace());
        plan.describeSnapshot(covered, data.volumes().current());
        return covered ? SNAPSHOT_TIME.format(Instant.now()) + "-" + randomId().substring(0, 5) : "";
    }

    /** Returns the values that the next revision starts from. */
    public Values currentValues(ReleaseState state) throws IOException {
        return data.values(state);
    }

    private Values values(ReleaseState state, SchemaSecrets schema, DeployRequest request, MemoryBudget budget)
            throws IOException {
        Values merged = currentValues(state)
                .declaring(schema.all())
                .with(Values.parse(request.values().orElse(""), budget), request.replaceValues());
        return merged.generating(Stream.concat(
                        schema.generated().stream().filter(pointer -> !merged.has(pointer)),
                        request.generate().orElse(List.of()).stream())
                .toList());
    }

    /** Plans a rollback to the given revision, or else to the previous successful one. */
    public Planned rollback(
            ReleaseState state, Optional<Integer> revision, boolean withData, Optional<Integer> timeout, Actor actor)
            throws IOException {
        PlanBuilder plan = begin(Action.ROLLBACK, state);
        Releases.Stored stored = Preconditions.rollbackTarget(state, revision);
        Revision to = releases.read(stored);
        plan.basedOn("revision " + to.number());
        Optional<Digest> id = state.application().installerOf(to.number()).map(Request::source);
        Optional<ChartPackage> source = packages.all().stream()
                .filter(one -> id.equals(Optional.of(one.id())))
                .findFirst();
        boolean stopped = isStopped(state, plan.from());
        boolean runsHooks = !withData && !stopped;
        check(plan, state, to, stopped);
        cluster.checkDefinitions(plan, state, stored, runsHooks);
        TrustCheck trust = new TrustCheck(packages.trustRule(), images, plan, state.application());
        List<String> signers = trust.checkRollback(source, to);
        SnapshotUse snapshot = planData(plan, state.application(), to, withData);
        Allowance allowance =
                cluster.checkPrivileges(plan, state, cluster.privileges(stored), to.rendered(), to.values());
        List<ObjectKey> hooks = runsHooks ? to.rendered().hookRuns(Action.ROLLBACK) : List.of();
        Target target =
                new Target(to.version(), id.orElse(null), null, signers, to.number(), List.of(), snapshot, stopped);
        return new Planned(
                plan.build(to.version(), to.values(), to.rendered()),
                state.application(),
                plan.installedClaims(),
                request(Action.ROLLBACK, state, target, timeout, actor),
                OperationData.of(to.values(), Map.of(), to.rendered().claims())
                        .withPreparation(new Preparation(List.of(), hooks, List.of(), allowance)));
    }

    /** Returns the snapshot that a rollback restores, if any. */
    private SnapshotUse planData(PlanBuilder plan, Application application, Revision to, boolean withData)
            throws IOException {
        if (!withData) {
            if (!plan.from().rendered().claims().isEmpty()) {
                plan.warn("The data in the volumes is not reverted, unless you roll back with data");
            }
            return SnapshotUse.NONE;
        }
        String snapshot = application
                .lastSnapshotOf(to.number())
                .orElseThrow(() -> new RefusedException(
                        Refusal.NOT_FOUND,
                        "No snapshot was taken when revision " + to.number()
                                + " was replaced. Roll back without data, and use volume:restore"));
        Volumes.Restore restore = data.planRestore(plan, application, snapshot, to);
        plan.include(restore.plan());
        plan.warn("The application is down during the rollback, and the chart's rollback hooks are skipped");
        return new SnapshotUse(snapshot, restore.targets());
    }

    /** Plans an uninstallation that erases the volumes of the named claims. */
    public Planned uninstall(ReleaseState state, List<String> erase, Actor actor) throws IOException {
        boolean readable = state.isReadable(releases);
        PlanBuilder plan = readable ? begin(Action.UNINSTALL, state) : beginUnreadable(state);
        data.checkIdle(plan, state.application());
        Values values = readable ? currentValues(state) : state.lastOperationValues(kubernetes);
        Map<String, String> claims = plan.from().rendered().claims();
        List<Volume> volumes = state.application()
                .withClaims(claims.keySet())
                .volumes(data.volumes().currentAndReplaced());
        if (hasFailedToUninstall(state) && state.newest() > 0) {
            plan.warn("The last attempt to uninstall failed, so the chart's hooks are skipped");
        }
        PrivilegeCheck.warnIfLowered(kubernetes.api(), plan);
        List<String> names =
                plan.eraseVolumes(volumes, erase).stream().map(Volume::id).toList();

        return new Planned(
                plan.buildUninstall(),
                state.application(),
                plan.installedClaims(),
                request(Action.UNINSTALL, state, Target.of(plan.from().version(), names), Optional.empty(), actor),
                OperationData.of(values, Map.of(), claims));
    }

    /** Plans to restart, stop or start the installed revision. */
    public Planned switchPods(Action action, ReleaseState state, Optional<Integer> timeout, Actor actor)
            throws IOException {
        Preconditions.checkInstalled(action, state);
        Revision current = state.currentRevision(releases);
        Plan.Builder plan = SwitchPlan.of(action, state, current, rollout(current));
        if (action == Action.START) {
            data.mismatches(state, current).forEach(plan::warning);
        }
        for (String title : data.runningReplacements(state.application(), current)) {
            plan.refuse(new Reason(ApplicationRefusals.BUSY, "\"" + title + "\" is running"));
        }
        return new Planned(
                plan.build(),
                state.application(),
                current.rendered().claims().keySet(),
                request(action, state, Target.of(current.version(), List.of()), timeout, actor),
                OperationData.of(Values.NONE, Map.of(), Map.of()));
    }

    private boolean isStopped(ReleaseState state, Revision current) throws IOException {
        return state.isUnreverted() || rollout(current).hasStoppedWorkloads();
    }

    private PodRollout rollout(Revision revision) throws IOException {
        return new PodRollout(kubernetes.state(), kubernetes.nodes(), revision.rendered());
    }

    private static PlanBuilder beginUnreadable(ReleaseState state) {
        PlanBuilder plan = new PlanBuilder(Action.UNINSTALL, state, Revision.NONE);
        plan.warn(
                "Bowline cannot read the Helm release, so this plan lacks the objects that Helm deletes, and may lack volumes");
        plan.warn(
                "Every claimed volume in the cluster gets the reclaim policy Retain, so that no data is deleted with a claim");
        plan.warn("Only the values of Bowline's last operation are kept. Save any other passwords first");
        return plan;
    }

    private PlanBuilder begin(Action action, ReleaseState state) throws IOException {
        Preconditions.checkInstalled(action, state);
        return new PlanBuilder(action, state, state.currentRevision(releases));
    }

    private void check(PlanBuilder plan, ReleaseState state, Revision to, boolean stopped) throws IOException {
        ReleaseName release = state.application().release();
        Set<String> occupied = monitor.latest().stream()
                .filter(status -> status.release().equals(release))
                .flatMap(status -> status.pods().stream())
                .map(ApplicationStatus.Pod::hostName)
                .collect(Collectors.toSet());
        if (kubernetes.state().isStale()) {
            plan.refuse(Refusal.STARTING, "This node's view of the cluster is out of date");
        }
        if (stopped) {
            StoppedCheck.check(plan, rollout(plan.from()), to.rendered());
        }
        images.check(plan, to.rendered().images(), kubernetes.nodes(), occupied);
        cluster.checkRequirements(plan, to.rendered());
        data.check(plan, state, to, kubernetes.nodes());
    }

    /** A hook that fails would otherwise prevent uninstalling forever. */
    private static boolean hasFailedToUninstall(ReleaseState state) {
        return state.application()
                .last()
                .filter(last -> last.request().action() == Action.UNINSTALL
                        && !last.failure().isEmpty())
                .isPresent();
    }

    private static String randomId() {
        return HexFormat.of().toHexDigits(new SecureRandom().nextLong(), 12);
    }

    private static Request request(
            Action action, ReleaseState state, Target target, Optional<Integer> timeout, Actor actor)
            throws RefusedException {
        return new Request(
                "app-" + randomId(),
                action,
                target.version(),
                target.source(),
                target.chart(),
                target.signers(),
                state.newest(),
                state.deployed(),
                target.revision(),
                !hasFailedToUninstall(state),
                target.stopped(),
                target.erase(),
                target.snapshot().name(),
                target.snapshot().restoreTargets(),
                Preconditions.timeoutSeconds(timeout),
                actor,
                Instant.now());
    }
}
