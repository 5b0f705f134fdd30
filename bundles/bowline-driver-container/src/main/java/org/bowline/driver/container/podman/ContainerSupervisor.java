package org.bowline.driver.container.podman;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.cluster.RoleState;
import org.bowline.base.thread.Backoff;
import org.bowline.driver.container.manifest.Pod;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one container of a pod running, with pauses that double after each failure. Each start is a new container, as
 * in Kubernetes. For one thread.
 */
final class ContainerSupervisor {
    private static final Logger LOG = LoggerFactory.getLogger(ContainerSupervisor.class);
    private static final String RESTARTS_LABEL = "org.bowline.restarts";
    private static final Duration STEADY = Duration.ofMinutes(1); // after so long, earlier failures do not count

    private final PodContext context;
    private final Pod pod;
    private final Pod.Container spec;
    private final String name; // in podman
    private final String address;
    private final Backoff pauses = new Backoff(System::nanoTime, Duration.ofSeconds(1), STEADY);

    private @Nullable Run run;
    private boolean adoptionChecked; // whether podman was asked for what an earlier agent has started
    private boolean finished; // it has ended, and is not to start again
    private int restarts = -1;
    private PodStatus status;

    /** One start of the container. */
    private record Run(
            WatchedProcess process,
            long since,
            long logged,
            Duration minReady,
            Optional<ProbeRunner> startup,
            Optional<ProbeRunner> readiness,
            Optional<ProbeRunner> liveness) {
        boolean isOlderThan(Duration time) {
            return System.nanoTime() - since >= time.toNanos();
        }
    }

    /**
     * @param address at which the pod's ports are reached
     * @param adopted whether an earlier agent has started the pod
     */
    ContainerSupervisor(PodContext context, Pod pod, Pod.Container spec, String address, boolean adopted) {
        this.context = context;
        this.pod = pod;
        this.spec = spec;
        this.address = address;
        name = context.podName(pod) + "_" + spec.name();
        adoptionChecked = !adopted;
        status = PodStatus.starting(title() + " starts");
    }

    private String title() {
        return pod.name() + "/" + spec.name();
    }

    private boolean isInit() {
        return pod.init().contains(spec);
    }

    int restarts() {
        return Math.max(restarts, 0);
    }

    boolean isFinished() {
        return finished;
    }

    /** Does what is next. An init container counts as running once it has ended well. */
    PodStatus step() throws IOException {
        if (!adoptionChecked) {
            adopt();
        }
        Run now = run;
        if (now != null && now.process().alive()) {
            probe(now);
        } else if (now != null) {
            noteEnd(now);
        } else if (!finished && pauses.isDue()) {
            return start();
        }
        return status;
    }

    private void adopt() throws IOException {
        context.podman()
                .inspect(name)
                .filter(state -> state.pid() > 0 || state.exited())
                .ifPresent(state -> {
                    restarts = state.labels().path(RESTARTS_LABEL).asInt();
                    watch(state, 0, pod.lifecycle().minReady());
                });
        adoptionChecked = true;
    }

    private PodStatus start() throws IOException {
        PodStatus pulled = context.images().pull(spec.image());
        if (!pulled.runs()) {
            return status.state() == RoleState.State.FAILED ? status : pulled;
        }
        try {
            context.podman().run("rm", "--force", "--volumes", "--ignore", name); // --replace would leave its volumes
            long logged = context.logs().prepare(pod, spec);
            context.podman().run(arguments());
            restarts++;
            Duration minReady =
                    pod.lifecycle().minReady().plus(pauses.failures() == 0 ? Duration.ZERO : pauses.nextDelay());
            watch(
                    context.podman().inspect(name).orElseThrow(() -> new IOException("it was removed")),
                    logged,
                    minReady);
        } catch (IOException e) {
            context.images().forget(spec.image()); // somebody may have removed it from podman
            fail("cannot start: " + e.getMessage());
        }
        return status;
    }

    private List<String> arguments() throws IOException {
        PodVolumes volumes = context.volumes(pod);
        List<String> words = new ArrayList<>(List.of("run", "--detach", "--pull=never", "--http-proxy=false"));
        words.addAll(List.of(
                "--pod=" + context.podName(pod), "--name=" + name, "--label=" + RESTARTS_LABEL + "=" + (restarts + 1)));
        words.addAll(List.of(
                "--no-healthcheck", "--stop-timeout=" + pod.lifecycle().grace().toSeconds()));
        words.addAll(context.logs().options(pod, spec));
        words.addAll(environment(volumes.own().resolve(spec.name() + ".env")));
        for (Pod.Mount mount : spec.mounts()) {
            words.add(volumes.option(mount));
        }
        words.addAll(pod.hostNetwork() ? PodSupervisor.hostOptions(pod) : List.of());
        words.addAll(spec.options());
        words.add(context.images().reference(spec.image()));
        words.addAll(spec.arguments());
        return words;
    }

    /** In a file, since every user of the host sees the words of a command. But that file cannot hold line breaks. */
    private List<String> environment(Path file) throws IOException {
        Map<Boolean, List<String>> byBreaks = spec.env().entrySet().stream()
                .map(variable -> variable.getKey() + "=" + variable.getValue())
                .collect(Collectors.partitioningBy(line -> line.contains("\n") || line.contains("\r")));
        Files.write(file, byBreaks.get(false));
        return Stream.concat(
                        Stream.of("--env-file=" + file),
                        byBreaks.get(true).stream().map(line -> "--env=" + line))
                .toList();
    }

    private void watch(Podman.ContainerState state, long logged, Duration minReady) {
        Function<Pod.Probe, ProbeRunner> runner = probe -> new ProbeRunner(probe, context.podman(), name, address);
        run = new Run(
                WatchedProcess.of(state.pid()),
                System.nanoTime(),
                logged,
                minReady,
                spec.startup().map(runner),
                spec.readiness().map(runner),
                spec.liveness().map(runner));
    }

    private void probe(Run now) throws IOException {
        Optional<ProbeRunner> starting = now.startup()
                .filter(probe -> !probe.hasPassed() && !probe.poll(false).hasPassed());
        Optional<ProbeRunner> deciding = starting.or(() -> now.liveness().map(probe -> probe.poll(false)));
        if (deciding.filter(ProbeRunner::isFailing).isPresent()) {
            context.podman().run("stop", "--ignore", name);
            ended(
                    now,
                    false,
                    "was stopped, because its %s probe %s"
                            .formatted(
                                    starting.isPresent() ? "startup" : "liveness",
                                    deciding.get().problem()));
            return;
        }
        Optional<String> unready = starting.map(probe -> "its startup probe " + probe.problem())
                .or(() -> now.readiness()
                        .filter(probe -> !probe.poll(true).hasPassed() || probe.isFailing())
                        .map(probe -> "its readiness probe " + probe.problem()))
                .or(() -> deciding.filter(probe -> probe.hasJustFailed() && !status.runs())
                        .map(probe -> "its liveness probe " + probe.problem()))
                .or(() -> isInit() ? Optional.of("it has not ended") : Optional.empty());
        if (unready.isEmpty()) {
            status = now.isOlderThan(now.minReady()) ? PodStatus.RUNNING : status;
        } else if (status.runs() || now.isOlderThan(pod.lifecycle().deadline())) {
            status = PodStatus.failed(title() + " is not ready: " + unready.get());
        } else if (status.state() == RoleState.State.STARTING) {
            status = PodStatus.starting(title() + " starts; " + unready.get());
        }
    }

    private void noteEnd(Run now) throws IOException {
        Optional<Podman.ContainerState> state = context.podman().inspect(name);
        if (state.filter(
                        one -> !one.exited() && WatchedProcess.of(one.monitor()).alive())
                .isPresent()) {
            return; // its exit code is being recorded
        }
        Optional<Podman.ContainerState> exited = state.filter(Podman.ContainerState::exited);
        String how = exited.map(
                        one -> one.outOfMemory() ? "ran out of memory" : "ended with exit code " + one.exitCode())
                .orElse("was killed or removed");
        String last = exited.isEmpty() ? "" : context.logs().lastLine(pod, spec, now.logged());
        ended(now, exited.filter(one -> one.exitCode() == 0).isPresent(), how + (last.isEmpty() ? "" : ": " + last));
    }

    private void ended(Run now, boolean succeeded, String how) {
        run = null;
        String policy = pod.lifecycle().restartPolicy();
        finished = policy.equals("Never") || succeeded && (isInit() || policy.equals("OnFailure"));
        if (now.isOlderThan(STEADY)) {
            pauses.reset();
        }
        if (finished && succeeded) {
            status = PodStatus.RUNNING;
        } else {
            fail(how);
        }
    }

    private void fail(String how) {
        Duration pause = pauses.recordFailure();
        status = PodStatus.failed(title() + " " + how);
        LOG.warn(
                "{}; {}",
                status.reason(),
                finished ? "it is not restarted" : "it is started again in " + pause.toSeconds() + " s");
    }
}
