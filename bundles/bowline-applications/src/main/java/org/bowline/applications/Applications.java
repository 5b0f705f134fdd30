package org.bowline.applications;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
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
import org.bowline.api.group.Group;
import org.bowline.applications.chart.ChartFiles;
import org.bowline.applications.chart.ChartPackage;
import org.bowline.applications.chart.Packages;
import org.bowline.applications.helm.Releases;
import org.bowline.applications.model.Action;
import org.bowline.applications.model.ApplicationPlan;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.applications.model.DeployRequest;
import org.bowline.applications.model.HistoryEntry;
import org.bowline.applications.model.ReleaseName;
import org.bowline.applications.model.ValuesForm;
import org.bowline.applications.plan.Planned;
import org.bowline.applications.plan.Planner;
import org.bowline.applications.state.Application;
import org.bowline.applications.state.ApplicationSlice;
import org.bowline.applications.state.OperationData;
import org.bowline.applications.state.ReleaseState;
import org.bowline.applications.state.Request;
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
    private final Group group;
    private final Packages packages;
    private final Releases releases;
    private final Planner planner;
    private final Audit audit;

    private interface Planning {
        Planned plan() throws IOException;
    }

    @Activate
    public Applications(
            @Reference KubernetesAccess kubernetes,
            @Reference ApplicationSlice slice,
            @Reference Group group,
            @Reference Packages packages,
            @Reference Releases releases,
            @Reference Planner planner,
            @Reference Audit audit) {
        this.kubernetes = kubernetes;
        this.slice = slice;
        this.group = group;
        this.packages = packages;
        this.releases = releases;
        this.planner = planner;
        this.audit = audit;
    }

    public ApplicationPlan install(DeployRequest request, boolean dryRun, Actor actor) throws IOException {
        ChartPackage source = packages.find(request.source());
        String name = request.name().orElse(source.name());
        ReleaseName release;
        try {
            release = new ReleaseName(request.namespace().orElse(name.replace('.', '-')), name);
        } catch (IllegalArgumentException e) {
            throw new RefusedException(Refusal.REQUEST_INVALID, String.valueOf(e.getMessage()), e);
        }
        return start(
                Action.INSTALL,
                release,
                dryRun,
                actor,
                () -> planner.deploy(Action.INSTALL, state(release), source, request, actor));
    }

    public ApplicationPlan upgrade(ReleaseName release, DeployRequest request, boolean dryRun, Actor actor)
            throws IOException {
        if (!request.name().orElse(release.name()).equals(release.name())
                || !request.namespace().orElse(release.namespace()).equals(release.namespace())) {
            throw new RefusedException(Refusal.REQUEST_INVALID, "An upgrade cannot change the name or the namespace");
        }
        ChartPackage source = packages.find(request.source());
        return start(
                Action.UPGRADE,
                release,
                dryRun,
                actor,
                () -> planner.deploy(Action.UPGRADE, state(release), source, request, actor));
    }

    /**
     * @param revision the Helm revision to restore; empty for the previous successful one
     * @param withData whether to restore the volumes as they were when that revision was replaced
     */
    public ApplicationPlan rollback(
            ReleaseName release,
            Optional<Integer> revision,
            boolean withData,
            Optional<Integer> timeoutSeconds,
            boolean dryRun,
            Actor actor)
            throws IOException {
        return start(
                Action.ROLLBACK,
                release,
                dryRun,
                actor,
                () -> planner.rollback(state(release), revision, withData, timeoutSeconds, actor));
    }

    /** @param deleteVolumes the names of the claims whose data is erased; all other volumes are kept */
    public ApplicationPlan uninstall(ReleaseName release, List<String> deleteVolumes, boolean dryRun, Actor actor)
            throws IOException {
        return start(
                Action.UNINSTALL,
                release,
                dryRun,
                actor,
                () -> planner.uninstall(state(release), deleteVolumes, actor));
    }

    private ApplicationPlan start(Action action, ReleaseName release, boolean dryRun, Actor actor, Planning planning)
            throws IOException {
        if (dryRun) {
            return planning.plan().plan();
        }
        try {
            RefusedException.throwIf(group.view().cannotChange(Instant.now()));
            Planned planned = planning.plan();
            RefusedException.throwIf(planned.plan().refused());
            Request request = planned.request();
            planned.data().write(kubernetes.client(), request.id());
            Application next = planned.before()
                    .withClaims(planned.data().claims().keySet())
                    .with(new Application.Running(request, group.view().self(), 0, ""));
            slice.replace(planned.before(), next, actor);
            return planned.plan().started(request.id());
        } catch (IOException e) {
            audit.record(AuditEvent.failed(actor, "application." + action.label(), release.name(), e));
            throw e;
        }
    }

    /** @param release the application whose values the form starts from; empty for a new one */
    public ValuesForm form(String source, Optional<ReleaseName> release, MemoryBudget budget) throws IOException {
        ChartFiles files = packages.files(packages.find(source), budget);
        SchemaSecrets schema = SchemaSecrets.of(files.schema(), budget);
        Values defaults = new Values(Values.parse(files.values(), budget), schema.all());
        Values values = (release.isPresent() ? state(release.get()).values(releases, kubernetes) : Values.NONE)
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

    /** Returns the finished operations, newest first. */
    public List<HistoryEntry> history(ReleaseName release) throws IOException {
        return state(release).history(releases);
    }

    /** Returns the saved output of the pods that made the last operation fail. */
    public LogPage failureLog(ReleaseName release) throws IOException {
        Optional<Application.Finished> last = slice.get(release).last();
        return last.isEmpty()
                ? LogPage.EMPTY
                : OperationData.read(kubernetes.client(), last.get().request().id())
                        .map(data -> new LogPage(data.log(), "end"))
                        .orElse(LogPage.EMPTY);
    }

    private ReleaseState state(ReleaseName release) throws IOException {
        return ReleaseState.read(release, slice, releases);
    }
}
