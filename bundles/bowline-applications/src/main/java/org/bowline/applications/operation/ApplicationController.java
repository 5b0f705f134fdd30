package org.bowline.applications.operation;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.bowline.api.Subscription;
import org.bowline.api.identity.HostId;
import org.bowline.applications.state.ApplicationOperations;
import org.bowline.applications.state.Task;
import org.bowline.base.operation.OperationRunner;
import org.bowline.base.operation.ReadyVoters;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs operations on this host while it is a control-plane node whose API server is running. */
@Component(
        immediate = true,
        service = {})
public final class ApplicationController implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ApplicationController.class);

    private final KubernetesAccess kubernetes;
    private final ReadyVoters voters;
    private final OperationRunner<Task> runner;
    private final ReconcileLoop loop = new ReconcileLoop("bowline-applications", this::publishReadiness);
    private final Subscription watch;
    private final ApiOutage outage = new ApiOutage(); // confined to the loop's thread

    @Activate
    public ApplicationController(
            @Reference KubernetesAccess kubernetes,
            @Reference ApplicationOperations operations,
            @Reference OperationSteps steps) {
        this.kubernetes = kubernetes;
        voters = operations.voters();
        runner = new OperationRunner<>(operations, steps);
        watch = kubernetes.watch(loop::wake);
        loop.start();
        runner.start();
    }

    /** Kills Helm. The operations stay in the group's state, so they resume here or on another node. */
    @Deactivate
    @Override
    public void close() {
        watch.close();
        loop.close();
        runner.close();
        voters.setReady(false);
    }

    private Duration publishReadiness() {
        try {
            boolean healthy = servesApi(voters.self(), kubernetes.nodes());
            Duration grace = outage.remainingGrace(healthy, System.nanoTime());
            voters.setReady(!grace.isZero());
            return healthy || grace.isZero() ? ReconcileLoop.IDLE : grace;
        } catch (IOException e) {
            LOG.trace("This host cannot run Helm: {}", e.toString());
            voters.setReady(false);
            return ReconcileLoop.IDLE;
        }
    }

    static boolean servesApi(HostId host, List<KubernetesAccess.Node> nodes) {
        return nodes.stream().anyMatch(node -> node.host().equals(host) && node.servesApi());
    }
}
