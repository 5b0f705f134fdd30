package org.bowline.driver.kubernetes.pki;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.identity.HostId;
import org.bowline.driver.kubernetes.model.KeyReport;
import org.bowline.driver.kubernetes.model.KeyState;
import org.bowline.driver.kubernetes.model.KeyState.Stage;
import org.bowline.driver.kubernetes.model.NodeReports;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.driver.kubernetes.model.NotReadyException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this node's keys in line with the cluster secret, according to the {@link RotationRules}. Only the ring is
 * stored, so a rotation continues after any crash, and with any coordinator.
 *
 * <p>Confined to the reconcile thread, unless a method says otherwise.
 */
public final class KeyRotation {
    /** How long a node must work. A restarted kubelet needs one period of their probes to report its pods as ready. */
    static final Duration STEADY = Duration.ofSeconds(10);

    /** How long a stage waits for one node. */
    static final Duration PATIENCE = Duration.ofMinutes(5);

    /** The interval at which Kubernetes clients in pods read their service account token again. */
    static final Duration TOKEN_RELOAD = Duration.ofMinutes(1);

    private static final Logger LOG = LoggerFactory.getLogger(KeyRotation.class);

    /** The node's access to the keys of other nodes, and its own certificates. Calls may block on another host. */
    public interface Credentials {
        /** Returns the ring of another control-plane node. */
        KeyRing fetch(Peer source) throws IOException;

        /** Returns the keys in the node's configuration. */
        KeyState.Ids applied() throws IOException;

        /** Issues the certificates if they are missing, or the node's name or an address has changed. */
        void update(NodeSpec spec) throws IOException;

        /** Replaces the node's private key and certificates. A worker has them signed by the coordinator. */
        void replace(NodeSpec spec, Peer coordinator) throws IOException;
    }

    private final KeyRingFile file;
    private final Credentials credentials;
    private final NodeReports reports;
    private final LongSupplier nanos;

    private volatile KeyState.Ids applied = KeyState.Ids.NONE;
    private volatile KeyState.Ids cleaned = KeyState.Ids.NONE;
    private volatile boolean cleanupDue;
    private volatile String cleanupProblem = "";
    private volatile Optional<String> progress = Optional.empty();
    private boolean settled;

    private @Nullable Long workingSince;

    // Used by the coordinator, for one version of the ring. Times are in nanoseconds.
    private final Map<HostId, Long> waited = new HashMap<>();
    private @Nullable KeyState coordinated;
    private long lastRound;
    private long allDoneFor;
    private String turn = "";
    private String activity = "";

    /** @param nanos a monotonic clock */
    public KeyRotation(KeyRingFile file, Credentials credentials, NodeReports reports, LongSupplier nanos) {
        this.file = file;
        this.credentials = credentials;
        this.reports = reports;
        this.nanos = nanos;
    }

    /** Brings the node's certificates up to date. Call it before the daemons are run. May block on another host. */
    public void prepare(NodeSpec spec) throws IOException {
        RotationRules rules = new RotationRules(spec, reports.snapshot(), List.of());
        Optional<Peer> coordinator = rules.coordinator();
        if (coordinator.isPresent()) {
            try {
                follow(spec, coordinator.get(), rules);
            } catch (NotReadyException e) { // the daemons must still be supervised
                LOG.debug("Cannot get the new keys yet", e);
            }
        }
        credentials.update(spec);
        KeyState.Ids now = credentials.applied();
        if (!now.equals(applied)) {
            cleanupDue = false;
            if (spec.isControlPlane() || !now.forKubelet().equals(applied.forKubelet())) {
                settled = false;
                workingSince = null;
            }
            applied = now;
        }
    }

    private void follow(NodeSpec spec, Peer coordinator, RotationRules rules) throws IOException {
        KeyState newest = rules.ringOf(coordinator);
        if (spec.isControlPlane()) {
            if (storedState()
                    .filter(own -> KeyState.ORDER.compare(own, newest) >= 0)
                    .isEmpty()) {
                file.offer(credentials.fetch(coordinator));
            }
            if (!storedState().equals(Optional.of(newest))) {
                return; // the reports are behind
            }
        }
        if (rules.mustApply(coordinator, credentials.applied())) {
            credentials.replace(spec, coordinator);
        }
    }

    private Optional<KeyState> storedState() throws IOException {
        return file.read().map(KeyRing::state);
    }

    /**
     * Publishes the node's state, and continues the rotation if this node coordinates it. Call it after each round.
     *
     * @param works whether all daemons are healthy with the applied keys
     * @param lost the nodes whose hosts are off
     */
    public void observe(NodeSpec spec, boolean works, List<Peer> lost) throws IOException {
        long now = nanos.getAsLong();
        if (!works) {
            workingSince = null;
        } else if (workingSince == null) {
            workingSince = now;
        } else if (now - workingSince >= STEADY.toNanos()) {
            settled = true;
        }
        RotationRules rules = new RotationRules(spec, reports.snapshot(), lost);
        Optional<KeyState> own = storedState();
        turn = "";
        activity = "";
        if (own.filter(ring -> !ring.isFinalFor(spec.secretHash())).isPresent()
                && rules.coordinator().equals(Optional.of(spec.self()))) {
            coordinate(spec, own.get(), rules, now);
        } else {
            coordinated = null;
        }
        reports.publish(new KeyReport(
                spec.secretHash(),
                storedState().orElse(null),
                applied,
                settled,
                cleaned.equals(applied),
                turn,
                activity));
        review(new RotationRules(spec, reports.snapshot(), lost));
    }

    private void coordinate(NodeSpec spec, KeyState ring, RotationRules rules, long now) throws IOException {
        if (!ring.equals(coordinated)) {
            coordinated = ring;
            waited.clear();
            allDoneFor = 0;
            lastRound = now;
        }
        long elapsed = now - lastRound;
        lastRound = now;
        Optional<Peer> awaited = rules.awaited(ring, this::isOverdue);
        if (awaited.isPresent()) {
            activity = rules.describeWait(awaited.get(), isOverdue(awaited.get()));
            waited.merge(awaited.get().host(), elapsed, Long::sum);
            allDoneFor = 0;
            turn = awaited.get().name();
            return;
        }
        allDoneFor += elapsed;
        boolean anotherIsDue = !ring.secretHash().equals(spec.secretHash());
        if (ring.stage() == Stage.RENEWING && allDoneFor < TOKEN_RELOAD.toNanos()) {
            activity = "waiting for the pods to read their new tokens";
        } else if (ring.stage() == Stage.RETIRING && !anotherIsDue && !rules.isCleaned(ring)) {
            activity = "updating the Secrets and the system pods";
        } else {
            KeyRing next = file.require().advance(spec.secretHash());
            file.offer(next);
            LOG.info(
                    "Key rotation: {}",
                    next.stage() == Stage.STABLE ? "Completed" : next.stage().activity());
        }
    }

    private boolean isOverdue(Peer node) {
        return waited.getOrDefault(node.host(), 0L) >= PATIENCE.toNanos();
    }

    private void review(RotationRules rules) throws IOException {
        NodeSpec spec = rules.spec();
        Optional<Peer> coordinator = rules.coordinator();
        if (coordinator.isEmpty()) {
            cleanupDue = false;
            if (storedState().filter(own -> !own.isFinalFor(spec.secretHash())).isPresent()) {
                progress = Optional.of("Waiting for a control-plane node that stays in the cluster to get the keys"
                        + (spec.controlPlane().stream().anyMatch(spec::isLeaving)
                                ? ". To keep a node that is being replaced, use op:cancel"
                                : ""));
            }
            return;
        }
        KeyState ring = rules.ringOf(coordinator.get());
        KeyReport report = rules.reports().keysOf(coordinator.get());
        boolean allRetired = ring.stage() == Stage.RETIRING
                && report.turn().isEmpty()
                && !report.activity().isEmpty();
        boolean current = applied.equals(ring.ids());
        cleanupDue = current && ring.version() > 0 && (allRetired || ring.stage() == Stage.STABLE);
        if (ring.isFinalFor(spec.secretHash())) {
            // A node that cannot start is a problem of its own, and must not keep the rotation open.
            boolean catchingUp = !current && !applied.equals(KeyState.Ids.NONE);
            progress = catchingUp ? Optional.of("Fetching the new keys") : Optional.empty();
        } else {
            String detail = cleanupDue && !cleanupProblem.isEmpty() ? cleanupProblem : report.activity();
            progress = Optional.of(ring.stage().activity() + (detail.isEmpty() ? "" : ": " + detail));
        }
    }

    /** Returns the keys in the node's configuration. Thread-safe. */
    public KeyState.Ids applied() {
        return applied;
    }

    /** Returns what a rotation is doing, or empty if there is none. Thread-safe. */
    public Optional<String> progress() {
        return progress;
    }

    /** Returns the cluster's keys; see {@link KeyRingFile#require}. Thread-safe. */
    public KeyRing ring() throws IOException {
        return file.require();
    }

    /** Stores the ring of a site backup; see {@link KeyRingFile#offer}. */
    public void restore(KeyRing ring) throws IOException {
        file.offer(ring);
    }

    /** Returns whether keys have been replaced, and no API server accepts the earlier ones. Thread-safe. */
    public boolean isCleanupDue() {
        return cleanupDue;
    }

    /** Removes earlier keys from the Kubernetes objects. */
    public interface Cleanup {
        /** Throws until it has finished. */
        void run(KeyRing ring) throws IOException;
    }

    /** Runs the cleanup if it is {@linkplain #isCleanupDue due}, and records the outcome. Thread-safe. */
    public void cleanIfDue(Cleanup cleanup) throws IOException {
        if (!cleanupDue) {
            return;
        }
        KeyRing ring = file.require();
        try {
            cleanup.run(ring);
            cleanupProblem = "";
            cleaned = ring.state().ids();
        } catch (IOException e) {
            cleanupProblem = String.valueOf(e.getMessage());
            throw e;
        }
    }
}
