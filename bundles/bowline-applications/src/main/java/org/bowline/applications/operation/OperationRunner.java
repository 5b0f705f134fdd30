package org.bowline.applications.operation;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.bowline.api.Actor;
import org.bowline.api.Subscription;
import org.bowline.api.group.Group;
import org.bowline.api.identity.HostId;
import org.bowline.applications.model.ReleaseName;
import org.bowline.applications.state.Application;
import org.bowline.applications.state.ApplicationSlice;
import org.bowline.base.thread.NamedThreads;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Node;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the operations that are assigned to this node, and takes over those of nodes that are down. It is idle unless
 * this host is a control-plane node.
 *
 * <p>Owns the thread {@code bowline-applications}, and one {@code bowline-helm} thread for each running operation.
 */
@Component(
        immediate = true,
        service = {})
public final class OperationRunner {
    private static final Logger LOG = LoggerFactory.getLogger(OperationRunner.class);
    private static final Duration POLL = Duration.ofSeconds(2);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

    private final KubernetesAccess kubernetes;
    private final ApplicationSlice slice;
    private final Group group;
    private final OperationSteps steps;
    private final ReconcileLoop loop = new ReconcileLoop("bowline-applications", this::round);
    private final Map<ReleaseName, Thread> workers = new ConcurrentHashMap<>();
    private final Subscription watch;
    private Set<HostId> downBefore = Set.of(); // confined to the loop's thread
    private long checkedAt = System.nanoTime();

    @Activate
    public OperationRunner(
            @Reference KubernetesAccess kubernetes,
            @Reference ApplicationSlice slice,
            @Reference Group group,
            @Reference OperationSteps steps) {
        this.kubernetes = kubernetes;
        this.slice = slice;
        this.group = group;
        this.steps = steps;
        watch = group.watch(loop::wake);
        loop.start();
    }

    /** Kills Helm. The operation stays in the group's state, so it resumes when the module starts again. */
    @Deactivate
    void close() {
        watch.close();
        loop.close(STOP_TIMEOUT);
        workers.values().forEach(Thread::interrupt);
        workers.values().forEach(worker -> NamedThreads.join(worker, STOP_TIMEOUT));
    }

    private Duration round() {
        workers.values().removeIf(worker -> !worker.isAlive());
        List<Application> busy =
                slice.all().stream().filter(one -> one.running() != null).toList();
        if (busy.isEmpty()) {
            downBefore = Set.of();
            return ReconcileLoop.IDLE;
        }
        for (Application application : busy) {
            Application.Running running = Objects.requireNonNull(application.running());
            if (running.runner().equals(group.view().self())) {
                workers.computeIfAbsent(application.release(), release -> start(release));
            }
        }
        try {
            takeOver(busy);
        } catch (IOException e) {
            LOG.debug("Cannot take over operations: {}", e.toString());
        }
        return POLL;
    }

    /** A runner must be down in two consecutive checks, which gives it time to notice and to stop Helm. */
    private void takeOver(List<Application> busy) throws IOException {
        if (System.nanoTime() - checkedAt < POLL.toNanos()) {
            return;
        }
        checkedAt = System.nanoTime();
        List<HostId> up = kubernetes.nodes().stream()
                .filter(Node::servesApi)
                .map(Node::host)
                .toList();
        HostId self = group.view().self();
        Set<HostId> down = new HashSet<>();
        for (Application application : busy) {
            Application.Running running = Objects.requireNonNull(application.running());
            if (up.indexOf(self) == 0 && !up.contains(running.runner())) {
                down.add(running.runner());
                if (downBefore.contains(running.runner())) {
                    slice.replace(
                            application,
                            application.with(new Application.Running(
                                    running.request(), self, running.attempts(), running.failure())),
                            Actor.SYSTEM);
                    LOG.info(
                            "Took over \"{}\" from {}",
                            running.request().title(application.release()),
                            group.view().name(running.runner()));
                }
            }
        }
        downBefore = down;
    }

    private Thread start(ReleaseName release) {
        Thread worker = new NamedThreads("bowline-helm").newThread(() -> work(release));
        worker.start();
        return worker;
    }

    private void work(ReleaseName release) {
        try {
            while (!Thread.currentThread().isInterrupted() && steps.advance(release)) {
                LOG.debug("The operation on {} has advanced", release);
            }
        } catch (IOException e) {
            LOG.info("The operation on {} was interrupted, and will resume: {}", release, e.getMessage());
            LockSupport.parkNanos(POLL.toNanos()); // the failed attempt may have woken the loop
        }
    }
}
