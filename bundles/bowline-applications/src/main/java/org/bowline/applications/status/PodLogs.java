package org.bowline.applications.status;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.LogPage;
import org.bowline.applications.helm.Releases;
import org.bowline.applications.model.ApplicationEvent;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.applications.model.ApplicationStatus;
import org.bowline.applications.model.ApplicationStatus.Pod;
import org.bowline.applications.model.ApplicationStatus.Workload;
import org.bowline.applications.model.ReleaseName;
import org.bowline.applications.values.Redactor;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.kubernetes.client.api.ApiCalls;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Reads an application's logs and events, and removes its known secrets from them. Thread-safe. Calls block on the API
 * server.
 */
@Component(service = PodLogs.class)
public final class PodLogs {
    private static final int MAX_BYTES = 1 << 20;
    private static final long MAX_READ_EVENTS = 2000; // per namespace

    private final KubernetesAccess kubernetes;
    private final Releases releases;

    @Activate
    public PodLogs(@Reference KubernetesAccess kubernetes, @Reference Releases releases) {
        this.kubernetes = kubernetes;
        this.releases = releases;
    }

    /**
     * Which log to read.
     *
     * @param container one of the pod's containers
     * @param previous whether to read the container's previous run
     */
    public record Source(Pod pod, String container, boolean previous) {
        /**
         * @param container the container's name; empty for the pod's first container
         * @throws RefusedException {@code NOT_FOUND} unless the container belongs to the application
         */
        public static Source find(ApplicationStatus status, String pod, String container, boolean previous)
                throws RefusedException {
            return status.pods().stream()
                    .filter(one -> one.name().equals(pod))
                    .flatMap(one -> one.containers().stream()
                            .filter(name -> container.isEmpty() || name.equals(container))
                            .map(name -> new Source(one, name, previous)))
                    .findFirst()
                    .orElseThrow(() -> new RefusedException(
                            Refusal.NOT_FOUND, status.id() + " has no such pod or container; see app:status"));
        }
    }

    /**
     * @param after the cursor of the previous page, which is the time of its last line; empty for the last lines
     * @throws RefusedException {@code application-log-unavailable}
     */
    public LogPage read(ReleaseName release, Source source, int lines, String after) throws IOException {
        String text = fetch(source, lines, after);
        return page(redactor(currentRevisions(release)).apply(text), after);
    }

    private String fetch(Source source, int lines, String after) throws RefusedException {
        // The client's own method would first wait for the pod to become ready.
        String path =
                "/api/v1/namespaces/%s/pods/%s/log?timestamps=true&container=%s&previous=%b&tailLines=%d&limitBytes=%d"
                        .formatted(
                                source.pod().namespace(),
                                source.pod().name(),
                                source.container(),
                                source.previous(),
                                lines,
                                MAX_BYTES);
        String since = timestamp(after)
                .map(time -> "&sinceTime=" + time.truncatedTo(ChronoUnit.SECONDS))
                .orElse("");
        try {
            KubernetesClient api = kubernetes.api();
            return ApiCalls.get(() -> Optional.ofNullable(api.raw(path + since)))
                    .orElseThrow(
                            () -> new IOException("The pod " + source.pod().name() + " or its log no longer exists"));
        } catch (IOException e) {
            throw new RefusedException(ApplicationRefusals.LOG_UNAVAILABLE, String.valueOf(e.getMessage()), e);
        }
    }

    /** Removes the timestamps, and the lines up to the cursor. The API server filters only by whole seconds. */
    static LogPage page(String text, String after) {
        Optional<Instant> since = timestamp(after);
        List<String> found = new ArrayList<>();
        String cursor = after;
        for (String line : text.lines().toList()) {
            String[] parts = line.split(" ", 2);
            Optional<Instant> time = timestamp(parts[0]);
            if (time.isEmpty()) {
                found.add(line); // a message from the kubelet
            } else if (since.isEmpty() || time.get().isAfter(since.get())) {
                found.add(parts.length == 2 ? parts[1] : "");
                cursor = parts[0];
            }
        }
        return new LogPage(found, cursor);
    }

    private static Optional<Instant> timestamp(String text) {
        try {
            return Optional.of(Instant.parse(text));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    /** Returns the last lines of each container of the pods, with headings. An unavailable log is noted as such. */
    public List<String> summary(ReleaseName release, List<Pod> pods, int lines) throws IOException {
        List<String> all = new ArrayList<>();
        for (Pod pod : pods) {
            for (String container : pod.containers()) {
                all.add("==> %s, container %s (%s)".formatted(pod.name(), container, pod.status()));
                if (!pod.status().equals("Unknown")) { // a lost host would make each request time out
                    try {
                        all.addAll(read(release, new Source(pod, container, false), lines, "")
                                .lines());
                    } catch (RefusedException e) {
                        all.add(e.detail());
                    }
                }
            }
        }
        return all;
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
