package org.bowline.snapshots;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.group.Group;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.snapshots.VolumeStatus.State;
import org.bowline.snapshots.control.ClusterVolumes;
import org.bowline.snapshots.control.Snapshotter;
import org.bowline.snapshots.state.Job;
import org.bowline.snapshots.state.Jobs;
import org.bowline.snapshots.state.Policy;
import org.bowline.snapshots.state.Snapshot;
import org.bowline.snapshots.state.SnapshotCatalog;
import org.bowline.snapshots.state.SnapshotRefusals;
import org.bowline.spi.metrics.MetricSource;
import org.bowline.spi.metrics.Metrics;
import org.bowline.spi.monitoring.SiteCheck;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the protection of the volumes on a control-plane node. Thread-safe. Owns the thread
 * {@code bowline-snapshots-status}.
 */
@Component(
        immediate = true,
        service = {VolumeMonitor.class, SiteCheck.class, MetricSource.class})
public final class VolumeMonitor implements SiteCheck, MetricSource {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeMonitor.class);
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final Duration STALE = Duration.ofSeconds(30);

    private final KubernetesAccess kubernetes;
    private final Group group;
    private final SnapshotCatalog catalog;
    private final Jobs jobs;
    private final Snapshotter snapshotter;
    private final ReconcileLoop loop = new ReconcileLoop("bowline-snapshots-status", this::round);
    private final Subscription watch;
    private volatile List<VolumeStatus> latest = List.of();
    private volatile long readAt = System.nanoTime() - STALE.toNanos();

    @Activate
    public VolumeMonitor(
            @Reference KubernetesAccess kubernetes,
            @Reference Group group,
            @Reference SnapshotCatalog catalog,
            @Reference Jobs jobs,
            @Reference Snapshotter snapshotter) {
        this.kubernetes = kubernetes;
        this.group = group;
        this.catalog = catalog;
        this.jobs = jobs;
        this.snapshotter = snapshotter;
        watch = group.watch(() -> {
            if (latest.isEmpty() && kubernetes.clusterId().isPresent()) {
                loop.wake();
            }
        });
        loop.start();
    }

    @Deactivate
    void close() {
        watch.close();
        loop.close();
    }

    private Duration round() {
        try {
            latest = volumes();
        } catch (RefusedException e) {
            LOG.trace("This host does not monitor the volumes: {}", e.detail());
            latest = List.of();
        }
        readAt = System.nanoTime();
        return latest.isEmpty() && kubernetes.clusterId().isEmpty() ? ReconcileLoop.IDLE : INTERVAL;
    }

    /**
     * Returns the cluster's volumes, sorted by claim. Blocks on the API server.
     *
     * @throws RefusedException {@code USE_THE_LEADER} if the group has a cluster, and this is not a control-plane node
     */
    public List<VolumeStatus> volumes() throws RefusedException {
        try {
            return kubernetes.clusterId().isEmpty() ? List.of() : read();
        } catch (IOException e) {
            if (e instanceof RefusedException refused && refused.refusal() == Refusal.USE_THE_LEADER) {
                throw refused;
            }
            return unknown(SnapshotRefusals.detail(e));
        }
    }

    private List<VolumeStatus> read() throws IOException {
        ClusterVolumes cluster = snapshotter.cluster();
        Policy policy = snapshotter.policy();
        Map<String, Long> sizes = new HashMap<>();
        kubernetes.volumes().forEach(one -> sizes.put(one.name(), one.bytes()));
        List<VolumeStatus> all = new ArrayList<>();
        for (ClusterVolumes.Volume volume : cluster.volumes()) {
            String name = volume.source().volume();
            String namespace = volume.source().namespace();
            List<Snapshot> snapshots = catalog.ofVolume(name);
            if (volume.bound() || sizes.containsKey(name)) {
                all.add(new Protection(
                                cluster, policy, volume, snapshots, catalog.failure(namespace), group.view()::name)
                        .status(
                                sizes.getOrDefault(
                                        name,
                                        snapshots.isEmpty()
                                                ? 0
                                                : snapshots.get(0).contents().bytes()),
                                jobs.running(namespace).map(Job::activity).orElse("")));
            }
        }
        all.sort(Comparator.comparing(VolumeStatus::claim).thenComparing(VolumeStatus::state));
        return all;
    }

    private List<VolumeStatus> unknown(String reason) {
        return kubernetes.volumes().stream()
                .map(one -> new VolumeStatus(
                        one.claim(),
                        one.name(),
                        one.hostName(),
                        one.bytes(),
                        State.UNKNOWN,
                        Optional.empty(),
                        "The protection of the volume " + one.claim() + " is unknown. " + reason,
                        "Check the Cluster page.",
                        ""))
                .toList();
    }

    /** Returns the last status of each claim. */
    private Stream<VolumeStatus> inUse() {
        Set<String> claims = new HashSet<>();
        return (System.nanoTime() - readAt < STALE.toNanos() ? latest : unknown("The Kubernetes API does not respond"))
                .stream()
                        .filter(one -> one.state() != State.REPLACED
                                && one.state() != State.UNUSED
                                && claims.add(one.claim()));
    }

    @Override
    public List<Finding> problems() {
        return inUse().filter(one -> !one.problem().isEmpty())
                .map(one -> new Finding(
                        "volume/" + one.claim(),
                        new Reason(one.problem(), one.fix()),
                        "/volumes",
                        false,
                        one.state() != State.DEGRADED))
                .toList();
    }

    @Override
    public void collect(Metrics metrics) {
        inUse().forEach(volume -> {
            String[] labels = {"claim", volume.claim()};
            metrics.gauge(
                    "bowline_volume_bytes", "The approximate size of the volume's files.", volume.bytes(), labels);
            metrics.gauge(
                    "bowline_volume_protected",
                    "Whether the volume is available, and another node is known to have a recent snapshot.",
                    volume.state() == State.PROTECTED || volume.state() == State.DEGRADED ? 1 : 0,
                    labels);
            metrics.gauge(
                    "bowline_volume_copies",
                    "The reachable copies of the newest copied snapshot.",
                    volume.newest().map(one -> one.copies().size()).orElse(0),
                    labels);
            volume.newest()
                    .ifPresent(one -> metrics.gauge(
                            "bowline_volume_copy_age_seconds",
                            "The age of the newest copied snapshot.",
                            Duration.between(one.time(), Instant.now()).abs().toSeconds(),
                            labels));
        });
        Optional.ofNullable(catalog.copies().reports().get(group.view().self()))
                .ifPresent(own -> metrics.gauge(
                        "bowline_snapshot_store_bytes",
                        "The disk space that snapshots use on this host.",
                        own.usedBytes()));
    }
}
