package org.bowline.applications.operation;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.Audit;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.group.Group;
import org.bowline.applications.chart.Packages;
import org.bowline.applications.helm.Helm;
import org.bowline.applications.helm.HelmException;
import org.bowline.applications.helm.Releases;
import org.bowline.applications.helm.Revision;
import org.bowline.applications.model.Action;
import org.bowline.applications.model.ReleaseName;
import org.bowline.applications.state.Application;
import org.bowline.applications.state.Application.Finished;
import org.bowline.applications.state.Application.Running;
import org.bowline.applications.state.ApplicationData;
import org.bowline.applications.state.ApplicationSlice;
import org.bowline.applications.state.OperationData;
import org.bowline.applications.state.ReleaseState;
import org.bowline.applications.state.Request;
import org.bowline.applications.values.Values;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state machine of an operation.
 *
 * <pre>
 * applying ──succeeds────────────────────────────────▶ finished
 *     └─────fails or is cancelled──▶ rolling back ───▶ finished, with a failure
 * </pre>
 *
 * <p>The phase is in the group's state, and each phase can be repeated from its start, so any control-plane node can
 * continue after a crash. Thread-safe, but only one thread may advance each release.
 */
@Component(service = OperationSteps.class)
public final class OperationSteps {
    private static final Logger LOG = LoggerFactory.getLogger(OperationSteps.class);
    private static final int MAX_ATTEMPTS = 5;

    private final KubernetesAccess kubernetes;
    private final ApplicationSlice slice;
    private final Group group;
    private final Packages packages;
    private final Helm helm;
    private final Releases releases;
    private final Troubleshooter troubleshooter;
    private final ApplicationData volumes;
    private final Audit audit;

    @Activate
    public OperationSteps(
            @Reference KubernetesAccess kubernetes,
            @Reference ApplicationSlice slice,
            @Reference Group group,
            @Reference Packages packages,
            @Reference Helm helm,
            @Reference Releases releases,
            @Reference Troubleshooter troubleshooter,
            @Reference ApplicationData volumes,
            @Reference Audit audit) {
        this.kubernetes = kubernetes;
        this.slice = slice;
        this.group = group;
        this.packages = packages;
        this.helm = helm;
        this.releases = releases;
        this.troubleshooter = troubleshooter;
        this.volumes = volumes;
        this.audit = audit;
    }

    /**
     * Runs the current phase. Blocks for as long as Helm does.
     *
     * @return false if this node has no operation on the release
     * @throws IOException if the phase was interrupted and must be repeated
     */
    boolean advance(ReleaseName release) throws IOException {
        Application before = slice.get(release);
        Running was = before.running();
        if (was == null || !was.runner().equals(group.view().self())) {
            return false;
        }
        Optional<OperationData> data =
                OperationData.read(kubernetes.client(), was.request().id());
        Running running = new Running(was.request(), was.runner(), was.attempts() + 1, was.failure());
        Application application = before.with(running);
        slice.replace(before, application, Actor.SYSTEM);
        if (running.attempts() <= MAX_ATTEMPTS) {
            unlock(release);
        }
        Attempt attempt = new Attempt(application, running, releases.of(release));
        if (!running.failure().isEmpty()) {
            attempt.finish(running.failure() + ". "
                    + attempt.revert(data.map(OperationData::toValues).orElse(Values.NONE)));
        } else if (data.isEmpty()) {
            attempt.fail("The operation's values are missing from Kubernetes");
        } else {
            attempt.apply(data.get());
        }
        return true;
    }

    private void unlock(ReleaseName release) throws IOException {
        for (Releases.Stored revision : releases.of(release)) {
            if (revision.isPending()) {
                releases.markInterrupted(revision);
            }
        }
    }

    /** One run of one phase. */
    private final class Attempt {
        private final Application application;
        private final Running running;
        private final Request request;
        private final ReleaseName release;
        private final ReleaseState state;
        private final Duration timeout;

        Attempt(Application application, Running running, List<Releases.Stored> revisions) {
            this.application = application;
            this.running = running;
            request = running.request();
            release = application.release();
            state = new ReleaseState(application, revisions);
            timeout = Duration.ofSeconds(request.timeoutSeconds());
        }

        void apply(OperationData data) throws IOException {
            if (running.attempts() > 1
                    && state.deployed() > request.base()) { // Helm finished just before an interruption
                finish("");
            } else if (running.attempts() > MAX_ATTEMPTS) {
                fail("The operation was interrupted " + MAX_ATTEMPTS + " times");
            } else {
                Optional<String> failure = prepareVolumes();
                if (failure.isPresent()) {
                    fail(failure.get());
                    return;
                }
                try {
                    run(data);
                } catch (HelmException e) {
                    if (e.isTransient()) {
                        throw e;
                    }
                    fail(troubleshooter.explain(release, request.id(), data, e.getMessage()));
                    return;
                }
                finish("");
            }
        }

        /** Takes or restores the request's snapshot unless Helm has already started, and returns why that failed. */
        private Optional<String> prepareVolumes() throws IOException {
            if (request.snapshot().isEmpty()
                    || state.newest() > request.base()
                    || state.current().isEmpty()) {
                return Optional.empty();
            }
            return request.restoresData()
                    ? volumes.restore(
                            application, releases.read(state.current().get()).rendered(), request, this::checkOwnership)
                    : volumes.snapshot(release, request, this::checkOwnership);
        }

        private String describeData(boolean restored) {
            if (request.restoresData()) {
                return restored ? ", with its data" : ", and the data was not changed";
            }
            return request.snapshot().isEmpty()
                    ? ""
                    : ". The data was not reverted; its earlier state is in the snapshot " + request.snapshot();
        }

        private void run(OperationData data) throws IOException {
            Claims claims = new Claims(kubernetes, application);
            claims.retain();
            if (request.action() == Action.UNINSTALL) {
                helm.uninstall(release, request.hooks(), data.toValues(), timeout, this::checkOwnership);
                claims.erase(request, this::checkOwnership);
                return;
            }
            claims.rebind(data.claims());
            if (request.action() == Action.ROLLBACK) {
                helm.rollback(
                        release, request.target(), !request.restoresData(), data.toValues(), timeout, this::watch);
                return;
            }
            byte[] chart = packages.archive(Objects.requireNonNull(request.chart()));
            Helm.Input input = new Helm.Input(release, chart, data.toValues(), data.digests());
            if (request.action() == Action.INSTALL) {
                helm.install(input, timeout, this::watch);
            } else {
                helm.upgrade(input, timeout, this::watch);
            }
        }

        void fail(String reason) throws IOException {
            Running reverting = new Running(request, running.runner(), 0, reason.replaceFirst("\\.$", ""));
            slice.replace(application, application.with(reverting), Actor.SYSTEM);
        }

        /** Undoes the operation, and returns a sentence that describes the result. */
        String revert(Values values) throws IOException {
            if (request.action() == Action.UNINSTALL) {
                return state.newest() == 0 ? "The release was deleted" : "The release may be partly deleted";
            }
            if (state.newest() <= request.base() && !request.restoresData()) {
                return "Nothing was changed";
            }
            if (running.attempts() > MAX_ATTEMPTS) {
                return "The rollback was interrupted " + MAX_ATTEMPTS + " times";
            }
            try {
                if (request.base() == 0) {
                    helm.uninstall(release, false, values, timeout, this::checkOwnership);
                    return "The application was removed again, and any volumes were kept";
                }
                // The version must match the data.
                boolean restored = volumes.cancelRestore(release, request, this::checkOwnership);
                Optional<Releases.Stored> fallback = state.revisions().stream()
                        .filter(one -> one.number() == (restored ? request.target() : request.fallback()))
                        .findFirst();
                if (fallback.isEmpty()) {
                    return "There is no successful revision to roll back to";
                }
                Revision previous = releases.read(fallback.get());
                new Claims(kubernetes, application).rebind(previous.rendered().claims());
                helm.rollback(
                        release, previous.number(), !request.restoresData(), previous.values(), timeout, this::watch);
                return "Rolled back to " + previous.version() + describeData(restored);
            } catch (HelmException e) {
                if (e.isTransient()) {
                    throw e;
                }
                checkOwnership();
                unlock(release); // Helm leaves a rollback pending if one of its hooks fails
                return "The rollback also failed: " + e.getMessage();
            }
        }

        private void watch() throws IOException {
            checkOwnership();
            troubleshooter.replaceStuckPods(release);
        }

        /** Stops Helm after a cancellation or a takeover, and when this node could miss either. */
        private void checkOwnership() throws IOException {
            RefusedException.throwIf(group.view().cannotChange(Instant.now()));
            if (!running.equals(slice.get(release).running())) {
                throw new IOException("it was cancelled, or another node took it over");
            }
        }

        void finish(String failure) throws IOException {
            List<Integer> created = releases.of(release).stream()
                    .map(Releases.Stored::number)
                    .filter(number -> number > request.base())
                    .toList();
            slice.replace(
                    application,
                    application.finish(
                            new Finished(request, created, Instant.now().truncatedTo(ChronoUnit.SECONDS), failure)),
                    Actor.SYSTEM);
            String detail = request.title(release) + (failure.isEmpty() ? "" : " failed: " + failure);
            LOG.info("{}{}", detail, failure.isEmpty() ? " succeeded" : "");
            audit.record(new AuditEvent(
                    request.actor(),
                    "application." + request.action().label(),
                    release.name(),
                    failure.isEmpty() ? AuditEvent.Outcome.DONE : AuditEvent.Outcome.FAILED,
                    "",
                    detail));
        }
    }
}
