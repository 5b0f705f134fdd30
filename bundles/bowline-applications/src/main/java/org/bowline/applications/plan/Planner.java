package org.bowline.applications.plan;

import java.io.IOException;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.Actor;
import org.bowline.api.DisplayName;
import org.bowline.api.MemoryBudget;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Digest;
import org.bowline.api.settings.Settings;
import org.bowline.applications.ApplicationSettings;
import org.bowline.applications.chart.ChartFiles;
import org.bowline.applications.chart.ChartPackage;
import org.bowline.applications.chart.Packages;
import org.bowline.applications.helm.Helm;
import org.bowline.applications.helm.HelmException;
import org.bowline.applications.helm.Releases;
import org.bowline.applications.helm.Rendered;
import org.bowline.applications.helm.Revision;
import org.bowline.applications.model.Action;
import org.bowline.applications.model.ApplicationPlan;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.applications.model.ApplicationStatus;
import org.bowline.applications.model.DeployRequest;
import org.bowline.applications.model.PackageRow.Signature;
import org.bowline.applications.model.ReleaseName;
import org.bowline.applications.state.Application;
import org.bowline.applications.state.ApplicationData;
import org.bowline.applications.state.OperationData;
import org.bowline.applications.state.ReleaseState;
import org.bowline.applications.state.Request;
import org.bowline.applications.status.StatusMonitor;
import org.bowline.applications.values.SchemaSecrets;
import org.bowline.applications.values.Values;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Volume;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Plans operations without changing anything. A problem that the rest of the plan helps to understand is reported in
 * {@link ApplicationPlan#refused}; other problems are thrown. Thread-safe. Calls block on Helm and the API server.
 */
@Component(service = Planner.class)
public final class Planner {
    private static final int DEFAULT_TIMEOUT = 300; // seconds; Helm's default
    private static final int MIN_TIMEOUT = 10;
    private static final int MAX_TIMEOUT = 7200;

    private final KubernetesAccess kubernetes;
    private final Packages packages;
    private final Helm helm;
    private final Releases releases;
    private final ImageCheck images;
    private final StatusMonitor monitor;
    private final Settings settings;
    private final ApplicationData data;

    /** What an operation would leave installed. */
    private record Target(
            String version,
            @Nullable Digest source,
            @Nullable Digest chart,
            boolean signed,
            int revision,
            List<String> erase,
            String snapshot) {}

    @Activate
    public Planner(
            @Reference KubernetesAccess kubernetes,
            @Reference Packages packages,
            @Reference Helm helm,
            @Reference Releases releases,
            @Reference ImageCheck images,
            @Reference StatusMonitor monitor,
            @Reference Settings settings,
            @Reference ApplicationData data) {
        this.kubernetes = kubernetes;
        this.packages = packages;
        this.helm = helm;
        this.releases = releases;
        this.images = images;
        this.monitor = monitor;
        this.settings = settings;
        this.data = data;
    }

    /** Plans an installation or an upgrade. */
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
        Signature signature = packages.row(source).signature();
        if (signature.status() == Signature.Status.INVALID) {
            throw new RefusedException(ApplicationRefusals.TAMPERED, signature.text());
        }
        boolean trusted = signature.status() == Signature.Status.TRUSTED;
        if (!trusted && requiresSignature()) { // before rendering, because a chart can read the whole cluster
            throw new RefusedException(
                    ApplicationRefusals.UNTRUSTED, source.item().name() + ": " + signature.text());
        }
        ChartFiles files = packages.files(source, budget);
        Values values = values(state, SchemaSecrets.of(files.schema(), budget), request, budget);
        boolean upgrade = state.deployed() > 0;
        Rendered tagged = render(new Helm.Input(release, files.archive(), values, Map.of()), upgrade);
        Map<String, Digest> digests = images.resolve(source, tagged.images());
        Rendered rendered =
                digests.isEmpty() ? tagged : render(new Helm.Input(release, files.archive(), values, digests), upgrade);
        List<String> unsigned = trusted ? images.unsigned(source, rendered.images()) : List.of();
        if (!unsigned.isEmpty()) {
            reportUnsigned(plan, "The signature does not cover " + String.join(", ", unsigned));
        }
        check(plan, state, rendered);
        String snapshot = "";
        if (action == Action.UPGRADE && data.isCovered(release)) {
            snapshot = "upgrade-" + randomId();
            state.application()
                    .volumes(kubernetes.currentVolumes())
                    .forEach(volume -> plan.addVolume(volume, "snapshotted"));
        }
        Target target = new Target(
                source.version(), source.id(), source.layer(), trusted && unsigned.isEmpty(), 0, List.of(), snapshot);
        return new Planned(
                plan.build(source.version(), signature.text(), values, rendered),
                state.application(),
                request(action, state, target, request.timeoutSeconds(), actor),
                OperationData.of(values, digests, rendered.claims()));
    }

    private Values values(ReleaseState state, SchemaSecrets schema, DeployRequest request, MemoryBudget budget)
            throws IOException {
        Values merged = state.values(releases, kubernetes)
                .declaring(schema.all())
                .with(Values.parse(request.values().orElse(""), budget), request.replaceValues());
        return merged.generating(Stream.concat(
                        schema.generated().stream().filter(pointer -> !merged.has(pointer)),
                        request.generate().orElse(List.of()).stream())
                .toList());
    }

    private Rendered render(Helm.Input input, boolean upgrade) throws IOException {
        try {
            return helm.render(input, upgrade);
        } catch (HelmException e) {
            boolean schema = e.getMessage().contains("values don't meet the specifications");
            throw new RefusedException(
                    schema ? ApplicationRefusals.VALUES_INVALID : ApplicationRefusals.CHART_INVALID, e.getMessage(), e);
        }
    }

    /** @param revision the revision to restore; empty for the previous successful one */
    public Planned rollback(
            ReleaseState state, Optional<Integer> revision, boolean withData, Optional<Integer> timeout, Actor actor)
            throws IOException {
        PlanBuilder plan = begin(Action.ROLLBACK, state);
        Revision to = releases.read(state.restorable().stream()
                .filter(one -> revision.orElse(one.number()) == one.number())
                .findFirst()
                .orElseThrow(() -> new RefusedException(
                        ApplicationRefusals.NO_REVISION,
                        state.application().release().name() + " has no earlier successful revision"
                                + revision.map(number -> " " + number).orElse(""))));
        Optional<Request> original = state.application().creatorOf(to.number()).map(Application.Finished::request);
        Optional<Digest> id = original.map(Request::source);
        Optional<ChartPackage> source = packages.all().stream()
                .filter(one -> id.equals(Optional.of(one.id())))
                .findFirst();
        Optional<Signature> signature =
                source.isPresent() ? Optional.of(packages.row(source.get()).signature()) : Optional.empty();
        boolean signed = original.filter(Request::signed).isPresent()
                && signature
                        .filter(one -> one.status() == Signature.Status.TRUSTED)
                        .isPresent();
        check(plan, state, to.rendered());
        if (!signed && requiresSignature()) {
            plan.refuse(ApplicationRefusals.UNTRUSTED, "No trusted signature covers revision " + to.number());
        }
        String snapshot = planData(plan, state.application(), to.number(), withData);
        return new Planned(
                plan.build(
                        to.version(),
                        signature.map(Signature::text).orElse("No known signature"),
                        to.values(),
                        to.rendered()),
                state.application(),
                request(
                        Action.ROLLBACK,
                        state,
                        new Target(to.version(), id.orElse(null), null, signed, to.number(), List.of(), snapshot),
                        timeout,
                        actor),
                OperationData.of(to.values(), Map.of(), to.rendered().claims()));
    }

    /** Returns the snapshot that a rollback restores, or an empty string. */
    private String planData(PlanBuilder plan, Application application, int revision, boolean withData)
            throws IOException {
        if (!withData) {
            if (!plan.from().rendered().claims().isEmpty()) {
                plan.warn("The data in the volumes is not reverted, unless you roll back with data");
            }
            return "";
        }
        String snapshot = application
                .lastSnapshotOf(revision)
                .orElseThrow(() -> new RefusedException(
                        Refusal.NOT_FOUND,
                        "No snapshot was taken when revision " + revision
                                + " was replaced. Roll back without data, and use volume:restore"));
        data.describeRestore(application, snapshot).forEach(plan::warn);
        plan.warn("The application is down during the rollback, and the chart's rollback hooks are skipped");
        return snapshot;
    }

    /** @param erase the names of the claims whose volumes are erased */
    public Planned uninstall(ReleaseState state, List<String> erase, Actor actor) throws IOException {
        PlanBuilder plan = begin(Action.UNINSTALL, state);
        Map<String, String> claims = plan.from().rendered().claims();
        List<Volume> volumes = state.application().withClaims(claims.keySet()).volumes(kubernetes.volumes());
        if (hasFailedToUninstall(state) && state.newest() > 0) {
            plan.warn("The last attempt to uninstall failed, so the chart's hooks are skipped");
        }
        for (String claim : erase) {
            if (volumes.stream().map(Volume::claimName).noneMatch(claim::equals)) {
                plan.refuse(
                        ApplicationRefusals.VOLUME_UNKNOWN,
                        "The application has no volume named " + DisplayName.sanitise(claim, 100));
            }
        }
        volumes.forEach(volume -> plan.addVolume(volume, erase.contains(volume.claimName()) ? "erased" : "kept"));
        if (!erase.isEmpty()) {
            plan.warn("Any snapshots of the erased volumes are kept until you delete them");
        }
        List<String> names = volumes.stream()
                .filter(volume -> erase.contains(volume.claimName()))
                .map(Volume::name)
                .toList();
        return new Planned(
                plan.build("", "", Values.NONE, Rendered.NONE),
                state.application(),
                request(
                        Action.UNINSTALL,
                        state,
                        new Target(plan.from().version(), null, null, false, 0, names, ""),
                        Optional.empty(),
                        actor),
                OperationData.of(state.values(releases, kubernetes), Map.of(), claims));
    }

    private PlanBuilder begin(Action action, ReleaseState state) throws IOException {
        ReleaseName release = state.application().release();
        Application.Running running = state.application().running();
        if (running != null) {
            throw new RefusedException(
                    ApplicationRefusals.BUSY,
                    "%s started \"%s\""
                            .formatted(
                                    running.request().actor().name(),
                                    running.request().title(release)));
        }
        Optional<Releases.Stored> current = state.current();
        if (action == Action.INSTALL && current.isPresent()) {
            throw new RefusedException(
                    ApplicationRefusals.EXISTS,
                    "The namespace " + release.namespace() + " already has a release named " + release.name());
        }
        if (action != Action.INSTALL && action != Action.UNINSTALL && current.isEmpty()) {
            throw new RefusedException(ApplicationRefusals.NOT_INSTALLED, release.name() + " is not installed");
        }
        PlanBuilder plan =
                new PlanBuilder(action, release, current.isPresent() ? releases.read(current.get()) : Revision.NONE);
        if (state.revisions().stream().anyMatch(Releases.Stored::isPending)) {
            plan.warn(
                    "Another Helm client is changing this release, or was interrupted. Its change will be marked as failed");
        }
        return plan;
    }

    private void check(PlanBuilder plan, ReleaseState state, Rendered rendered) throws IOException {
        ReleaseName release = state.application().release();
        Set<String> occupied = monitor.latest().stream()
                .filter(status -> status.release().equals(release))
                .flatMap(status -> status.pods().stream())
                .map(ApplicationStatus.Pod::hostName)
                .collect(Collectors.toSet());
        images.check(plan, rendered.images(), kubernetes.nodes(), occupied);
        for (Volume volume : kubernetes.currentVolumes()) {
            boolean before = Rendered.match(plan.from().rendered().claims().keySet(), volume.claim())
                    .isPresent();
            boolean after =
                    Rendered.match(rendered.claims().keySet(), volume.claim()).isPresent();
            if (before != after) {
                plan.addVolume(volume, after ? "reused" : "kept");
            }
            if (before && !after) {
                plan.warn("The application will no longer use the data in " + volume.claimName()
                        + ", and will start without it");
            }
        }
    }

    /** A hook that fails would otherwise prevent uninstalling forever. */
    private static boolean hasFailedToUninstall(ReleaseState state) {
        return state.application()
                .last()
                .filter(last -> last.request().action() == Action.UNINSTALL
                        && !last.failure().isEmpty())
                .isPresent();
    }

    private boolean requiresSignature() throws RefusedException {
        return ApplicationSettings.Policy.read(settings).requireSignature();
    }

    private void reportUnsigned(PlanBuilder plan, String detail) throws RefusedException {
        plan.warn(detail);
        if (requiresSignature()) {
            plan.refuse(ApplicationRefusals.UNTRUSTED, detail);
        }
    }

    private static String randomId() {
        return HexFormat.of().toHexDigits(new SecureRandom().nextLong(), 12);
    }

    private static Request request(
            Action action, ReleaseState state, Target target, Optional<Integer> timeout, Actor actor)
            throws RefusedException {
        int seconds = timeout.orElse(DEFAULT_TIMEOUT);
        if (seconds < MIN_TIMEOUT || seconds > MAX_TIMEOUT) {
            throw new RefusedException(
                    Refusal.REQUEST_INVALID,
                    "The timeout must be from %d to %d seconds".formatted(MIN_TIMEOUT, MAX_TIMEOUT));
        }
        return new Request(
                "app-" + randomId(),
                action,
                target.version(),
                target.source(),
                target.chart(),
                target.signed(),
                state.newest(),
                state.deployed(),
                target.revision(),
                !hasFailedToUninstall(state),
                target.erase(),
                target.snapshot(),
                seconds,
                actor,
                Instant.now());
    }
}
