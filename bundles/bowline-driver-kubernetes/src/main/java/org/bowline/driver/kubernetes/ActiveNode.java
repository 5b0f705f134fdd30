package org.bowline.driver.kubernetes;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.base.thread.Backoff;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.driver.kubernetes.client.ControlPlaneClient;
import org.bowline.driver.kubernetes.client.JsonClient;
import org.bowline.driver.kubernetes.controller.ClusterController;
import org.bowline.driver.kubernetes.controller.ImagesInUse;
import org.bowline.driver.kubernetes.controller.LostHosts;
import org.bowline.driver.kubernetes.model.NodeReports;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.driver.kubernetes.network.NodeNetwork;
import org.bowline.driver.kubernetes.node.LocalNode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The background work of a node, from its first reconciliation until it is stopped. Thread-safe. */
final class ActiveNode {
    private static final Logger LOG = LoggerFactory.getLogger(ActiveNode.class);
    private static final Duration NETWORK_INTERVAL = Duration.ofSeconds(1);
    private static final Duration CONTROL_INTERVAL = Duration.ofSeconds(15); // watches report most changes sooner
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);

    private final LocalNode node;
    private final NodeNetwork network;
    private final ControlPlaneClient controlPlane;
    private final ClusterController controller;
    private final ImagesInUse imagesInUse;
    private final LostHosts lostHosts = new LostHosts();
    private final Backoff housekeeping = new Backoff(System::nanoTime, CONTROL_INTERVAL, CONTROL_INTERVAL);
    private final ReconcileLoop networkLoop = new ReconcileLoop("bowline-kubernetes-network", this::networkRound);
    private final ReconcileLoop controlLoop = new ReconcileLoop("bowline-kubernetes-control", this::controlRound);
    private final Map<String, String> lastErrors = new ConcurrentHashMap<>();
    private final Subscription watch;
    private volatile NodeSpec spec;
    private Object controlInputs = ""; // confined to the network thread

    private interface Step {
        void run() throws IOException;
    }

    ActiveNode(
            NodeSpec spec,
            LocalNode node,
            NodeNetwork network,
            ControlPlaneClient controlPlane,
            Function<Runnable, ClusterController> controllers,
            ImagesInUse imagesInUse) {
        this.spec = spec;
        this.node = node;
        this.network = network;
        this.controlPlane = controlPlane;
        this.imagesInUse = imagesInUse;
        controller = controllers.apply(controlLoop::wake);
        housekeeping.pauseFor(CONTROL_INTERVAL.multipliedBy(2)); // leaves the CPU to the daemons while they start
        watch = controlPlane.reports().presence().watch(networkLoop::wake);
        networkLoop.start();
        controlLoop.start();
    }

    void update(NodeSpec next) {
        spec = next;
    }

    /** Stops the threads, and waits for them so that they cannot restore what is removed next. */
    void close() {
        watch.close();
        networkLoop.close(STOP_TIMEOUT);
        controlLoop.close(STOP_TIMEOUT);
        controller.pause();
    }

    /** Returns whether this is the preferred node among those whose API server is ready. */
    private boolean isActing(NodeSpec now) {
        return controlPlane.reports().snapshot().running(now, "kube-apiserver").indexOf(now.self()) == 0;
    }

    private Duration networkRound() {
        NodeSpec now = spec;
        attempt("probe the other hosts", () -> network.detectLostHosts(now));
        boolean acting = isActing(now);
        if (acting) {
            attempt("report a lost host", () -> lostHosts.report(node.api(), network.lost()));
        }
        attempt("update the network", () -> network.update(now));
        Object inputs = List.of(now, acting, network.lost());
        if (!inputs.equals(controlInputs)) {
            controlInputs = inputs;
            controlLoop.wake();
        }
        return NETWORK_INTERVAL;
    }

    private Duration controlRound() {
        NodeSpec now = spec;
        boolean acting = isActing(now);
        boolean done =
                !acting || attempt("update Kubernetes", () -> controller.reconcile(now, node.api(), network.lost()));
        if (!acting) {
            controller.pause();
        }
        if (housekeeping.isDue()
                && controlPlane.reports().snapshot().of(now.self()).runs("kube-apiserver")) {
            housekeeping.pauseFor(CONTROL_INTERVAL);
            attempt("take an etcd snapshot", node.snapshots()::takeIfDue);
            if (acting) {
                attempt(
                        "record the images in use",
                        () -> imagesInUse.update(now.assignment().cluster(), node.api()));
            }
        }
        return done ? CONTROL_INTERVAL : RETRY_DELAY;
    }

    /** Runs a step that is retried in the next round, and logs each different error once. */
    private boolean attempt(String action, Step step) {
        try {
            step.run();
            lastErrors.remove(action);
            return true;
        } catch (IOException e) {
            if (!e.toString().equals(lastErrors.put(action, e.toString()))) {
                LOG.warn("Cannot {}; will retry: {}", action, e.toString());
            }
            return false;
        }
    }

    /** Returns an administrator's client. Fails at once, instead of after a timeout, if the API server is down. */
    JsonClient api() throws IOException {
        NodeReports.Report report = controlPlane.reports().snapshot().of(spec.self());
        if (!report.runs("kube-apiserver") || !report.etcd().hasQuorum()) {
            throw new RefusedException(Kubernetes.UNAVAILABLE, spec.self().name() + " has no working API server");
        }
        return node.api();
    }

    NodeSpec spec() {
        return spec;
    }

    LocalNode node() {
        return node;
    }

    NodeNetwork network() {
        return network;
    }

    ControlPlaneClient controlPlane() {
        return controlPlane;
    }
}
