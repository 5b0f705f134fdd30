package org.bowline.applications.plan;

import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.api.DisplayName;
import org.bowline.api.Reason;
import org.bowline.api.plan.Plan;
import org.bowline.applications.helm.Rendered;
import org.bowline.applications.model.Action;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.applications.privilege.Allowance;
import org.bowline.applications.privilege.NamespaceLevel;
import org.bowline.applications.privilege.NamespaceLevel.Change;
import org.bowline.applications.privilege.Privilege;
import org.bowline.applications.values.Redactor;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.kubernetes.client.api.PodSecurity;

/**
 * Asks for consent to the privileges that the installed revision lacks, and plans the Pod Security level. Use it for
 * one plan.
 */
final class PrivilegeCheck {
    static final String CONSENT = "privileges";

    private final KubernetesAccess kubernetes;
    private final KubernetesClient api;
    private final PlanBuilder plan;
    private final List<Privilege> installed;
    private final String namespace;
    private final Plan.Builder findings = Plan.titled("Privileges").section("Pod Security");

    PrivilegeCheck(KubernetesAccess kubernetes, PlanBuilder plan, List<Privilege> installed) throws IOException {
        this.kubernetes = kubernetes;
        api = kubernetes.api();
        this.plan = plan;
        this.installed = installed;
        namespace = plan.release().namespace();
    }

    /** Adds the findings to the plan. Blocks on the API server. */
    Allowance run(List<Privilege> next, Rendered rendered, Redactor redactor) throws IOException {
        Set<String> allowed = installed.stream()
                .filter(privilege -> !privilege.type().isUnknown())
                .map(Privilege::id)
                .collect(Collectors.toCollection(HashSet::new));
        List<String> added = new ArrayList<>();
        for (Privilege privilege :
                next.stream().sorted(Comparator.comparing(Privilege::what)).toList()) {
            boolean isNew = allowed.add(privilege.id());
            if (isNew) {
                added.add(DisplayName.sanitise(redactor.apply(privilege.what()), Integer.MAX_VALUE));
            }
        }
        ConsentGroups.join(added).forEach(what -> findings.consent(CONSENT, what));
        Change level = planLevel(Privilege.exceedBaseline(next, namespace));
        plan.include(findings.build());
        if (Privilege.fitBaseline(next, namespace)) {
            warnIfLowered(api, plan);
        }
        boolean declaresNamespace = rendered.ofKind("Namespace").stream()
                .anyMatch(one -> !one.hook() && one.name().equals(namespace));
        return new Allowance(
                allowed, Set.copyOf(rendered.images()), Set.copyOf(rendered.routes()), level, declaresNamespace);
    }

    /** Completes a plan after which the release needs no privileged pods. Blocks on the API server. */
    static void warnIfLowered(KubernetesClient api, PlanBuilder plan) throws IOException {
        if (new NamespaceLevel(api, plan.release()).wouldLower()) {
            plan.warn("The namespace " + plan.release().namespace()
                    + " returns to the Pod Security level baseline. Any other privileged pods there keep running, but"
                    + " cannot be recreated until you label it " + PodSecurity.ENFORCE + "=privileged");
        }
    }

    private Change planLevel(boolean privileged) throws IOException {
        Optional<Namespace> existing = new NamespaceLevel(api, plan.release()).read();
        Optional<String> level = existing.flatMap(PodSecurity::level);
        boolean unlabelled = existing.isPresent() && level.isEmpty();
        if (PodSecurity.isSystem(namespace) || (unlabelled && hasPrivilegedPods())) {
            acceptOpenNamespace();
            return Change.KEEP;
        }
        if (level.equals(Optional.of(PodSecurity.PRIVILEGED))) {
            acceptOpenNamespace();
        } else if (privileged) {
            planRaise(level.orElse(PodSecurity.BASELINE));
        } else if (level.isEmpty()) {
            findings.change(namespace, PodSecurity.BASELINE, unlabelled ? "also for the other workloads there" : "");
        }
        return privileged ? Change.RAISE : Change.CONFINE;
    }

    private boolean hasPrivilegedPods() throws IOException {
        return Privilege.exceedBaseline(installed, namespace)
                || !new PodSecurity(api).podsAboveBaseline(namespace).isEmpty();
    }

    private void acceptOpenNamespace() {
        if (plan.action() == Action.INSTALL) {
            findings.consent(
                    CONSENT,
                    "The namespace " + namespace
                            + " is used for privileged pods, so the application is not held to the level baseline");
        }
    }

    private void planRaise(String level) throws IOException {
        if (!level.equals(PodSecurity.BASELINE)) {
            plan.refuse(
                    ApplicationRefusals.UNSUPPORTED,
                    "The chart needs privileged pods, but the namespace " + namespace + " enforces the level " + level);
            return;
        }
        Optional<Reason> editors = NamespaceLevel.whyNotRaised(namespace, kubernetes.editorKubeconfigs(namespace));
        if (editors.isPresent()) {
            findings.refuse(editors.get());
            return;
        }
        findings.change(namespace, PodSecurity.PRIVILEGED);
        findings.consent(
                CONSENT,
                "The namespace " + namespace
                        + " will allow privileged pods, also for anything else that runs there, and for anyone who has kept access to it");
    }
}
