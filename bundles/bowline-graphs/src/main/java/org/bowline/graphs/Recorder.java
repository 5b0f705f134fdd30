package org.bowline.graphs;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.bowline.api.DisplayName;
import org.bowline.api.Refusal;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Member;
import org.bowline.api.identity.Host;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Presence;
import org.bowline.api.peers.PresenceReport;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.graphs.source.ApplicationSampler;
import org.bowline.graphs.source.HostSampler;
import org.bowline.graphs.source.ObservedApplication;
import org.bowline.graphs.source.PodUsage;
import org.bowline.graphs.source.ReportedUsage;
import org.bowline.graphs.store.GraphStore;
import org.bowline.graphs.store.Metric;
import org.bowline.graphs.store.Range;
import org.bowline.graphs.store.Subject;
import org.bowline.graphs.store.SubjectKind;
import org.bowline.graphs.store.TimeSeries;
import org.bowline.spi.metrics.MetricSource;
import org.bowline.volumes.api.Volumes;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes samples once a minute, and serves the graphs that this host has recorded. Every host records itself, and what
 * the others report, so that a lost leader has graphs too. Each voter also records the applications and volumes, so
 * their history survives the loss of one.
 *
 * <p>Thread-safe. Reading does not block. Owns the thread {@code bowline-graphs}.
 */
@Component(immediate = true, service = Recorder.class)
public final class Recorder {
    static final RefusalType TOO_MANY = RefusalType.of(
            "graphs-too-many", 409, "No graphs are recorded", "Use Prometheus to monitor a site of this size.");

    private static final Logger LOG = LoggerFactory.getLogger(Recorder.class);
    private static final Duration FIRST_INTERVAL = Duration.ofSeconds(5);
    private static final int MAX_PODS = 200;

    @Reference(
            cardinality = ReferenceCardinality.MULTIPLE,
            policy = ReferencePolicy.DYNAMIC,
            target = "(" + MetricSource.MODULE + "=org.bowline.applications)")
    volatile List<MetricSource> applicationMetrics = List.of();

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable Volumes volumes;

    private final Group group;
    private final Presence presence;
    private final KubernetesAccess kubernetes;
    private final GraphStore store;
    private final ReconcileLoop loop = new ReconcileLoop("bowline-graphs", this::round);
    private volatile Map<String, ApplicationSampler.Sample> latest = Map.of();

    // Confined to the loop's thread.
    private final HostSampler hostSampler;
    private final ApplicationSampler applicationSampler;
    private boolean started;
    private boolean hostFailing;

    @Activate // no threads run until start()
    public Recorder(
            @Reference Group group,
            @Reference Presence presence,
            @Reference Host host,
            @Reference KubernetesAccess kubernetes) {
        this(
                group,
                presence,
                new GraphStore(host.data().resolve("graphs/history.zip"), InstantSource.system()),
                new HostSampler(host.data(), Path.of("/"), System::nanoTime),
                kubernetes);
    }

    Recorder(Group group, Presence presence, GraphStore store, HostSampler hostSampler, KubernetesAccess kubernetes) {
        this.group = group;
        this.presence = presence;
        this.store = store;
        this.hostSampler = hostSampler;
        this.kubernetes = kubernetes;
        applicationSampler = new ApplicationSampler(kubernetes);
    }

    @Activate
    void start() {
        loop.start();
    }

    @Deactivate
    void stop() {
        loop.close();
        store.close();
    }

    /** Takes and stores one set of samples, and returns the time until the next. */
    Duration round() {
        GroupView view = group.view();
        Map<Subject, Map<Metric, Double>> samples = new LinkedHashMap<>();
        samples.put(new Subject(SubjectKind.HOST, view.self().value()), sampleHost());
        if (!started) { // CPU and network usage need an earlier reading
            started = true;
            return FIRST_INTERVAL;
        }
        samples.putAll(sampleOtherHosts(view));
        latest = view.voter() ? sampleApplications() : Map.of();
        latest.forEach((id, sample) -> samples.put(new Subject(SubjectKind.APPLICATION, id), sample.values()));
        if (view.voter()) {
            samples.putAll(sampleVolumes());
        }
        store.record(samples);
        if (view.hasState()) {
            deleteObsolete(view, samples.keySet());
        }
        return store.untilNextRound();
    }

    /** An unlinked host must keep nothing of its former group, which includes the applications and volumes. */
    private void deleteObsolete(GroupView view, Set<Subject> existing) {
        List<Subject> obsolete = new ArrayList<>(store.subjects(SubjectKind.HOST));
        if (view.members().size() == 1 && kubernetes.clusterId().isEmpty()) {
            obsolete.addAll(store.subjects(SubjectKind.APPLICATION));
            obsolete.addAll(store.subjects(SubjectKind.VOLUME));
        }
        obsolete.removeAll(existing);
        if (!obsolete.isEmpty()) {
            store.delete(obsolete);
        }
    }

    private Map<Metric, Double> sampleHost() {
        try {
            Map<Metric, Double> sample = hostSampler.sample();
            hostFailing = false;
            return sample;
        } catch (IOException e) {
            if (!hostFailing) {
                LOG.warn("Cannot measure this host, so its graphs get a gap: {}", e.toString());
            }
            hostFailing = true;
            return Map.of();
        }
    }

    /** The voters come first, so that they get a place in the store of a very large site. */
    private Map<Subject, Map<Metric, Double>> sampleOtherHosts(GroupView view) {
        Map<HostId, PresenceReport> reports = presence.reports();
        List<HostId> others = view.members().stream()
                .map(Member::id)
                .filter(host -> !host.equals(view.self()))
                .sorted(Comparator.comparing(host -> !view.voters().contains(host)))
                .toList();
        Map<Subject, Map<Metric, Double>> samples = new LinkedHashMap<>();
        for (HostId host : others) {
            PresenceReport report = reports.get(host);
            samples.put(
                    new Subject(SubjectKind.HOST, host.value()), report == null ? Map.of() : ReportedUsage.of(report));
        }
        return samples;
    }

    private Map<String, ApplicationSampler.Sample> sampleApplications() {
        try {
            return applicationSampler.sample(applications());
        } catch (IOException | RuntimeException e) { // another module's failure must not cost the other graphs
            LOG.warn("Cannot measure the applications, so their graphs get a gap", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return Map.of();
    }

    private Map<Subject, Map<Metric, Double>> sampleVolumes() {
        try {
            return sizesOf(currentVolumes());
        } catch (RuntimeException e) { // another module's failure must not cost the other graphs
            LOG.warn("Cannot measure the volumes, so their graphs get a gap", e);
            return Map.of();
        }
    }

    /** The last size that an unreachable host reported is no measurement. */
    private Map<Subject, Map<Metric, Double>> sizesOf(List<Volumes.Volume> current) {
        Map<HostId, PresenceReport> reports = presence.reports();
        Map<Subject, Map<Metric, Double>> samples = new LinkedHashMap<>();
        for (Volumes.Volume volume : current) {
            PresenceReport report = reports.get(volume.host());
            Map<Metric, Double> sample = volume.bytes()
                    .filter(bytes -> report != null && report.reachable())
                    .map(bytes -> Map.of(Metric.SIZE, (double) bytes))
                    .orElse(Map.of());
            samples.put(new Subject(SubjectKind.VOLUME, volume.claim()), sample);
        }
        return samples;
    }

    private List<ObservedApplication> applications() throws IOException {
        return ObservedApplication.read(List.copyOf(applicationMetrics));
    }

    private List<Volumes.Volume> currentVolumes() {
        Volumes service = volumes;
        return service == null ? List.of() : service.current();
    }

    /** Includes this host, which is no member while it waits for the group's state. */
    List<HostId> hosts() {
        GroupView view = group.view();
        return Stream.concat(Stream.of(view.self()), view.members().stream().map(Member::id))
                .distinct()
                .toList();
    }

    /** Returns the ids of the subjects that exist now, whether or not they have a history yet. */
    List<String> existing(SubjectKind kind) throws IOException {
        return switch (kind) {
            case HOST -> hosts().stream().map(HostId::value).toList();
            case APPLICATION ->
                applications().stream().map(ObservedApplication::id).toList();
            case VOLUME -> currentVolumes().stream().map(Volumes.Volume::claim).toList();
        };
    }

    /**
     * Returns the graph of a subject that exists, or that still has a history.
     *
     * @param name see {@link Subject#id}. An application's namespace can be omitted if its name is unique
     * @throws RefusedException {@code NOT_FOUND}, or {@link #TOO_MANY} if the subject is beyond the store's limit
     */
    Graph graph(SubjectKind kind, String name, Range range) throws IOException {
        List<String> existing = existing(kind);
        List<String> named =
                existing.stream().filter(id -> id.startsWith(name + "@")).toList();
        Subject subject = new Subject(kind, named.size() == 1 ? named.get(0) : name);
        if (!store.subjects(kind).contains(subject)) {
            if (!existing.contains(subject.id())) {
                throw new RefusedException(
                        Refusal.NOT_FOUND,
                        "No %s is named %s".formatted(kind.label(), DisplayName.sanitise(name, 120)));
            }
            if (recorded(kind).size() >= kind.limit()) {
                throw new RefusedException(
                        TOO_MANY, "Only %d %ss can have graphs".formatted(kind.limit(), kind.label()));
            }
        }
        return graph(subject, range);
    }

    /** Returns the subjects that exist and have a history, sorted by id. */
    List<Subject> recorded(SubjectKind kind) throws IOException {
        Set<String> existing = Set.copyOf(existing(kind));
        return store.subjects(kind).stream()
                .filter(subject -> existing.contains(subject.id()))
                .toList();
    }

    /** Returns a subject's points, which are all gaps if it has no history. */
    List<Graph.Series> series(Subject subject, Range range) {
        return series(store.read(subject, range));
    }

    private static List<Graph.Series> series(TimeSeries points) {
        return points.values().entrySet().stream()
                .map(entry -> Graph.Series.of(entry.getKey().id(), entry.getValue()))
                .toList();
    }

    private Graph graph(Subject subject, Range range) {
        TimeSeries points = store.read(subject, range);
        GroupView view = group.view();
        Instant start = points.end().minusSeconds(range.seconds());
        return new Graph(
                subject.id(),
                view.name(view.self()),
                subject.kind() == SubjectKind.HOST
                        && !subject.id().equals(view.self().value()),
                points.end(),
                range.step(),
                series(points),
                subject.kind() == SubjectKind.APPLICATION ? pods(subject.id()) : List.of(),
                subject.kind() == SubjectKind.VOLUME ? snapshots(subject.id(), start) : List.of());
    }

    private List<PodUsage> pods(String application) {
        ApplicationSampler.Sample sample = latest.get(application);
        List<PodUsage> pods = sample == null ? List.of() : sample.pods();
        return pods.stream()
                .sorted(Comparator.comparingLong(PodUsage::memoryBytes).reversed())
                .limit(MAX_PODS)
                .toList();
    }

    private List<Instant> snapshots(String claim, Instant start) {
        Volumes service = volumes;
        List<Volumes.SavedData> all = service == null ? List.of() : service.snapshots();
        return all.stream()
                .filter(snapshot -> snapshot.claim().equals(claim))
                .map(Volumes.SavedData::time)
                .filter(start::isBefore)
                .sorted()
                .toList();
    }
}
