package org.bowline.driver.kubernetes;

import io.fabric8.kubernetes.api.model.Namespace;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.Audit;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.group.Group;
import org.bowline.api.peers.Presence;
import org.bowline.api.rest.Accounts;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.driver.kubernetes.access.KubeconfigBindings;
import org.bowline.driver.kubernetes.access.KubeconfigList;
import org.bowline.driver.kubernetes.access.KubeconfigStore;
import org.bowline.driver.kubernetes.access.KubeconfigSweeper;
import org.bowline.driver.kubernetes.controller.Attempts;
import org.bowline.driver.kubernetes.model.NotReadyException;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.kubernetes.client.api.ObjectIndex;
import org.bowline.spi.rest.Role;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/**
 * Ends kubeconfigs, and keeps their bindings up to date. Runs on every host, in the thread {@code bowline-kubeconfigs}.
 */
@Component(service = {})
public final class KubeconfigController {
    private static final Duration INTERVAL = Duration.ofSeconds(2); // accounts and the clock cannot be watched
    private static final Duration RESYNC = Duration.ofMinutes(10); // bindings are not cached

    /** What the bindings depend on. The index is another instance after a change or an etcd restore. */
    private record Inputs(KubeconfigList list, ObjectIndex<Namespace> namespaces, long period) {}

    private final KubernetesDriver driver;
    private final Group group;
    private final KubeconfigStore store;
    private final KubeconfigSweeper sweeper;
    private final Attempts attempts = new Attempts();
    private final ReconcileLoop loop = new ReconcileLoop("bowline-kubeconfigs", this::round);
    private @Nullable Inputs reconciled;

    @Activate
    public KubeconfigController(
            @Reference KubernetesDriver driver,
            @Reference Group group,
            @Reference Presence presence,
            @Reference Audit audit,
            @Reference Accounts accounts) {
        this.driver = driver;
        this.group = group;
        store = new KubeconfigStore(group);
        sweeper = new KubeconfigSweeper(
                group, presence, audit, account -> accounts.hasLostRole(account, Role.DEPLOYER.label()));
    }

    @Activate
    void start() {
        loop.start();
    }

    @Deactivate
    void stop() {
        loop.close();
    }

    private Duration round() {
        Optional<String> cluster = driver.cluster().map(Cluster::id);
        if (cluster.isPresent() && group.view().hasState()) {
            sweeper.report(cluster.get());
            attempts.runWithBackoff("revoke the kubeconfigs that have ended", () -> sweep(cluster.get()));
            attempts.runWithBackoff("update the bindings of the kubeconfigs", () -> bind(cluster.get()));
        }
        return INTERVAL;
    }

    private void sweep(String cluster) throws IOException {
        if (group.view().leads() && !store.read(cluster).items().isEmpty()) {
            sweeper.sweep(cluster, node().node().keys().ring().replacedIds(), Instant.now(), System.nanoTime());
        }
    }

    private void bind(String cluster) throws IOException {
        Optional<ClusterState> state = driver.currentState();
        if (state.isEmpty()) {
            return;
        }
        ActiveNode self = node();
        Inputs inputs = new Inputs(store.read(cluster), state.get().namespaces(), System.nanoTime() / RESYNC.toNanos());
        if (!inputs.equals(reconciled) && self.isActing(self.spec())) {
            new KubeconfigBindings(self.api()).reconcile(inputs.list(), state.get());
            reconciled = inputs;
        }
    }

    private ActiveNode node() throws NotReadyException {
        try {
            return driver.controlPlane();
        } catch (RefusedException e) { // normal while the node starts or stops
            throw new NotReadyException(e.detail());
        }
    }
}
