package org.bowline.power;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.ClusterView.NodeState;
import org.bowline.api.cluster.NodeDrainer;
import org.bowline.api.identity.HostId;
import org.bowline.base.operation.Outcome;
import org.bowline.base.operation.Run;
import org.bowline.base.operation.StepAction;
import org.bowline.base.operation.StepAttempt;
import org.bowline.power.PowerProtocol.Step;
import org.bowline.power.RebootJob.Stage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Performs the steps of a rolling reboot. Any leader can repeat a step, including the one that has just been rebooted.
 * A step that has to wait throws, and is repeated.
 *
 * @param quiet how long a step waits before the reason is recorded as the operation's last error
 */
record RebootSteps(Hosts hosts, Duration quiet) implements StepAction<RebootJob> {
    private static final Logger LOG = LoggerFactory.getLogger(RebootSteps.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /** The linked hosts. */
    interface Hosts {
        /** See {@link PowerProtocol#send}. */
        String send(HostId host, Step step, Actor actor) throws IOException;

        Optional<ClusterView.Details> cluster();

        /** See {@link RebootRules#obstacle}. */
        Optional<Reason> obstacle(HostId host);

        Optional<NodeDrainer> drainer(String driver);
    }

    @Override
    public Outcome<RebootJob> perform(Run<RebootJob> run, StepAttempt attempt) throws IOException {
        long start = System.nanoTime();
        while (true) {
            try {
                return tryOnce(run, attempt);
            } catch (IOException e) {
                if (System.nanoTime() - start >= quiet.toNanos()) {
                    throw e;
                }
                attempt.check();
                LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            }
        }
    }

    private Outcome<RebootJob> tryOnce(Run<RebootJob> run, StepAttempt attempt) throws IOException {
        RebootJob job = run.state();
        return switch (job.stage()) {
            case CHECK -> check(job, run.actor());
            case DRAIN -> drain(run);
            case REBOOT -> reboot(job, run.actor(), attempt);
            case AWAIT_HOST -> awaitHost(job, run.actor());
            case UNCORDON -> Outcome.next(uncordon(job).at(Stage.AWAIT_WORKLOADS));
            case AWAIT_WORKLOADS -> awaitWorkloads(job);
            case RESUME -> resume(job, run.actor());
            case UNDO -> Outcome.finished(uncordon(job));
        };
    }

    private Outcome<RebootJob> check(RebootJob job, Actor actor) throws IOException {
        RefusedException.throwIf(hosts.obstacle(job.current().host()));
        return Outcome.next(job.checked(hosts.send(job.current().host(), Step.CHECK, actor), missingReplicas(job)));
    }

    private Outcome<RebootJob> drain(Run<RebootJob> run) throws IOException {
        RebootJob job = run.state();
        Optional<NodeDrainer> drainer = drainer(job);
        if (drainer.isPresent()) {
            Duration elapsed = Duration.between(run.progress().changed(), Instant.now());
            Optional<String> waitsFor = drainer.get().drain(job.current().host(), elapsed);
            if (waitsFor.isPresent()) {
                throw new IOException("Waiting for " + waitsFor.get());
            }
        }
        return Outcome.next(job.at(Stage.REBOOT));
    }

    private Outcome<RebootJob> reboot(RebootJob job, Actor actor, StepAttempt attempt) throws IOException {
        HostId host = job.current().host();
        if (!hosts.send(host, Step.CHECK, actor).equals(job.boot())) { // an earlier attempt has succeeded
            return Outcome.next(job.at(Stage.AWAIT_HOST));
        }
        RefusedException.throwIf(hosts.obstacle(host)); // another host may have failed during the drain
        attempt.check();
        try {
            hosts.send(host, Step.STOP_ROLE, actor);
        } catch (RefusedException e) { // a stuck workload is a common reason to reboot
            LOG.warn(
                    "Rebooting {} although its role did not stop: {}",
                    job.current().name(),
                    e.detail());
        }
        attempt.check();
        try {
            hosts.send(host, Step.REBOOT, actor);
        } catch (RefusedException e) {
            return Outcome.failed(job.current().name() + " cannot be rebooted: " + e.detail());
        }
        return Outcome.next(job.at(Stage.AWAIT_HOST));
    }

    private Outcome<RebootJob> awaitHost(RebootJob job, Actor actor) throws IOException {
        HostId host = job.current().host();
        if (hosts.send(host, Step.CHECK, actor).equals(job.boot())) {
            throw new IOException(job.current().name() + " has not gone down yet");
        }
        Optional<ClusterView.Node> node = RebootRules.node(host, hosts.cluster());
        if (node.isPresent() && node.get().state() != NodeState.RUNNING) {
            throw new IOException((job.current().name() + " is not running its role yet. "
                            + node.get().reason())
                    .strip());
        }
        return Outcome.next(job.at(Stage.UNCORDON));
    }

    private Outcome<RebootJob> resume(RebootJob job, Actor actor) {
        try {
            hosts.send(job.current().host(), Step.RESUME_ROLE, actor);
        } catch (IOException e) {
            LOG.warn(
                    "{} will start its role when it boots or its suspension ends: {}",
                    job.current().name(),
                    e.getMessage());
        }
        return Outcome.next(job.at(Stage.UNDO));
    }

    private RebootJob uncordon(RebootJob job) throws IOException {
        Optional<NodeDrainer> drainer = drainer(job);
        if (drainer.isPresent()) {
            drainer.get().uncordon(job.current().host());
        }
        return job;
    }

    private Outcome<RebootJob> awaitWorkloads(RebootJob job) throws IOException {
        for (Map.Entry<String, Integer> workload : missingReplicas(job).entrySet()) {
            if (workload.getValue() > job.missing().getOrDefault(workload.getKey(), 0)) {
                throw new IOException("The " + workload.getKey() + " is not ready");
            }
        }
        return job.nextHost().map(Outcome::next).orElseGet(() -> Outcome.finished(job));
    }

    private Map<String, Integer> missingReplicas(RebootJob job) throws IOException {
        Optional<NodeDrainer> drainer = drainer(job);
        return drainer.isEmpty() ? Map.of() : drainer.get().missingReplicas();
    }

    /** Returns empty if the current host is not drained. A drainer that is only being updated must not be skipped. */
    private Optional<NodeDrainer> drainer(RebootJob job) throws IOException {
        if (job.driver().isEmpty()
                || RebootRules.node(job.current().host(), hosts.cluster()).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(hosts.drainer(job.driver())
                .orElseThrow(() -> new IOException("The " + job.driver() + " driver is not running on this host")));
    }
}
