package org.bowline.applications.plan;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.DisplayName;
import org.bowline.api.RefusedException;
import org.bowline.applications.helm.Helm;
import org.bowline.applications.helm.HelmException;
import org.bowline.applications.helm.Releases;
import org.bowline.applications.helm.Rendered;
import org.bowline.applications.helm.Rendered.Resource;
import org.bowline.applications.helm.Revision;
import org.bowline.applications.helm.ServerObjects;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.applications.privilege.Allowance;
import org.bowline.applications.privilege.Privilege;
import org.bowline.applications.privilege.PrivilegeScan;
import org.bowline.applications.state.ReleaseState;
import org.bowline.applications.values.Redactor;
import org.bowline.applications.values.Values;
import org.bowline.base.application.ObjectKey;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.kubernetes.client.api.ClusterState;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Finds out whether a chart can work on this cluster. Thread-safe. Calls block on Helm and the API server. */
@Component(service = ClusterCheck.class)
public final class ClusterCheck {
    private final KubernetesAccess kubernetes;
    private final Helm helm;
    private final Releases releases;

    /**
     * @param rendered the templates
     * @param definitions the objects in the chart's {@code crds} directories that must be applied before Helm runs
     * @param privileges those of the templates and of these definitions
     */
    record Checked(Rendered rendered, List<ObjectKey> definitions, List<Privilege> privileges) {}

    @Activate
    public ClusterCheck(@Reference KubernetesAccess kubernetes, @Reference Helm helm, @Reference Releases releases) {
        this.kubernetes = kubernetes;
        this.helm = helm;
        this.releases = releases;
    }

    /** See {@link Helm#render}. */
    Rendered render(Helm.Input input, boolean upgrade) throws IOException {
        try {
            return helm.render(input, upgrade);
        } catch (HelmException e) {
            throw refusal(e);
        }
    }

    /**
     * Renders a chart with its definitions, submits all objects as a dry run, and adds the findings to the plan.
     *
     * @param templates the result of {@link #render}
     */
    Checked dryRun(PlanBuilder plan, ReleaseState state, Helm.Input input, Rendered templates) throws IOException {
        boolean upgrade = state.deployed() > 0;
        boolean newNamespace =
                kubernetes.state().namespaces().get(input.release().namespace()).isEmpty();
        ServerObjects server = new ServerObjects(kubernetes.api());
        DefinitionCheck definitions = new DefinitionCheck(server, plan, templates);
        DryRun dryRun = new DryRun(server, plan, definitions, newNamespace);
        PrivilegeScan scan = new PrivilegeScan(server, input.release());
        Rendered all;
        try {
            all = helm.renderWithDefinitions(input, upgrade, object -> {
                dryRun.accept(object);
                scan.accept(object);
            });
        } catch (HelmException e) {
            throw refusal(e);
        }
        int count = Math.max(0, all.resources().size() - templates.resources().size());
        List<Resource> inDirectory = all.resources().subList(0, count);
        refuseImages(plan, inDirectory);
        List<ObjectKey> applied =
                definitions.report(inDirectory.stream().map(Resource::key).toList());
        Set<ObjectKey> used = new HashSet<>(applied);
        all.skip(count).resources().forEach(resource -> used.add(resource.key()));
        Set<ObjectKey> unused = all.resources().stream()
                .map(Resource::key)
                .filter(key -> !used.contains(key))
                .collect(Collectors.toSet());
        Checked checked = new Checked(
                all.skip(count),
                applied,
                scan.found().stream()
                        .filter(one -> !unused.contains(one.object()))
                        .toList());
        Stream<String> secrets = Revision.secrets(input.values(), checked.rendered());
        report(plan, dryRun.rejections(), secrets, certainty(plan, state, checked, true));
        dryRun.reportUnchecked(applied);
        return checked;
    }

    /**
     * Refuses an upgrade that would orphan an object of a failed change. Helm deletes only what the deployed revision
     * declares, whereas a rollback starts from the newest one.
     */
    void checkLeftovers(PlanBuilder plan, ReleaseState state, Rendered to) throws IOException {
        if (!state.isUnreverted()) {
            return;
        }
        ServerObjects server = new ServerObjects(kubernetes.api());
        for (Releases.Stored stored : state.revisions()) {
            if (stored.number() <= plan.from().number() || !releases.isReadable(stored)) {
                continue;
            }
            Rendered failed = releases.read(stored).rendered();
            releases.forEachObject(stored, object -> {
                ObjectKey key = object.key();
                boolean dropped =
                        failed.declares(key) && !plan.from().rendered().declares(key) && !to.declares(key);
                boolean keptAnyway = key.kind().equals(ObjectKey.DEFINITION);
                if (dropped && !keptAnyway && server.exists(object.apiVersion(), key)) {
                    String name = DisplayName.sanitise(key.kind() + " " + key.name(), DryRun.MAX_MESSAGE);
                    plan.refuse(
                            ApplicationRefusals.LEFTOVER,
                            "The failed revision " + stored.number() + " created the " + name);
                }
            });
        }
    }

    /** Only the images of templates are pinned, and compared with the signature. */
    private static void refuseImages(PlanBuilder plan, List<Resource> inDirectory) {
        for (Resource object : inDirectory) {
            if (!object.images().isEmpty()) {
                String name = DisplayName.sanitise(object.kind() + " " + object.name(), DryRun.MAX_MESSAGE);
                plan.refuse(
                        ApplicationRefusals.UNSUPPORTED,
                        "The " + name
                                + " is in a crds directory, where its images cannot be verified. Move it to the chart's templates");
                return;
            }
        }
    }

    /**
     * Adds to the plan how a rollback changes the definitions among a revision's templates.
     *
     * @param hooks whether the rollback runs the revision's hooks
     */
    void checkDefinitions(PlanBuilder plan, ReleaseState state, Releases.Stored target, boolean hooks)
            throws IOException {
        Revision revision = releases.read(target);
        Rendered templates = revision.rendered();
        if (templates.ofKind(ObjectKey.DEFINITION).isEmpty()) {
            return;
        }
        DefinitionCheck definitions = new DefinitionCheck(new ServerObjects(kubernetes.api()), plan, templates);
        releases.forEachObject(target, object -> {
            if (definitions.isTemplated(object.key()) && (hooks || templates.declares(object.key()))) {
                definitions.submit(object);
            }
        });
        Checked checked = new Checked(templates, definitions.report(List.of()), List.of());
        report(plan, definitions.rejections(), revision.secrets(), certainty(plan, state, checked, hooks));
    }

    /**
     * Selects the rejections that will also fail the operation. A revision of Helm 3 leaves fields that only a real
     * upgrade can remove, which does not apply to the definitions that Bowline applies itself.
     */
    private static Predicate<Rejection> certainty(PlanBuilder plan, ReleaseState state, Checked chart, boolean hooks) {
        boolean foreign = state.deployed() > 0
                && state.application().creatorOf(state.deployed()).isEmpty();
        boolean hasHooks =
                hooks && chart.rendered().resources().stream().anyMatch(one -> one.runsBefore(plan.action()));
        return rejection -> rejection.isCertain(hasHooks)
                && (!foreign || chart.definitions().contains(rejection.object()));
    }

    /** @param secrets those of the next revision */
    private static void report(
            PlanBuilder plan, Stream<Rejection> rejections, Stream<String> secrets, Predicate<Rejection> certain) {
        Redactor redactor =
                new Redactor(Stream.concat(plan.from().secrets(), secrets).toList());
        for (Rejection rejection : rejections.toList()) {
            ObjectKey object = rejection.object();
            String finding = "the %s %s: %s".formatted(object.kind(), object.name(), rejection.message());
            String text = DisplayName.sanitise(redactor.apply(finding), DryRun.MAX_MESSAGE);
            if (certain.test(rejection)) {
                boolean definition = object.kind().equals(ObjectKey.DEFINITION);
                plan.refuse(
                        definition ? ApplicationRefusals.DEFINITION_REJECTED : ApplicationRefusals.REJECTED,
                        "Kubernetes rejects " + text);
            } else {
                plan.warn("Kubernetes may reject " + text);
            }
        }
    }

    /** Returns the privileges of a stored revision. */
    List<Privilege> privileges(Releases.Stored revision) throws IOException {
        try {
            return PrivilegeScan.of(revision, releases, kubernetes.api());
        } catch (HelmException e) {
            throw refusal(e);
        }
    }

    /**
     * See {@link PrivilegeCheck}.
     *
     * @param values those of the next revision. The chart's own Secrets are not masked, because it could hide any word
     *     so
     */
    Allowance checkPrivileges(
            PlanBuilder plan, ReleaseState state, List<Privilege> next, Rendered rendered, Values values)
            throws IOException {
        Optional<Releases.Stored> current = state.current();
        List<Privilege> installed = current.isPresent() ? privileges(current.get()) : List.of();
        return new PrivilegeCheck(kubernetes, plan, installed)
                .run(next, rendered, new Redactor(values.secrets().values()));
    }

    /** Adds to the plan what the next revision needs and the cluster lacks. */
    void checkRequirements(PlanBuilder plan, Rendered next) throws IOException {
        ClusterState state = kubernetes.state();
        ServerObjects server = new ServerObjects(kubernetes.api());
        new RequirementCheck(state, server::exists).check(plan, next);
        new NetworkCheck(plan, next, state, kubernetes.network()).run();
    }

    private static IOException refusal(HelmException failure) {
        if (failure.isTransient()) {
            return failure;
        }
        if (failure.wasStarved()) {
            return new RefusedException(ApplicationRefusals.HOST_BUSY, failure.getMessage(), failure);
        }
        boolean schema = failure.getMessage().contains("values don't meet the specifications");
        return new RefusedException(
                schema ? ApplicationRefusals.VALUES_INVALID : ApplicationRefusals.CHART_INVALID,
                failure.getMessage(),
                failure);
    }
}
