package org.bowline.driver.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.DisplayName;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.Audit;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.pairing.Pairing;
import org.bowline.api.plan.Approval;
import org.bowline.base.release.Pem;
import org.bowline.base.rpc.Rpc;
import org.bowline.driver.kubernetes.client.ControlPlaneClient;
import org.bowline.driver.kubernetes.client.ControlPlaneClient.Operation;
import org.bowline.driver.kubernetes.model.NodeReports;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.driver.kubernetes.node.EtcdSnapshots.EtcdSnapshot;
import org.bowline.driver.kubernetes.node.Recovery;
import org.bowline.driver.kubernetes.pki.CertificateAuthority;
import org.bowline.driver.kubernetes.pki.NodeCredentials;
import org.bowline.driver.kubernetes.status.KubernetesStatus;
import org.bowline.driver.kubernetes.status.StatusReader;
import org.bowline.driver.kubernetes.volume.Volumes;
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
    static final RefusalType UNAVAILABLE = RefusalType.of(
            "kubernetes-unavailable",
            503,
            "Kubernetes cannot complete the request",
            "Check the Cluster page or kubernetes:status, and try again.");
    static final RefusalType NOT_CONFIRMED = RefusalType.of(
            "not-confirmed",
            400,
            "The confirmation does not match",
            "Check what you are about to change, then type its name exactly.");
    private static final RefusalType NO_RECOVERY = RefusalType.of(
            "recovery-refused",
            409,
            "The cluster cannot be recovered from this node",
            "Check kubernetes:status. Recover only if most control-plane nodes are lost, or to restore a snapshot.");
    private static final String BINDINGS = "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings";
    private static final String LABEL = "bowline.io/kubeconfig";

    /**
     * An issued kubeconfig, without its secret.
     *
     * @param owner the Bowline user who created it
     * @param createdAt an ISO 8601 time
     */
    public record Kubeconfig(String id, String name, String owner, String createdAt) {}

    /** @param kubeconfig the file's text, which is not stored and cannot be retrieved later */
    public record NewKubeconfig(String id, String kubeconfig) {}

    /**
     * What a recovery would do.
     *
     * @param cluster the cluster's name; type it to confirm
     * @param refused why the recovery is not possible; empty if it is
     */
    public record RecoveryPlan(String cluster, List<String> steps, Optional<Reason> refused) {}

    private final KubernetesDriver driver;
    private final Volumes volumes;
    private final Group group;
    private final Pairing pairing;
    private final Audit audit;

    @Activate
    public Kubernetes(
            @Reference KubernetesDriver driver,
            @Reference Volumes volumes,
            @Reference Group group,
            @Reference Pairing pairing,
            @Reference Audit audit) {
        this.driver = driver;
        this.volumes = volumes;
        this.group = group;
        this.pairing = pairing;
        this.audit = audit;
    }

    /** Returns the cluster's state. A node without a working API server asks another node. */
    public KubernetesStatus status() throws IOException {
        ActiveNode self = driver.active();
        List<Peer> servers = self.controlPlane().reports().snapshot().running(self.spec(), "kube-apiserver");
        if (servers.isEmpty() || servers.contains(self.spec().self())) {
            return statusFromThisNode();
        }
        try {
            return new Rpc(self.controlPlane().peers(), ControlPlaneClient.PROTOCOL)
                    .call(servers.get(0).host(), Operation.STATUS, "", KubernetesStatus.class);
        } catch (IOException e) {
            throw new RefusedException(
                    UNAVAILABLE, servers.get(0).name() + " did not report the status: " + e.getMessage(), e);
        }
    }

    KubernetesStatus statusFromThisNode() throws IOException {
        ActiveNode self = driver.active();
        return new StatusReader(
                        self.spec(),
                        self.controlPlane().reports().snapshot(),
                        group.view(),
                        self.network().lost())
                .read(() -> self.api(), volumes.all());
    }

    public List<Kubeconfig> kubeconfigs() throws IOException {
        List<Kubeconfig> found = new ArrayList<>();
        driver.controlPlane().api().forEach(BINDINGS + "?labelSelector=" + LABEL, binding -> {
            JsonNode metadata = binding.path("metadata");
            JsonNode annotations = metadata.path("annotations");
            found.add(new Kubeconfig(
                    metadata.path("labels").path(LABEL).asText(),
                    annotations.path("bowline.io/name").asText(),
                    annotations.path("bowline.io/owner").asText(),
                    metadata.path("creationTimestamp").asText()));
        });
        return found;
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
        String user = "bowline:kubeconfig:" + id;
        self.api()
                .post(
                        BINDINGS,
                        Map.of(
                                "metadata",
                                        Map.of(
                                                "name",
                                                user,
                                                "labels",
                                                Map.of(LABEL, id),
                                                "annotations",
                                                Map.of("bowline.io/name", name, "bowline.io/owner", actor.name())),
                                "roleRef", Map.of("kind", "ClusterRole", "name", "cluster-admin"),
                                "subjects", List.of(Map.of("kind", "User", "name", user))));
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
        audit.run(actor, "kubernetes.kubeconfig-revoke", id, "The kubeconfig no longer grants access", () -> {
            if (!id.matches("\\p{XDigit}+")
                    || kubeconfigs().stream().noneMatch(one -> one.id().equals(id))) {
                throw new RefusedException(Refusal.NOT_FOUND, "No kubeconfig has the id " + id);
            }
            driver.controlPlane().api().delete(BINDINGS + "/bowline:kubeconfig:" + id);
        });
    }

    /** Returns the etcd snapshots on this node, newest first. */
    public List<EtcdSnapshot> snapshots() throws IOException {
        return driver.controlPlane().node().snapshots().list();
    }

    public EtcdSnapshot takeSnapshot(Actor actor) throws IOException {
        return audit.call(
                actor,
                "kubernetes.snapshot",
                "",
                () -> {
                    ActiveNode self = driver.controlPlane();
                    self.api(); // refuses if etcd is down
                    return self.node().snapshots().take("manual");
                },
                EtcdSnapshot::name);
    }

    /** @param snapshot the name of a snapshot on this node to restore; empty to keep this node's current data */
    public RecoveryPlan planRecovery(String snapshot) throws IOException {
        ActiveNode self = driver.controlPlane();
        GroupView view = group.view();
        String name = view.name(view.self());
        List<String> steps = new ArrayList<>();
        if (view.leaderLost().isPresent()) {
            steps.add(name + " takes over the group, which has no quorum");
        }
        steps.add(
                snapshot.isEmpty()
                        ? "etcd continues with the data on " + name + ". Changes that had not reached it are lost"
                        : "etcd returns to the snapshot " + snapshot
                                + ". All later changes to Kubernetes objects are lost, including the revocation of kubeconfigs");
        steps.add("The other control-plane nodes set their etcd data aside and join again, now or when they return");
        steps.add("Volumes are not changed. Afterwards, replace or remove the nodes that are lost for good");
        NodeReports.Snapshot reports = self.controlPlane().reports().snapshot();
        Optional<Reason> refused = Optional.empty();
        if (!snapshot.isEmpty()
                && snapshots().stream().noneMatch(one -> one.name().equals(snapshot))) {
            refused = Optional.of(new Reason(Refusal.NOT_FOUND, name + " has no snapshot named " + snapshot));
        } else if (snapshot.isEmpty() && !self.node().hasEtcdData()) {
            refused = Optional.of(new Reason(NO_RECOVERY, name + " has no etcd data"));
        } else if (snapshot.isEmpty() && !statusFromThisNode().quorumLost()) {
            refused = Optional.of(new Reason(NO_RECOVERY, "etcd has not lost its quorum"));
        } else if (self.spec().controlPlane().stream()
                .anyMatch(node ->
                        !reports.isReachable(node) && !self.network().lost().contains(node))) {
            refused = Optional.of(
                    new Reason(
                            NO_RECOVERY,
                            "A control-plane host responds, but its agent does not, so its etcd would keep running. Start the agent or power the host off"));
        } else if (view.leaderLost()
                .filter(time -> time.compareTo(Group.LEADER_LOST_TIMEOUT) < 0)
                .isPresent()) {
            refused =
                    Optional.of(new Reason(Refusal.LEADER_REACHABLE, "The other control-plane nodes may still return"));
        }
        return new RecoveryPlan(self.spec().assignment().name(), steps, refused);
    }

    /**
     * Starts a recovery. The nodes carry it out in the background.
     *
     * @param confirmation the cluster's name
     */
    public RecoveryPlan recover(String snapshot, String confirmation, Actor actor) throws IOException {
        return audit.call(
                actor,
                "kubernetes.recover",
                snapshot,
                () -> {
                    RecoveryPlan plan = planRecovery(snapshot);
                    RefusedException.throwIf(plan.refused());
                    if (!plan.cluster().equals(confirmation)) {
                        throw new RefusedException(NOT_CONFIRMED, "The cluster is " + plan.cluster());
                    }
                    NodeSpec spec = driver.controlPlane().spec();
                    if (group.view().leaderLost().isPresent()) {
                        pairing.takeOver(Approval.ANY, actor);
                    }
                    Recovery.start(group, spec, snapshot, actor);
                    return plan;
                },
                plan -> String.join(". ", plan.steps()));
    }
}
