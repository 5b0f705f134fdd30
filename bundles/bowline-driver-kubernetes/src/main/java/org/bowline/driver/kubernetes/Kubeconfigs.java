package org.bowline.driver.kubernetes;

import java.io.IOException;
import java.security.KeyPair;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.Audit;
import org.bowline.api.group.Group;
import org.bowline.base.release.Pem;
import org.bowline.driver.kubernetes.access.Grant;
import org.bowline.driver.kubernetes.access.IssuedKubeconfig;
import org.bowline.driver.kubernetes.access.KubeconfigBindings;
import org.bowline.driver.kubernetes.access.KubeconfigRequest;
import org.bowline.driver.kubernetes.access.KubeconfigStore;
import org.bowline.driver.kubernetes.pki.CertificateAuthority;
import org.bowline.driver.kubernetes.pki.ClusterKeys;
import org.bowline.driver.kubernetes.pki.KeyRing;
import org.bowline.driver.kubernetes.pki.NodeCredentials;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Issues and revokes kubeconfigs. The caller checks the user's role; changes are audited.
 *
 * <p>Thread-safe. Calls block and are refused like those of {@link Kubernetes}.
 */
@Component(service = Kubeconfigs.class)
public final class Kubeconfigs {
    private static final Logger LOG = LoggerFactory.getLogger(Kubeconfigs.class);

    /**
     * An issued kubeconfig, without its secret.
     *
     * @param namespaces empty for the whole cluster
     * @param owner the Bowline user or API token that created it
     */
    public record Kubeconfig(
            String id,
            String name,
            String role,
            List<String> namespaces,
            String owner,
            Instant createdAt,
            Optional<Instant> expiresAt,
            List<String> warnings) {}

    /** @param kubeconfig the file's text, which is not stored and cannot be retrieved later */
    public record NewKubeconfig(String id, String kubeconfig, List<String> warnings) {}

    private final KubernetesDriver driver;
    private final Audit audit;
    private final KubeconfigStore store;

    @Activate
    public Kubeconfigs(@Reference KubernetesDriver driver, @Reference Group group, @Reference Audit audit) {
        this.driver = driver;
        this.audit = audit;
        store = new KubeconfigStore(group);
    }

    /** Returns the kubeconfigs, oldest first. Needs no API server. */
    public List<Kubeconfig> list() throws IOException {
        return store.read(cluster()).items().stream().map(this::describe).toList();
    }

    private Kubeconfig describe(IssuedKubeconfig issued) {
        Grant grant = issued.grant();
        List<String> warnings = driver.currentState()
                .map(state -> grant.warnings(Instant.now(), state))
                .orElse(List.of("The access is unknown while the Kubernetes API is unavailable."));
        return new Kubeconfig(
                issued.id(),
                grant.name(),
                grant.role(),
                grant.namespaces(),
                issued.owner().name(),
                grant.createdAt(),
                Optional.ofNullable(grant.expiresAt()),
                warnings);
    }

    /** @param account see {@link IssuedKubeconfig.Owner#account} */
    public NewKubeconfig issue(KubeconfigRequest request, Actor actor, @Nullable String account) throws IOException {
        Grant grant = request.toGrant(Instant.now());
        return audit.call(
                actor,
                "kubernetes.kubeconfig-create",
                grant.name(),
                () -> create(grant, actor, account),
                issued -> "Kubeconfig " + issued.id() + ": " + grant.describe());
    }

    private NewKubeconfig create(Grant grant, Actor actor, @Nullable String account) throws IOException {
        ActiveNode self = driver.controlPlane();
        KeyRing keys = self.node().keys().ring();
        CertificateAuthority ca = keys.current().ca();
        KubeconfigBindings bindings = new KubeconfigBindings(self.api());
        List<String> warnings = new ArrayList<>(bindings.prepareNamespaces(grant));
        grant.scopeWarning().ifPresent(warnings::add);
        if (!keys.state().isFinalFor(self.spec().secretHash())) {
            warnings.add("The cluster's keys are being replaced. Create the kubeconfig again when that has completed.");
        }
        var owner = new IssuedKubeconfig.Owner(
                actor.name(), account, self.spec().self().host());
        IssuedKubeconfig issued =
                store.add(cluster(), grant, owner, keys.current().id(), actor);
        try {
            bindings.grant(issued);
        } catch (IOException e) {
            warnings.add(
                    "The kubeconfig does not work yet, and Bowline keeps trying to bind its role: " + e.getMessage());
        }
        KeyPair pair = CertificateAuthority.newKeyPair();
        String file = NodeCredentials.kubeconfig(
                self.spec().assignment().name(),
                issued.id(),
                self.spec().publicApi(),
                keys.bundle(ClusterKeys::ca),
                ca.issueUntil(pair.getPublic().getEncoded(), issued.user(), grant.expiresAt()),
                Pem.text("PRIVATE KEY", pair.getPrivate().getEncoded()));
        return new NewKubeconfig(issued.id(), file, warnings);
    }

    /** Revokes a kubeconfig, or refuses with {@code NOT_FOUND}. Needs no API server. */
    public void revoke(String id, Actor actor) throws IOException {
        audit.run(
                actor,
                "kubernetes.kubeconfig-revoke",
                id,
                "The kubeconfig no longer grants access",
                () -> unbind(store.remove(cluster(), id, actor)));
    }

    private void unbind(IssuedKubeconfig revoked) {
        try {
            new KubeconfigBindings(driver.controlPlane().api()).revoke(revoked);
        } catch (IOException e) {
            LOG.warn(
                    "Cannot delete the bindings of the revoked kubeconfig {}; will retry: {}",
                    revoked.id(),
                    e.toString());
        }
    }

    private String cluster() throws RefusedException {
        return driver.controlPlane().spec().assignment().cluster();
    }
}
