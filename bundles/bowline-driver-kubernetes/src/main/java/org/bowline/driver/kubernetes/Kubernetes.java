package org.bowline.driver.kubernetes;

import java.io.IOException;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.DisplayName;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.Audit;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.base.release.Pem;
import org.bowline.base.rpc.Rpc;
import org.bowline.driver.kubernetes.api.KubernetesRefusals;
import org.bowline.driver.kubernetes.check.CheckResult;
import org.bowline.driver.kubernetes.client.ControlPlaneClient;
import org.bowline.driver.kubernetes.client.ControlPlaneClient.Operation;
import org.bowline.driver.kubernetes.node.EtcdSnapshots.EtcdSnapshot;
import org.bowline.driver.kubernetes.pki.CertificateAuthority;
import org.bowline.driver.kubernetes.pki.NodeCredentials;
import org.bowline.driver.kubernetes.status.KubernetesStatus;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * The operations that users run on a Kubernetes cluster. The caller checks the user's role; changes are audited.
 *
 * <p>Thread-safe. Calls block on the API server or on other hosts. Most throw a {@link RefusedException} with
 * {@code NO_CLUSTER}, or with {@code USE_THE_LEADER} if this host is not a control-plane node.
 */
@Component(service = Kubernetes.class)
public final class Kubernetes {
    /**
     * An issued kubeconfig, without its secret.
     *
     * @param owner the Bowline user who created it
     * @param createdAt an ISO 8601 time
     */
    public record Kubeconfig(String id, String name, String owner, String createdAt) {}

    /** @param kubeconfig the file's text, which is not stored and cannot be retrieved later */
    public record NewKubeconfig(String id, String kubeconfig) {}

    private final KubernetesDriver driver;
    private final Audit audit;

    @Activate
    public Kubernetes(@Reference KubernetesDriver driver, @Reference Audit audit) {
        this.driver = driver;
        this.audit = audit;
    }

    /** Returns the cluster's state. A node without a working API server asks another node. */
    public KubernetesStatus status() throws IOException {
        ActiveNode self = driver.active();
        Optional<Peer> source = self.statusSource();
        if (source.isEmpty()) {
            return self.status();
        }
        try {
            return new Rpc(self.controlPlane().peers(), ControlPlaneClient.PROTOCOL)
                    .call(source.get().host(), Operation.STATUS, "", KubernetesStatus.class);
        } catch (IOException e) {
            throw new RefusedException(
                    KubernetesRefusals.UNAVAILABLE,
                    source.get().name() + " did not report the status: " + e.getMessage(),
                    e);
        }
    }

    /** Checks the network and a test volume on each node. Blocks for seconds, or for minutes if nodes do not work. */
    public CheckResult check(Actor actor) throws IOException {
        return audit.call(
                actor,
                "kubernetes.check",
                "",
                () -> new AcceptanceCheck(
                                driver.controlPlane(), driver.manifest().pauseImage())
                        .run(),
                result -> result.passed()
                        ? "Passed"
                        : "Failed: " + result.problems().get(0).detail());
    }

    public List<Kubeconfig> kubeconfigs() throws IOException {
        return bindings().list();
    }

    private KubeconfigBindings bindings() throws RefusedException {
        return new KubeconfigBindings(driver.controlPlane().api());
    }

    /**
     * Issues a kubeconfig with the role cluster-admin. Its certificate grants nothing; the access comes from a
     * ClusterRoleBinding, so it can be revoked.
     *
     * @param name describes where the file is used, in up to 64 characters
     */
    public NewKubeconfig issueKubeconfig(String name, Actor actor) throws IOException {
        try {
            DisplayName.require(name, 64);
        } catch (IllegalArgumentException e) {
            throw new RefusedException(Refusal.REQUEST_INVALID, "The name is not valid: " + e.getMessage(), e);
        }
        return audit.call(
                actor,
                "kubernetes.kubeconfig-create",
                name,
                () -> issue(name, actor),
                issued -> "Kubeconfig " + issued.id());
    }

    private NewKubeconfig issue(String name, Actor actor) throws IOException {
        ActiveNode self = driver.controlPlane();
        String id = HexFormat.of().toHexDigits(new SecureRandom().nextLong());
        String user = bindings().grant(id, name, actor.name());
        CertificateAuthority ca = self.node().keys().ca();
        KeyPair pair = CertificateAuthority.newKeyPair();
        return new NewKubeconfig(
                id,
                NodeCredentials.kubeconfig(
                        self.spec().assignment().name(),
                        id,
                        self.spec().publicApi(),
                        ca.pem(),
                        ca.issue(pair.getPublic().getEncoded(), user, List.of(), List.of()),
                        Pem.text("PRIVATE KEY", pair.getPrivate().getEncoded())));
    }

    /** @throws RefusedException {@code NOT_FOUND} */
    public void revokeKubeconfig(String id, Actor actor) throws IOException {
        audit.run(
                actor,
                "kubernetes.kubeconfig-revoke",
                id,
                "The kubeconfig no longer grants access",
                () -> bindings().revoke(id));
    }

    /** Returns the etcd snapshots on this node, newest first. */
    public List<EtcdSnapshot> snapshots() throws IOException {
        return driver.controlPlane().node().controlPlane().snapshots().list();
    }

    public EtcdSnapshot takeSnapshot(Actor actor) throws IOException {
        return audit.call(
                actor,
                "kubernetes.snapshot",
                "",
                () -> {
                    ActiveNode self = driver.controlPlane();
                    self.requireApi();
                    return self.node().controlPlane().snapshots().take("manual");
                },
                EtcdSnapshot::name);
    }
}
