package org.bowline.driver.kubernetes.access;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleRef;
import io.fabric8.kubernetes.api.model.rbac.Subject;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.bowline.api.Refusal;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.driver.kubernetes.controller.Attempts;
import org.bowline.kubernetes.client.api.ApiCalls;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.kubernetes.client.api.PodSecurity;

/** The bindings that give kubeconfigs their roles. Thread-safe; calls block on the API server. */
public record KubeconfigBindings(KubernetesClient api) {
    static final RefusalType NAMESPACE_PRIVILEGED = RefusalType.of(
            "namespace-privileged",
            409,
            "An editor of this namespace could take over the cluster",
            "Choose the role view or another namespace, or create an admin kubeconfig for the whole cluster.");

    private static final String ID = "bowline.io/kubeconfig"; // the label of a binding
    private static final String RBAC = "rbac.authorization.k8s.io";

    /**
     * Checks the namespaces of a new kubeconfig. If it may write, those without a Pod Security level get baseline.
     *
     * @return a warning for each namespace that was changed, and for each way out of the namespaces
     * @throws RefusedException {@code REQUEST_INVALID} or {@code namespace-privileged}; nothing is changed then
     */
    public List<String> prepareNamespaces(Grant grant) throws IOException {
        List<String> unlabelled = new ArrayList<>();
        for (String name : grant.namespaces()) {
            Namespace namespace = ApiCalls.get(() ->
                            Optional.ofNullable(api.namespaces().withName(name).get()))
                    .orElseThrow(() -> new RefusedException(
                            Refusal.REQUEST_INVALID, "The namespace " + name + " does not exist. Create it first"));
            if (grant.canWrite() && PodSecurity.isSystem(name)) {
                throw new RefusedException(NAMESPACE_PRIVILEGED, "The namespace " + name + " belongs to Kubernetes");
            }
            if (grant.canWrite() && !PodSecurity.isConfined(namespace)) {
                if (PodSecurity.level(namespace).isPresent()
                        || !new PodSecurity(api).podsAboveBaseline(name).isEmpty()) {
                    throw new RefusedException(
                            NAMESPACE_PRIVILEGED, "The namespace " + name + " is used for privileged pods");
                }
                unlabelled.add(name);
            }
        }
        List<String> warnings = new ArrayList<>(boundServiceAccounts(grant));
        for (String name : unlabelled) {
            new PodSecurity(api).enforce(name, PodSecurity.BASELINE);
            warnings.add("The namespace " + name + " now enforces the Pod Security level baseline."
                    + " Only its existing pods were checked, so an idle CronJob or a scaled-down workload"
                    + " that needs privileges can no longer start.");
        }
        return warnings;
    }

    /** Whoever can create a pod in a namespace can use its service accounts. */
    private List<String> boundServiceAccounts(Grant grant) throws IOException {
        if (!grant.canWrite() || grant.namespaces().isEmpty()) {
            return List.of();
        }
        Predicate<Subject> usable = subject -> subject.getKind().equals("ServiceAccount")
                && subject.getNamespace() != null // otherwise, that of its RoleBinding
                && grant.namespaces().contains(subject.getNamespace());
        String warning = "Through a service account, the holder can also use the role %s in %s.";
        Set<String> warnings = new LinkedHashSet<>();
        ApiCalls.forEach(api.rbac().clusterRoleBindings(), binding -> {
            if (binding.getSubjects().stream().anyMatch(usable)) {
                warnings.add(warning.formatted(binding.getRoleRef().getName(), "the whole cluster"));
            }
        });
        ApiCalls.forEach(api.rbac().roleBindings().inAnyNamespace(), binding -> {
            String namespace = binding.getMetadata().getNamespace();
            if (!grant.namespaces().contains(namespace)
                    && binding.getSubjects().stream().anyMatch(usable)) {
                warnings.add(warning.formatted(binding.getRoleRef().getName(), "the namespace " + namespace));
            }
        });
        return List.copyOf(warnings);
    }

    /** Creates the bindings of a kubeconfig whose namespaces have just been prepared. */
    public void grant(IssuedKubeconfig kubeconfig) throws IOException {
        Attempts.runAll(bindings(kubeconfig, namespace -> true).stream()
                .map(this::applying)
                .toList());
    }

    public void revoke(IssuedKubeconfig kubeconfig) throws IOException {
        Attempts.runAll(bindings(kubeconfig, namespace -> true).stream()
                .map(this::deleting)
                .toList());
    }

    /** Deletes the bindings that must not exist, and creates the missing ones, as after an etcd restore. */
    public void reconcile(KubeconfigList list, ClusterState state) throws IOException {
        Map<String, HasMetadata> missing = new HashMap<>();
        for (IssuedKubeconfig kubeconfig : list.items()) {
            for (HasMetadata binding :
                    bindings(kubeconfig, name -> kubeconfig.grant().appliesIn(name, state))) {
                missing.put(key(binding), binding);
            }
        }
        List<HasMetadata> existing = new ArrayList<>();
        ApiCalls.forEach(api.rbac().clusterRoleBindings().withLabel(ID), existing::add);
        ApiCalls.forEach(api.rbac().roleBindings().inAnyNamespace().withLabel(ID), existing::add);
        List<Attempts.Step> steps = new ArrayList<>();
        for (HasMetadata binding : existing) {
            HasMetadata wanted = missing.remove(key(binding));
            if (wanted == null && list.covers(binding.getMetadata().getLabels().getOrDefault(ID, ""))) {
                steps.add(deleting(binding));
            }
        }
        missing.values().forEach(binding -> steps.add(applying(binding)));
        Attempts.runAll(steps);
    }

    private Attempts.Step applying(HasMetadata binding) {
        return () -> ApiCalls.run(() -> api.resource(binding).forceConflicts().serverSideApply());
    }

    private Attempts.Step deleting(HasMetadata binding) {
        return () -> ApiCalls.run(() -> api.resource(binding).delete());
    }

    private static String key(HasMetadata binding) {
        return binding.getMetadata().getNamespace() + "/"
                + binding.getMetadata().getName();
    }

    private static List<HasMetadata> bindings(IssuedKubeconfig kubeconfig, Predicate<String> namespaces) {
        Grant grant = kubeconfig.grant();
        RoleRef role = new RoleRef(RBAC, "ClusterRole", grant.clusterRole());
        Subject user = new Subject(RBAC, "User", kubeconfig.user(), null);
        ObjectMeta metadata = new ObjectMetaBuilder()
                .withName(kubeconfig.user())
                .addToLabels(ID, kubeconfig.id())
                .build();
        if (grant.namespaces().isEmpty()) {
            return List.of(new ClusterRoleBindingBuilder()
                    .withMetadata(metadata)
                    .withRoleRef(role)
                    .withSubjects(user)
                    .build());
        }
        return grant.namespaces().stream()
                .filter(namespaces)
                .<HasMetadata>map(namespace -> new RoleBindingBuilder()
                        .withMetadata(metadata.edit().withNamespace(namespace).build())
                        .withRoleRef(role)
                        .withSubjects(user)
                        .build())
                .toList();
    }
}
