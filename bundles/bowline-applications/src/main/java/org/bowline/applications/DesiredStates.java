package org.bowline.applications;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.bowline.api.Actor;
import org.bowline.api.MemoryBudget;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Digest;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.bowline.api.settings.Settings;
import org.bowline.applications.api.Deployments;
import org.bowline.applications.chart.ChartPackage;
import org.bowline.applications.chart.Packages;
import org.bowline.applications.helm.Revision;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.applications.model.ApplicationStatus;
import org.bowline.applications.model.ConfigureRequest;
import org.bowline.applications.model.DeployRequest;
import org.bowline.applications.model.ReleaseName;
import org.bowline.applications.origin.Origins;
import org.bowline.applications.state.ApplicationData;
import org.bowline.applications.state.ApplicationOperations;
import org.bowline.applications.state.ReleaseState;
import org.bowline.applications.status.StatusMonitor;
import org.bowline.applications.values.SchemaSecrets;
import org.bowline.applications.values.Values;
import org.bowline.base.trust.TrustRule;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.volumes.api.Volumes;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Translates a desired state into one of the changes that {@link Applications} offers. */
@Component
public final class DesiredStates implements Deployments {
    private final Applications applications;
    private final KubernetesAccess kubernetes;
    private final Packages packages;
    private final ApplicationOperations operations;
    private final StatusMonitor monitor;
    private final Origins origins;
    private final ApplicationData data;

    /**
     * An application as it is now.
     *
     * @param state empty if the site has no cluster
     * @param values those that the next revision starts from
     * @param generated JSON pointers to the values that the chart has Bowline generate
     */
    private record Current(
            ChartPackage source, Optional<ReleaseState> state, Values values, Collection<String> generated) {
        boolean isInstalled() {
            return state.flatMap(ReleaseState::current).isPresent();
        }
    }

    @Activate
    public DesiredStates(
            @Reference Applications applications,
            @Reference KubernetesAccess kubernetes,
            @Reference Packages packages,
            @Reference ApplicationOperations operations,
            @Reference StatusMonitor monitor,
            @Reference Origins origins,
            @Reference ApplicationData data) {
        this.applications = applications;
        this.kubernetes = kubernetes;
        this.packages = packages;
        this.operations = operations;
        this.monitor = monitor;
        this.origins = origins;
        this.data = data;
    }

    @Override
    public List<Installed> installed() throws IOException {
        return monitor.current().stream()
                .filter(one -> one.health() != ApplicationStatus.Health.NOT_INSTALLED)
                .map(one -> new Installed(
                        one.name(),
                        one.namespace(),
                        one.chart(),
                        one.version(),
                        one.health().name().toLowerCase(Locale.ROOT)))
                .toList();
    }

    @Override
    public boolean isBusy(String name, String namespace) {
        return operations.running(name + "@" + namespace).isPresent();
    }

    @Override
    public List<String> missingSecrets(Desired desired) throws IOException {
        try (MemoryBudget budget = MemoryBudget.open("The chart with its values")) {
            return read(desired, budget).values().missingSecrets(Values.parse(desired.values(), budget));
        }
    }

    @Override
    public Comparison compare(Desired desired) throws IOException {
        try (MemoryBudget budget = MemoryBudget.open("The chart with its values")) {
            Current current = read(desired, budget);
            Values next = next(desired, current, budget);
            Values complete = next.generating(unset(desired, next));
            State wanted = new State(current.source().title(), complete.maskedLeaves());
            String failure = current.state()
                    .map(state -> state.application().lastFailure())
                    .orElse("");
            if (!current.isInstalled()) {
                return new Comparison(Optional.empty(), wanted, true, hasData(desired.namespace()), failure);
            }
            ReleaseState state = current.state().orElseThrow();
            Revision revision = applications.installed(state);
            Values running = revision.values().declaring(complete.secretPointers());
            boolean differs = !runsPackage(current)
                    || state.isUnreverted()
                    || !running.changesTo(complete).isEmpty();
            State installed = new State(revision.chart() + " " + revision.version(), running.maskedLeaves());
            return new Comparison(Optional.of(installed), wanted, differs, false, failure);
        }
    }

    private boolean hasData(String namespace) throws RefusedException {
        Volumes volumes = data.requireVolumes();
        return Stream.concat(
                        volumes.current().stream().map(Volumes.Volume::claim),
                        volumes.snapshots().stream().map(Volumes.SavedData::claim))
                .anyMatch(claim -> claim.startsWith(namespace + "/"));
    }

    @Override
    public Plan planTrust(Desired desired) throws IOException {
        ChartPackage source = packageOf(desired);
        TrustRule rule = packages.trustRule();
        return rule.assess(new TrustRule.Code(
                source.title(),
                source.verify(rule),
                Optional.of(source.item().addedBy()),
                List.of(),
                List.of(),
                false));
    }

    @Override
    public Plan plan(Desired desired, Actor actor) throws IOException {
        return propose(desired, actor).plan();
    }

    @Override
    public void start(Desired desired, Approval approval, Actor actor) throws IOException {
        propose(desired, actor).start(approval);
    }

    private Applications.Proposal propose(Desired desired, Actor actor) throws IOException {
        try (MemoryBudget budget = MemoryBudget.open("The chart with its values")) {
            Current current = read(desired, budget);
            Optional<String> values =
                    Optional.of(input(desired, current, budget).toString());
            Optional<List<String>> generate = Optional.of(unset(desired, next(desired, current, budget)));
            ReleaseName release = release(desired.name(), desired.namespace());
            if (current.isInstalled() && runsPackage(current)) {
                return applications.configure(
                        release, new ConfigureRequest(values, true, generate, desired.timeoutSeconds()), actor);
            }
            DeployRequest request = new DeployRequest(
                    current.source().id().value(),
                    Optional.of(release.name()),
                    Optional.of(release.namespace()),
                    values,
                    true,
                    generate,
                    desired.timeoutSeconds());
            return current.isInstalled()
                    ? applications.upgrade(release, request, actor)
                    : applications.install(request, actor);
        }
    }

    @Override
    public Export export(String name, String namespace) throws IOException {
        ReleaseState state = applications.state(release(name, namespace));
        Revision revision = applications.installed(state);
        boolean privileged = applications.isPrivileged(state);
        Optional<Digest> id = applications.versions(state).installed();
        if (id.isEmpty()) {
            String file = revision.chart() + "-" + revision.version() + ".tar";
            return new Export(file, true, revision.values().masked().toString(), privileged);
        }
        ChartPackage source = packages.find(id.get().value());
        try (MemoryBudget budget = MemoryBudget.open("The chart")) {
            SchemaSecrets schema =
                    SchemaSecrets.of(packages.files(source, budget).schema(), budget);
            ObjectNode values = revision.values().declaring(schema.all()).maskedWithout(schema.generated());
            return new Export(source.item().name(), source.envelope().isPresent(), values.toString(), privileged);
        }
    }

    private Current read(Desired desired, MemoryBudget budget) throws IOException {
        ChartPackage source = packageOf(desired);
        SchemaSecrets schema = SchemaSecrets.of(packages.files(source, budget).schema(), budget);
        if (kubernetes.clusterId().isEmpty()) {
            return new Current(source, Optional.empty(), Values.NONE.declaring(schema.all()), schema.generated());
        }
        ReleaseState state = applications.state(release(desired.name(), desired.namespace()));
        return new Current(
                source, Optional.of(state), origins.values(state).declaring(schema.all()), schema.generated());
    }

    /**
     * The consent to a bare chart names no image digests. A desired state can be reached long after its confirmation,
     * and by then its tags could refer to other images.
     */
    private ChartPackage packageOf(Desired desired) throws RefusedException {
        ChartPackage source = packages.inItem(desired.item());
        if (source.manifest().isEmpty()) {
            throw new RefusedException(
                    ApplicationRefusals.NOT_A_PACKAGE, source.title() + " is a chart without a list of its images");
        }
        return source;
    }

    private boolean runsPackage(Current current) throws IOException {
        Optional<Digest> installed =
                applications.versions(current.state().orElseThrow()).installed();
        return installed.equals(Optional.of(current.source().id()));
    }

    private static Values next(Desired desired, Current current, MemoryBudget budget) throws RefusedException {
        return current.values().with(input(desired, current, budget), true);
    }

    /** An empty value would have a generated password replaced, and lock the application out of its database. */
    private static ObjectNode input(Desired desired, Current current, MemoryBudget budget) throws RefusedException {
        ObjectNode input = Values.parse(desired.values(), budget);
        List<String> generated = new ArrayList<>(desired.generate());
        generated.addAll(current.generated());
        for (String pointer : generated) {
            if (input.at(pointer).asString("").isEmpty() && current.values().has(pointer)) {
                Values.put(input, pointer, StringNode.valueOf(Settings.MASK));
            }
        }
        return input;
    }

    private static List<String> unset(Desired desired, Values values) {
        return desired.generate().stream()
                .filter(pointer -> !values.has(pointer))
                .toList();
    }

    private static ReleaseName release(String name, String namespace) throws RefusedException {
        try {
            return new ReleaseName(namespace, name);
        } catch (IllegalArgumentException e) {
            throw new RefusedException(Refusal.REQUEST_INVALID, String.valueOf(e.getMessage()), e);
        }
    }
}
