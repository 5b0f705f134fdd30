package org.bowline.applications;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.bowline.api.Actor;
import org.bowline.api.MemoryBudget;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.Audit;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.cluster.LogPage;
import org.bowline.api.content.Digest;
import org.bowline.api.group.Group;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.bowline.applications.chart.ChartFiles;
import org.bowline.applications.chart.ChartPackage;
import org.bowline.applications.chart.Packages;
import org.bowline.applications.helm.Releases;
import org.bowline.applications.helm.Revision;
import org.bowline.applications.model.Action;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.applications.model.ConfigureRequest;
import org.bowline.applications.model.DeployRequest;
import org.bowline.applications.model.HistoryEntry;
import org.bowline.applications.model.PackageRow;
import org.bowline.applications.model.ReleaseName;
import org.bowline.applications.model.StartedChange;
import org.bowline.applications.model.ValuesForm;
import org.bowline.applications.model.VersionChoices;
import org.bowline.applications.plan.Planned;
import org.bowline.applications.plan.Planner;
import org.bowline.applications.plan.UpgradeAdvice;
import org.bowline.applications.privilege.Privilege;
import org.bowline.applications.privilege.PrivilegeScan;
import org.bowline.applications.state.Application;
import org.bowline.applications.state.ApplicationOperations;
import org.bowline.applications.state.ApplicationSlice;
import org.bowline.applications.state.OperationData;
import org.bowline.applications.state.ReleaseState;
import org.bowline.applications.state.Request;
import org.bowline.applications.state.Task;
import org.bowline.applications.values.SchemaSecrets;
import org.bowline.applications.values.Values;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Starts operations on applications, for REST and the shell. The caller checks the user's role.
 *
 * <p>Thread-safe. Calls block on Helm, the API server and the group's commit. They throw a {@link RefusedException}
 * with one of {@link ApplicationRefusals}, with {@code NO_CLUSTER}, or with {@code USE_THE_LEADER} unless this host is
 * a control-plane node. An operation continues in the background, and is audited when it finishes.
 */
@Component(service = Applications.class)
public final class Applications {
    private final KubernetesAccess kubernetes;
    private final ApplicationSlice slice;
    private final ApplicationOperations operations;
    private final Group group;
    private final Packages packages;
    private final Releases releases;
    private final Planner planner;
    private final Audit audit;

    private interface Planning {
        Planned plan(ReleaseState state) throws IOException;
    }

    @Activate
    public Applications(
            @Reference KubernetesAccess kubernetes,
            @Reference ApplicationSlice slice,
            @Reference ApplicationOperations operations,
            @Reference Group group,
            @Reference Packages packages,
            @Reference Releases releases,
            @Reference Planner planner,
            @Reference Audit audit) {
        this.kubernetes = kubernetes;
        this.slice = slice;
        this.operations = operations;
        this.group = group;
        this.packages = packages;
        this.releases = releases;
        this.planner = planner;
        this.audit = audit;
    }

    public Proposal install(DeployRequest request, Actor actor) throws IOException {
        ChartPackage source = packages.find(request.source());
        String name = request.name().orElse(source.name().toLowerCase(Locale.ROOT));
        ReleaseName release;
        try {
            release = new ReleaseName(request.namespace().orElse(name.replace('.', '-')), name);
        } catch (IllegalArgumentException e) {
            throw new RefusedException(Refusal.REQUEST_INVALID, String.valueOf(e.getMessage()), e);
        }
        return new Proposal(
                Action.INSTALL, release, actor, state -> planner.deploy(Action.INSTALL, state, source, request, actor));
    }

    public Proposal upgrade(ReleaseName release, DeployRequest request, Actor actor) throws IOException {
        if (!request.name().orElse(release.name()).equals(release.name())
                || !request.namespace().orElse(release.namespace()).equals(release.namespace())) {
            throw new RefusedException(Refusal.REQUEST_INVALID, "An upgrade cannot change the name or the namespace");
        }
        ChartPackage source = packages.find(request.source());
        return new Proposal(
                Action.UPGRADE, release, actor, state -> planner.deploy(Action.UPGRADE, state, source, request, actor));
    }

    /** Proposes to change the values, and to keep the installed package. */
    public Proposal configure(ReleaseName release, ConfigureRequest request, Actor actor) {
        return new Proposal(Action.CONFIGURE, release, actor, state -> {
            DeployRequest same = request.withSource(installedPackage(state));
            return planner.deploy(Action.CONFIGURE, state, packages.find(same.source()), same, actor);
        });
    }

    /**
     * Proposes to restart, stop or start an application. Stopping or starting it twice has no further effect.
     *
     * @param action one that does not {@linkplain Action#changesRelease change the release}
     */
    public Proposal switchPods(Action action, ReleaseName release, Optional<Integer> timeoutSeconds, Actor actor) {
        if (action.changesRelease()) {
            throw new IllegalArgumentException(action + " needs Helm");
        }
        return new Proposal(action, release, actor, state -> planner.switchPods(action, state, timeoutSeconds, actor));
    }

    /**
     * Proposes a rollback.
     *
     * @param revision the Helm revision to restore; empty for the previous successful one
     * @param withData whether to restore the volumes as they were when that revision was replaced
     */
    public Proposal rollback(
            ReleaseName release,
            Optional<Integer> revision,
            boolean withData,
            Optional<Integer> timeoutSeconds,
            Actor actor)
            throws IOException {
        return new Proposal(
                Action.ROLLBACK,
                release,
                actor,
                state -> planner.rollback(state, revision, withData, timeoutSeconds, actor));
    }

    /** Proposes an uninstallation that erases the data of the named claims, and keeps all other volumes. */
    public Proposal uninstall(ReleaseName release, List<String> deleteVolumes, Actor actor) throws IOException {
        return new Proposal(Action.UNINSTALL, release, actor, state -> planner.uninstall(state, deleteVolumes, actor));
    }

    /** A requested change, which can be planned any number of times and then started. */
    public final class Proposal {
        private final Action action;
        private final ReleaseName release;
        private final Actor actor;
        private final Planning planning;

        private Proposal(Action action, ReleaseName release, Actor actor, Planning planning) {
            this.action = action;
            this.release = release;
            this.actor = actor;
            this.planning = planning;
        }

        /** Returns what the change would do now. */
        public Plan plan() throws IOException {
            return decide().plan();
        }

        /** Plans again, and starts the operation. Refuses with {@code PLAN_CHANGED} unless that plan was approved. */
        public StartedChange start(Approval approval) throws IOException {
            try {
                RefusedException.throwIf(group.view().cannotChange(Instant.now()));
                Planned planned = decide();
                approval.check(planned.plan());
                Request request = planned.request();
                planned.data().write(kubernetes.api(), request.id());
                Application next = planned.withClaims();
                operations.submit(Task.of(release, request), slice.replacement(planned.before(), next, actor));
                return new StartedChange(request.id(), release.name(), release.namespace());
            } catch (IOException e) {
                audit.record(AuditEvent.failed(actor, "application." + action.label(), release.name(), e));
                throw e;
            }
        }

        private Planned decide() throws IOException {
            ReleaseState state = state(release);
            Optional<Task> running = operations.task(release);
            if (running.isPresent()) {
                String user = running.get().request().actor().name();
                throw new RefusedException(
                        ApplicationRefusals.BUSY,
                        user + " started \"" + running.get().title() + "\"");
            }
            return planning.plan(state);
        }
    }

    /** @param release the application whose values the form starts from; empty for a new one */
    public ValuesForm form(String source, Optional<ReleaseName> release, MemoryBudget budget) throws IOException {
        ChartFiles files = packages.files(packages.find(source), budget);
        SchemaSecrets schema = SchemaSecrets.of(files.schema(), budget);
        Values defaults = new Values(Values.parse(files.values(), budget), schema.all());
        Values values = (release.isPresent() ? planner.currentValues(state(release.get())) : Values.NONE)
                .declaring(schema.all());
        Set<String> secrets = new TreeSet<>(schema.all());
        secrets.addAll(defaults.secretPointers());
        secrets.addAll(values.secretPointers());
        return new ValuesForm(
                files.schema(),
                defaults.unmasked().toString(),
                files.values(),
                values.masked().toString(),
                values.maskedYaml(),
                List.copyOf(secrets),
                List.copyOf(schema.generated()));
    }

    /** Reads the current revision, which the status lacks until it has been loaded in the background. */
    public Revision installed(ReleaseName release) throws IOException {
        return installed(state(release));
    }

    Revision installed(ReleaseState state) throws IOException {
        if (state.current().isEmpty()) {
            throw new RefusedException(
                    ApplicationRefusals.NOT_INSTALLED,
                    state.application().release().name() + " is not installed");
        }
        return state.currentRevision(releases);
    }

    /** Returns whether the installed revision, if there is one, has a privilege that needs consent. */
    boolean isPrivileged(ReleaseState state) throws IOException {
        Optional<Releases.Stored> current = state.current();
        return current.isPresent()
                && PrivilegeScan.of(current.get(), releases, kubernetes.api()).stream()
                        .anyMatch(privilege -> privilege.type() != Privilege.Type.UNCHECKED);
    }

    /** Returns the packages that an installed application can change to. */
    public VersionChoices versions(ReleaseName release) throws IOException {
        return versions(state(release));
    }

    VersionChoices versions(ReleaseState state) throws IOException {
        Revision current = installed(state);
        List<PackageRow> rows = new ArrayList<>();
        for (ChartPackage one : packages.all()) {
            if (one.name().equals(current.chart())) {
                rows.add(packages.row(one));
            }
        }
        return new UpgradeAdvice(state.application(), current, rows).choices();
    }

    /** Returns the id of the package that an application runs, or refuses with {@code application-package-missing}. */
    public Digest installedPackage(ReleaseName release) throws IOException {
        return installedPackage(state(release));
    }

    private Digest installedPackage(ReleaseState state) throws IOException {
        Revision current = installed(state);
        return versions(state)
                .installed()
                .orElseThrow(() -> new RefusedException(
                        ApplicationRefusals.PACKAGE_MISSING,
                        "No package can be identified as " + current.chart() + " " + current.version()));
    }

    /** Returns the finished operations, newest first. */
    public List<HistoryEntry> history(ReleaseName release) throws IOException {
        Task running = operations.task(release).orElse(null);
        return new ReleaseState(slice.get(release), releases.cached(release)).history(releases, running);
    }

    /**
     * Returns the saved output of the pods that made an operation fail.
     *
     * @param operation its id; empty for the most recent failure
     * @throws RefusedException {@code application-failure-log-unknown} unless it is one of the application's last five
     *     failures
     */
    public LogPage failureLog(ReleaseName release, Optional<String> operation) throws IOException {
        String id = slice.get(release).failuresWithLog().stream()
                .filter(failed -> operation.isEmpty() || operation.get().equals(failed))
                .findFirst()
                .orElseThrow(() -> new RefusedException(
                        ApplicationRefusals.NO_FAILURE_LOG, release.name() + " has no such failed operation"));
        return OperationData.read(kubernetes.api(), id)
                .map(data -> new LogPage(data.log(), "end"))
                .orElse(LogPage.EMPTY);
    }

    ReleaseState state(ReleaseName release) throws IOException {
        return ReleaseState.read(release, slice, releases);
    }
}
