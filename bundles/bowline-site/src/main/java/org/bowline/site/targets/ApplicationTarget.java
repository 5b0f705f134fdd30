package org.bowline.site.targets;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.bowline.api.settings.Settings;
import org.bowline.applications.api.Deployments;
import org.bowline.base.application.SiteManifest;
import org.bowline.base.trust.TrustRule;
import org.bowline.site.file.Pointers;
import org.bowline.site.file.SiteDefinition.Application;
import org.bowline.site.file.SiteRefusals;
import org.bowline.spi.rest.Role;

/** An application with its values. */
record ApplicationTarget(Deployments deployments, Application application, SiteManifest.Part source) implements Target {
    /** Refusals that only another package or other values can resolve. */
    private static final Set<String> FINAL = Set.of(
            "application-values-invalid",
            "application-not-a-package",
            "application-images-missing",
            "application-disk-full",
            "application-needs-start",
            "application-busy",
            TrustRule.SIGNATURE_INVALID.code(),
            TrustRule.SIGNATURE_REQUIRED.code(),
            SiteRefusals.VARIABLE.code());

    @Override
    public String id() {
        return "application/" + application;
    }

    @Override
    public String name() {
        return application.toString();
    }

    private Deployments.Desired desired() {
        return new Deployments.Desired(
                application.name(),
                application.namespace(),
                source.digest(),
                application.values().toString(),
                application.generate(),
                application.timeoutSeconds());
    }

    @Override
    public Comparison compare() throws IOException {
        Deployments.Comparison found = deployments.compare(desired());
        for (String pointer : application.secrets().keySet()) {
            if (!Settings.MASK.equals(found.desired().values().get(pointer))) {
                throw wouldShowSecret(pointer);
            }
        }
        return new Comparison(
                found.installed().map(ApplicationTarget::texts).orElse(Map.of()),
                texts(found.desired()),
                Map.of(),
                found.differs(),
                needsReview(found),
                health().flatMap(this::remarkOn).stream().toList(),
                found.lastFailure());
    }

    private RefusedException wouldShowSecret(String pointer) {
        String variable = application.secrets().get(pointer);
        return new RefusedException(
                SiteRefusals.VARIABLE,
                ("The value of %s would be shown as %s of %s, because it does not look like a secret. If it is a URL,"
                                + " put the password before the host or in the parameter password. Otherwise, the"
                                + " chart's schema has to mark the value as secret")
                        .formatted(variable, Pointers.toPath(pointer), name()));
    }

    private Optional<String> health() throws IOException {
        return deployments.installed().stream()
                .filter(one -> one.name().equals(application.name()))
                .filter(one -> one.namespace().equals(application.namespace()))
                .findFirst()
                .map(Deployments.Installed::health);
    }

    /** A user may have stopped the application because it would damage its data, so a package does not start it. */
    private Optional<String> remarkOn(String health) {
        return switch (health) {
            case "stopped" ->
                Optional.of(name() + " was stopped at this site, and stays stopped. To start it, use app:start");
            case "degraded" -> Optional.of(name() + " is degraded");
            default -> Optional.empty();
        };
    }

    /** Only the module's own plan tells what happens to existing data. */
    private static boolean needsReview(Deployments.Comparison found) {
        return found.installed().isPresent() || found.hasEarlierData();
    }

    /** Leaves out the secrets, because the site generates or keeps those that the file does not mention. */
    private static Map<String, String> texts(Deployments.State state) {
        Map<String, String> texts = new TreeMap<>(Map.of(Comparison.VERSION, state.chart()));
        state.values().forEach((pointer, text) -> {
            if (!text.equals(Settings.MASK)) {
                texts.put(Pointers.toPath(pointer), text);
            }
        });
        return texts;
    }

    @Override
    public void require(Role role) throws RefusedException {
        role.require(Role.DEPLOYER, "Changing " + name());
    }

    @Override
    public Plan plan(Actor actor) throws IOException {
        return deployments.plan(desired(), actor);
    }

    @Override
    public void start(Approval approval, Actor actor) throws IOException {
        deployments.start(desired(), approval, actor);
    }

    @Override
    public boolean isBusy() {
        return deployments.isBusy(application.name(), application.namespace());
    }

    @Override
    public Optional<String> problem() throws IOException {
        return health().filter(health -> health.equals("down") || health.equals("unknown"))
                .map(health -> "The health of " + name() + " is " + health);
    }

    /** A chart can need the cluster, a newer API, or what another application installs. */
    @Override
    public boolean mayBeResolvedBy(Target earlier, Reason refusal) {
        if (refusal.is(Refusal.NO_CLUSTER)) {
            return earlier instanceof ClusterTarget;
        }
        return !FINAL.contains(refusal.code())
                && !Targets.isTemporary(refusal)
                && (earlier instanceof ClusterTarget || earlier instanceof ApplicationTarget);
    }

    @Override
    public Plan outline() throws IOException {
        Deployments.Comparison found = deployments.compare(desired());
        Plan.Builder plan = Plan.titled((found.installed().isPresent() ? "Change " : "Install ") + name())
                .change("Package", found.desired().chart())
                .change("Namespace", application.namespace())
                .include(deployments.planTrust(desired()))
                .section("Values");
        found.desired().values().forEach((pointer, text) -> plan.change(Pointers.toPath(pointer), text));
        if (application.privileged()) {
            plan.consent(
                    PRIVILEGES,
                    "The application gets every privilege that its chart asks for, which can include control of all hosts");
        }
        if (needsReview(found)) {
            plan.warning("The application is installed or has data, so the operation stops before this step."
                    + " Apply the package again to review its complete plan");
        }
        return plan.build();
    }

    @Override
    public Set<String> secrets() {
        return Set.copyOf(application.secrets().values());
    }

    @Override
    public Set<String> missingSecrets() throws IOException {
        if (application.secrets().isEmpty()) {
            return Set.of();
        }
        return deployments.missingSecrets(desired()).stream()
                .flatMap(pointer -> Stream.ofNullable(application.secrets().get(pointer)))
                .collect(Collectors.toSet());
    }
}
