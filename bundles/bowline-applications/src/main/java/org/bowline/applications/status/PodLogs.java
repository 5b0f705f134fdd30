package org.bowline.applications.status;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bowline.api.MemoryBudget;
import org.bowline.api.RefusedException;
import org.bowline.api.UntrustedText;
import org.bowline.api.cluster.LogPage;
import org.bowline.applications.helm.Releases;
import org.bowline.applications.model.ApplicationEvent;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.applications.model.ApplicationStatus;
import org.bowline.applications.model.ApplicationStatus.Health;
import org.bowline.applications.model.ApplicationStatus.Pod;
import org.bowline.applications.model.ApplicationStatus.Workload;
import org.bowline.applications.model.ChartNotes;
import org.bowline.applications.model.ReleaseName;
import org.bowline.applications.status.LogQuery.Source;
import org.bowline.applications.values.Redactor;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.kubernetes.client.api.ApiCalls;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Reads an application's logs, events and notes, and removes its known secrets from them. Thread-safe. Calls block on
 * the API server.
 */
@Component(service = PodLogs.class)
public final class PodLogs {
    private static final int MAX_BYTES = 4 << 20; // for each container
    private static final int TEXT_COPIES = 4; // while a log is received, decoded, redacted and split
    private static final int FIRST_BYTES = 64 << 10; // its copies need nothing from the shared memory pool
    private static final int GROWTH = 8;
    private static final int DEEP_LINES = 10_000; // for each container, in a search or a download
    private static final int MAX_CONTAINERS = 40; // in one page; each takes a request, and a place in the cursor
    private static final int MAX_NOTES = 64 << 10; // characters
    private static final long MAX_READ_EVENTS = 2000; // per namespace
    private static final Pattern CONTROLS = Pattern.compile("\\e\\[[0-9;]{0,20}m|[\\p{Cc}&&[^\\t\\n]]");

    private final KubernetesAccess kubernetes;
    private final Releases releases;

    @Activate
    public PodLogs(@Reference KubernetesAccess kubernetes, @Reference Releases releases) {
        this.kubernetes = kubernetes;
        this.releases = releases;
    }

    /**
     * Returns the newest lines of the selected containers, each after its pod's and container's name. A log that is
     * unavailable is noted once for each outage.
     *
     * @param after the cursor of the previous page; empty for the last lines
     * @throws RefusedException {@code NOT_FOUND} if the first page names a pod or container that does not exist
     */
    public LogPage read(ApplicationStatus status, LogQuery query, int lines, String after) throws IOException {
        MergedLog log = new MergedLog(query, lines, after);
        if (status.health() == Health.UNKNOWN) {
            log.addUnavailable(whyUnknown(status));
            return log.page();
        }
        List<Source> sources;
        try {
            sources = query.sources(status);
        } catch (RefusedException e) {
            if (after.isEmpty()) {
                throw e;
            }
            return new LogPage(List.of(), after); // the pods that are being followed may return
        }
        Redactor redactor = redactor(currentRevisions(status.release()));
        int tail = query.search().isEmpty() ? Math.max(1, lines) : DEEP_LINES; // one line gives the position
        for (Source source : sources.subList(0, Math.min(sources.size(), MAX_CONTAINERS))) {
            try (MemoryBudget budget = MemoryBudget.open("The log")) {
                log.add(source, redactor.apply(fetch(source, query.previous(), tail, log.position(source), budget)));
            } catch (RefusedException e) {
                log.addUnavailable(source, redactor.apply(e.detail()));
            }
        }
        if (sources.size() > MAX_CONTAINERS) {
            log.addOmitted(MAX_CONTAINERS, sources.size());
        }
        return log.page();
    }

    private static String whyUnknown(ApplicationStatus status) {
        return "The pods are unknown. " + status.problems().get(0).detail();
    }

    /** Writes a log file. It does not close the stream. */
    public interface Download {
        /** @throws RefusedException {@code memory-busy}; the file is then incomplete */
        void writeTo(OutputStream out) throws IOException;
    }

    /**
     * Returns the last 10 000 lines of each selected container, with headings and timestamps, as UTF-8. A log that
     * Kubernetes cannot provide is noted as such.
     *
     * @throws RefusedException {@code NOT_FOUND} if the query names a pod or container that does not exist, or
     *     {@code application-log-unavailable} if the application's pods are unknown
     */
    public Download download(ApplicationStatus status, LogQuery query) throws IOException {
        if (status.health() == Health.UNKNOWN) {
            throw new RefusedException(ApplicationRefusals.LOG_UNAVAILABLE, whyUnknown(status));
        }
        List<Source> sources = query.sources(status);
        Redactor redactor = redactor(currentRevisions(status.release()));
        return out -> {
            Writer writer = new OutputStreamWriter(out, StandardCharsets.UTF_8);
            for (Source source : sources) {
                writer.write(heading(source) + "\n");
                for (String line : lastLines(source, query, DEEP_LINES, redactor)) {
                    writer.write(CONTROLS.matcher(line).replaceAll("") + "\n");
                }
            }
            writer.flush();
        };
    }

    /** Returns the last lines of each container of the pods, with headings. An unavailable log is noted as such. */
    public List<String> summary(ReleaseName release, List<Pod> pods, int lines) throws IOException {
        Redactor redactor = redactor(currentRevisions(release));
        List<String> all = new ArrayList<>();
        for (Pod pod : pods) {
            for (String container : pod.containers()) {
                Source source = new Source(pod, container);
                all.add(heading(source));
                try {
                    all.addAll(new LogPage(lastLines(source, LogQuery.ALL, lines, redactor), "").lines());
                } catch (RefusedException e) { // the other logs are still useful
                    all.add(e.detail());
                }
            }
        }
        return all;
    }

    private static String heading(Source source) {
        return "==> %s, container %s (%s)"
                .formatted(source.pod().name(), source.container(), source.pod().status());
    }

    /** @throws RefusedException if the memory is busy */
    private List<String> lastLines(Source source, LogQuery query, int lines, Redactor redactor)
            throws RefusedException {
        try (MemoryBudget budget = MemoryBudget.open("The log")) {
            String text = fetch(source, query.previous(), lines, Optional.empty(), budget);
            return MergedLog.split(redactor.apply(text)).stream()
                    .filter(line -> MergedLog.selects(query, line))
                    .toList();
        } catch (RefusedException e) {
            if (!e.reason().is(ApplicationRefusals.LOG_UNAVAILABLE)) {
                throw e;
            }
            return List.of(redactor.apply(e.detail()));
        }
    }

    /**
     * The memory is charged before the size of a log is known. So this requests a small part first, which suffices for
     * most logs and for following one, and repeats the request with larger limits only as needed.
     */
    private String fetch(Source source, boolean previous, int lines, Optional<Instant> since, MemoryBudget budget)
            throws RefusedException {
        Pod pod = source.pod();
        if (pod.status().equals("Unknown")) { // each request would time out
            throw new RefusedException(ApplicationRefusals.LOG_UNAVAILABLE, pod.hostName() + " is unreachable");
        }
        String parameters =
                "timestamps=true&container=%s&previous=%b&tailLines=%d".formatted(source.container(), previous, lines)
                        + since.map(time -> "&sinceTime=" + time.truncatedTo(ChronoUnit.SECONDS))
                                .orElse("");
        int maxBytes = lines > LogPage.MAX_LINES ? MAX_BYTES : MAX_BYTES / 4;
        int limit = 0;
        String text;
        do {
            int larger = limit == 0 ? FIRST_BYTES : Math.min(limit * GROWTH, maxBytes);
            budget.charge((long) TEXT_COPIES * (larger - limit));
            limit = larger;
            text = request(pod, parameters + "&limitBytes=" + limit);
            if (text.getBytes(StandardCharsets.UTF_8).length < limit) {
                return text;
            }
        } while (limit < maxBytes);
        // The last line is incomplete, so it may end in a part of a secret, which would not be recognised.
        return text.substring(0, text.lastIndexOf('\n') + 1) + "Later lines exceed the limit of " + (maxBytes >> 20)
                + " MiB.";
    }

    /** The client's own method would first wait for the pod to become ready. */
    private String request(Pod pod, String parameters) throws RefusedException {
        String path = "/api/v1/namespaces/%s/pods/%s/log?%s".formatted(pod.namespace(), pod.name(), parameters);
        try {
            KubernetesClient api = kubernetes.api();
            return ApiCalls.get(() -> Optional.ofNullable(api.raw(path)))
                    .orElseThrow(() -> new IOException("The pod " + pod.name() + " or its log no longer exists"));
        } catch (IOException e) {
            throw new RefusedException(ApplicationRefusals.LOG_UNAVAILABLE, String.valueOf(e.getMessage()), e);
        }
    }

    /** Returns the notes of the installed revision's chart. */
    public ChartNotes notes(ReleaseName release) throws IOException {
        List<Releases.Stored> revisions = currentRevisions(release);
        Optional<Releases.Stored> current = Releases.current(revisions);
        String text = current.isEmpty() ? "" : redactor(revisions).apply(releases.notes(current.get()));
        String shortened = UntrustedText.wellFormed(text.substring(0, Math.min(text.length(), MAX_NOTES)));
        return new ChartNotes(CONTROLS.matcher(shortened).replaceAll("").strip());
    }

    /** Returns the recent events of the application's objects and pods, newest first. */
    public List<ApplicationEvent> events(ApplicationStatus status) throws IOException {
        return readEvents(status, Map.of());
    }

    /** Like {@link #events}, but returns only the warnings. */
    public List<ApplicationEvent> warnings(ApplicationStatus status) throws IOException {
        return readEvents(status, Map.of("type", "Warning"));
    }

    private static List<String> namespaces(ApplicationStatus status) {
        return Stream.concat(
                        Stream.of(status.namespace()),
                        status.workloads().stream().map(Workload::namespace))
                .distinct()
                .toList();
    }

    private List<ApplicationEvent> readEvents(ApplicationStatus status, Map<String, String> fields) throws IOException {
        List<Releases.Stored> revisions = currentRevisions(status.release());
        Set<String> names = new HashSet<>();
        for (Releases.Stored stored : revisions.stream().limit(2).toList()) {
            releases.read(stored).rendered().resources().forEach(one -> names.add(one.name()));
        }
        status.volumes().forEach(one -> names.add(one.claim()));
        EventList events = new EventList(status.release(), names, redactor(revisions));
        for (String namespace : namespaces(status)) {
            boolean complete = ApiCalls.forEach(
                    kubernetes.api().v1().events().inNamespace(namespace).withFields(fields),
                    MAX_READ_EVENTS,
                    events::add);
            if (!complete) {
                events.addTruncationNotice(namespace, MAX_READ_EVENTS);
            }
        }
        return events.newestFirst();
    }

    /** A stale cache may lack a revision whose secrets must be removed. */
    private List<Releases.Stored> currentRevisions(ReleaseName release) throws IOException {
        return kubernetes.state().isStale() ? releases.of(release) : releases.cached(release);
    }

    /** Covers all revisions, because a pod may have been started with an earlier password. */
    private Redactor redactor(List<Releases.Stored> revisions) throws IOException {
        Set<String> secrets = new HashSet<>();
        for (Releases.Stored stored : revisions) {
            releases.read(stored).secrets().forEach(secrets::add);
        }
        return new Redactor(secrets);
    }
}
