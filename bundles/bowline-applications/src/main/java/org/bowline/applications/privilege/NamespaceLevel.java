package org.bowline.applications.privilege;

import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.bowline.api.DisplayName;
import org.bowline.api.Reason;
import org.bowline.api.RefusedException;
import org.bowline.applications.helm.Ownership;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.applications.model.ReleaseName;
import org.bowline.kubernetes.client.api.ApiCalls;
import org.bowline.kubernetes.client.api.HelmAnnotations;
import org.bowline.kubernetes.client.api.PodSecurity;

/**
 * The Pod Security level of a release's namespace. Each release that needs the level privileged has an annotation
 * there, and the last one to leave restores baseline. All of that is in etcd, so a restore keeps it consistent with the
 * releases.
 *
 * <p>Calls block on the API server, can be repeated, and fail if the namespace is changed concurrently.
 */
public record NamespaceLevel(KubernetesClient api, ReleaseName release) {
    private static final String NEEDED_BY = "privileged.bowline.io/";
    private static final int MAX_EDITORS_LENGTH = 400; // characters, in a refusal

    /** What an operation does to the level before Helm runs. */
    public enum Change {
        KEEP,
        /** Sets baseline, unless the namespace has a level. */
        CONFINE,
        /** Sets privileged, for as long as the release needs it. */
        RAISE
    }

    /**
     * Returns why a namespace must not be raised while it has these editors. Removing their bindings would not be
     * enough, because an editor can create other credentials beforehand.
     */
    public static Optional<Reason> whyNotRaised(String namespace, List<String> editorKubeconfigs) {
        if (editorKubeconfigs.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Reason(
                ApplicationRefusals.UNSUPPORTED,
                "The chart needs privileged pods, so the editors of the namespace " + namespace
                        + " could become root on the nodes. Choose another namespace, or run kubeconfig:revoke for "
                        + DisplayName.sanitise(String.join(", ", editorKubeconfigs), MAX_EDITORS_LENGTH)));
    }

    public Optional<Namespace> read() throws IOException {
        return ApiCalls.get(() -> Optional.ofNullable(
                api.namespaces().withName(release.namespace()).get()));
    }

    /**
     * Makes the change, and creates the namespace for it if necessary.
     *
     * @param declared see {@link Allowance#declaresNamespace}
     * @param editors the kubeconfigs that may edit the namespace
     * @throws RefusedException if the level would be raised while there are editors; nothing is changed
     */
    public void apply(Change change, boolean declared, List<String> editors) throws IOException {
        if (change == Change.KEEP) {
            return;
        }
        Optional<Namespace> existing = read();
        boolean privileged = existing.flatMap(PodSecurity::level).equals(Optional.of(PodSecurity.PRIVILEGED));
        if (change == Change.RAISE && !privileged) {
            RefusedException.throwIf(whyNotRaised(release.namespace(), editors));
        }
        Namespace namespace = existing.isPresent() ? existing.get() : create(declared);
        boolean raisedByAdmin = privileged && !isNeeded(namespace);
        if (change == Change.RAISE && !raisedByAdmin) {
            namespace.getMetadata().getAnnotations().put(annotation(), "true");
            update(namespace, PodSecurity.PRIVILEGED);
        } else if (PodSecurity.level(namespace).isEmpty()) {
            update(namespace, PodSecurity.BASELINE);
        }
    }

    /** Returns whether the level was raised for this release. */
    public boolean isRaised() throws IOException {
        return read().filter(
                        namespace -> namespace.getMetadata().getAnnotations().containsKey(annotation()))
                .isPresent();
    }

    /** Returns whether {@link #lower} would set baseline, because the level is raised only for this release. */
    public boolean wouldLower() throws IOException {
        return read().filter(namespace -> !PodSecurity.isConfined(namespace))
                .filter(namespace -> needs(namespace).equals(List.of(annotation())))
                .isPresent();
    }

    /** Sets the level again if it is missing. A chart that declares the namespace can remove it. */
    public void repair() throws IOException {
        Optional<Namespace> found = read();
        if (found.isPresent() && PodSecurity.level(found.get()).isEmpty()) {
            update(found.get(), isNeeded(found.get()) ? PodSecurity.PRIVILEGED : PodSecurity.BASELINE);
        }
    }

    /** Withdraws this release's need for the level privileged. */
    public void lower() throws IOException {
        Optional<Namespace> found = read();
        if (found.isPresent()) {
            Namespace namespace = found.get();
            namespace.getMetadata().getAnnotations().remove(annotation());
            String current = PodSecurity.level(namespace).orElse(PodSecurity.PRIVILEGED);
            update(
                    namespace,
                    isNeeded(namespace) || PodSecurity.isConfined(namespace) ? current : PodSecurity.BASELINE);
        }
    }

    /**
     * Helm installs a chart that declares its namespace only if the release owns it. No other release may own it: a
     * later revision could adopt it, and the rollback of that revision would delete it with all its claims.
     */
    private Namespace create(boolean declared) throws IOException {
        ObjectMetaBuilder metadata = new ObjectMetaBuilder()
                .withName(release.namespace())
                .addToLabels(PodSecurity.ENFORCE, PodSecurity.BASELINE);
        if (declared) {
            metadata.addToLabels(Ownership.MANAGER, "Helm")
                    .addToAnnotations(HelmAnnotations.RELEASE_NAME, release.name())
                    .addToAnnotations(HelmAnnotations.RELEASE_NAMESPACE, release.namespace());
        }
        Namespace namespace =
                new NamespaceBuilder().withMetadata(metadata.build()).build();
        return ApiCalls.get(() -> api.resource(namespace).create());
    }

    private void update(Namespace namespace, String level) throws IOException {
        namespace.getMetadata().getLabels().put(PodSecurity.ENFORCE, level);
        ApiCalls.run(() -> api.resource(namespace).update());
    }

    private static boolean isNeeded(Namespace namespace) {
        return !needs(namespace).isEmpty();
    }

    private static List<String> needs(Namespace namespace) {
        return namespace.getMetadata().getAnnotations().keySet().stream()
                .filter(key -> key.startsWith(NEEDED_BY))
                .toList();
    }

    private String annotation() {
        return NEEDED_BY + release.name();
    }
}
