package org.bowline.volumes;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.group.Group;
import org.bowline.base.operation.Run;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.spi.metrics.MetricSource;
import org.bowline.spi.metrics.Metrics;
import org.bowline.spi.monitoring.AreaSummary;
import org.bowline.spi.monitoring.SharedCause;
import org.bowline.spi.monitoring.SiteCheck;
import org.bowline.volumes.VolumeStatus.State;
import org.bowline.volumes.control.ClusterReader;
import org.bowline.volumes.control.ClusterVolumes;
import org.bowline.volumes.state.Job;
import org.bowline.volumes.state.Jobs;
import org.bowline.volumes.state.SnapshotCatalog;
import org.bowline.volumes.state.SnapshotRefusals;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the state of the volumes on a control-plane node, or on any host without a cluster. Thread-safe and
 * non-blocking.
 */
@Component(service = {VolumeMonitor.class, SiteCheck.class, MetricSource.class})
public final class VolumeMonitor implements SiteCheck, MetricSource {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeMonitor.class);
    private static final Duration REUSE = Duration.ofSeconds(30); // copies become too old without any event

    private final KubernetesAccess kubernetes;
    private final Group group;
    private final SnapshotCatalog catalog;
    private final Jobs jobs;
    private final ClusterReader reader;
    private final SpaceMonitor space;
    private volatile @Nullable Assessment last;

    /** @param revision the group's revision, which covers the jobs and failures */
    private record Assessment(long revision, ClusterVolumes cluster, long nanoTime, List<VolumeStatus> volumes) {
        boolean appliesTo(long currentRevision, ClusterVolumes current) {
            return revision == currentRevision
                    && cluster.equals(current)
                    && System.nanoTime() - nanoTime < REUSE.toNanos();
        }
    }

    private record Listing(List<VolumeStatus> items, Optional<Long> ageSeconds) {}

    @Activate
    public VolumeMonitor(
            @Reference KubernetesAccess kubernetes,
            @Reference Group group,
            @Reference SnapshotCatalog catalog,
            @Reference Jobs jobs,
            @Reference ClusterReader reader,
            @Reference SpaceMonitor space) {
        this.kubernetes = kubernetes;
        this.group = group;
        this.catalog = catalog;
        this.jobs = jobs;
        this.reader = reader;
        this.space = space;
    }

    /**
     * Returns the volumes of all hosts. Their state is unknown while the cache is missing or stale.
     *
     * @throws RefusedException {@code USE_THE_LEADER} if the group has a cluster, and this is not a control-plane node
     */
    public VolumeList volumes() throws RefusedException {
        Listing list = protection();
        Set<String> deleted = new TreeSet<>(catalog.index().claims());
        list.items().forEach(volume -> deleted.remove(volume.claim()));
        return new VolumeList(space.markStopped(list.items()), List.copyOf(deleted), list.ageSeconds());
    }

    /** Ignores whether a volume is stopped, for which {@link SpaceMonitor} sends the alert. */
    private Listing protection() throws RefusedException {
        Optional<Long> age = Optional.empty();
        if (!reader.hasCluster()) {
            return new Listing(reader.recorded().all().isEmpty() ? List.of() : assess(reader.withoutCluster()), age);
        }
        try {
            age = Optional.of(kubernetes.state().age().toSeconds());
            return new Listing(current(), age);
        } catch (IOException e) {
            if (e instanceof RefusedException refused && refused.reason().is(Refusal.USE_THE_LEADER)) {
                throw refused;
            }
            return new Listing(unconfirmed(e), age);
        }
    }

    private List<VolumeStatus> current() throws IOException {
        long revision = group.view().revision();
        ClusterVolumes cluster = reader.cached();
        Assessment known = last;
        if (known == null || !known.appliesTo(revision, cluster)) {
            known = new Assessment(revision, cluster, System.nanoTime(), assess(cluster));
            last = known;
        }
        return known.volumes();
    }

    private List<VolumeStatus> assess(ClusterVolumes cluster) {
        return list(cluster, one -> one.status(jobIn(one.volume().source().namespace())));
    }

    private @Nullable Job jobIn(String namespace) {
        return jobs.running(namespace).map(Run::state).orElse(null);
    }

    private List<VolumeStatus> unconfirmed(IOException cause) throws RefusedException {
        String fix =
                cause instanceof RefusedException refused ? refused.reason().fix() : "Check the Cluster page.";
        Reason reason = new Reason(SnapshotRefusals.detail(cause), fix);
        return list(reader.withoutCluster(), one -> one.unconfirmed(reason));
    }

    private List<VolumeStatus> list(ClusterVolumes cluster, Function<Protection, VolumeStatus> status) {
        Instant now = Instant.now();
        return cluster.volumes().all().stream()
                .map(volume -> new Protection(
                        cluster, volume, catalog.failure(volume.source().namespace()), now))
                .map(status)
                .sorted(Comparator.comparing(VolumeStatus::claim).thenComparing(VolumeStatus::state))
                .toList();
    }

    private List<VolumeStatus> monitored() {
        try {
            return group.view().voter() ? protection().items() : List.of();
        } catch (RefusedException e) {
            LOG.trace("This host does not monitor the volumes: {}", e.detail());
            return List.of();
        }
    }

    @Override
    public List<Finding> problems() {
        return findings(monitored());
    }

    /**
     * Reports one unrecorded volume for each host, because a hostile host can invent any number. The volumes that need
     * a site backup share one finding. Those that a job is changing come last, because an incident has only one button.
     */
    static List<Finding> findings(List<VolumeStatus> volumes) {
        Map<String, Finding> findings = new LinkedHashMap<>();
        List<VolumeStatus> needingBackup = new ArrayList<>();
        List<VolumeStatus> idleFirst = volumes.stream()
                .sorted(Comparator.comparing(volume -> !volume.activity().isEmpty()))
                .toList();
        for (VolumeStatus volume : idleFirst) {
            String key = volume.state() == State.UNRECORDED
                    ? "unrecorded-volume/" + volume.hostName()
                    : "volume/" + volume.claim();
            volume.problem().ifPresent(reason -> {
                if (reason.is(SnapshotRefusals.KEY_NOT_BACKED_UP)) {
                    needingBackup.add(volume);
                } else {
                    findings.putIfAbsent(key, finding(key, volume, reason));
                }
            });
        }
        List<Finding> all = new ArrayList<>(findings.values());
        if (!needingBackup.isEmpty()) {
            all.add(backupNeeded(needingBackup));
        }
        return all;
    }

    private static Finding backupNeeded(List<VolumeStatus> volumes) {
        String claims =
                AreaSummary.names(volumes.stream().map(VolumeStatus::claim).toList());
        Reason cause = volumes.get(0).problem().orElseThrow();
        Reason reason =
                new Reason(cause.refusal(), "A site backup is needed to protect " + claims + ". " + cause.detail());
        return new Finding("snapshot-key", reason, "/backups?now", false, false, "Back up the site");
    }

    private static Finding finding(String subject, VolumeStatus volume, Reason reason) {
        boolean alert = volume.state() != State.DEGRADED;
        String page = "/volumes?claim=" + URLEncoder.encode(volume.claim(), StandardCharsets.UTF_8);
        boolean restorable = volume.state() == State.UNAVAILABLE
                && SharedCause.LOST_HOST.explains(reason)
                && volume.newest().isPresent();
        if (!restorable) {
            return new Finding(subject, reason, page, false, alert);
        }
        return volume.activity().isEmpty()
                ? new Finding(subject, reason, page + "&restore", false, alert, "Restore the volume")
                : new Finding(subject, reason, page, false, alert, "Show the progress");
    }

    @Override
    public Optional<AreaSummary> summary() {
        try {
            return Optional.of(ProtectionSummary.of(volumes().items(), claimsOfRunningJobs()));
        } catch (RefusedException e) {
            return Optional.of(AreaSummary.unknown(AreaSummary.Area.DATA_PROTECTION, e.detail()));
        }
    }

    private Set<String> claimsOfRunningJobs() {
        return jobs.all().stream()
                .filter(run -> !run.finished())
                .flatMap(run -> run.state().claims().stream())
                .collect(Collectors.toSet());
    }

    @Override
    public void collect(Metrics metrics) {
        space.markStopped(monitored()).stream()
                .filter(ProtectionSummary::isInUse)
                .forEach(volume -> {
                    String[] labels = {"claim", volume.claim()};
                    volume.bytes()
                            .ifPresent(bytes -> metrics.gauge(
                                    "bowline_volume_bytes",
                                    "The approximate size of the volume's files.",
                                    bytes,
                                    labels));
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
                                    Duration.between(one.time(), Instant.now())
                                            .abs()
                                            .toSeconds(),
                                    labels));
                });
        Optional.ofNullable(catalog.copies().reports().get(group.view().self()))
                .ifPresent(own -> metrics.gauge(
                        "bowline_snapshot_store_bytes",
                        "The disk space that snapshots use on this host.",
                        own.usedBytes()));
    }
}
