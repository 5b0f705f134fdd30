package org.bowline.applications.status;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.LogPage;
import org.bowline.applications.helm.Releases;
import org.bowline.applications.model.ApplicationEvent;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.applications.model.ApplicationStatus;
import org.bowline.applications.model.ApplicationStatus.Pod;
import org.bowline.applications.model.ReleaseName;
import org.bowline.applications.values.Redactor;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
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
    private static final int MAX_EVENTS = 100;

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
        Optional<Instant> since = after.isEmpty() ? Optional.empty() : timestamp(after);
        String path =
                "/api/v1/namespaces/%s/pods/%s/log?timestamps=true&container=%s&previous=%b&tailLines=%d&limitBytes=%d"
                        .formatted(
                                source.pod().namespace(),
                                source.pod().name(),
                                source.container(),
                                source.previous(),
                                lines,
                                MAX_BYTES);
        String text;
        try {
            text = kubernetes
                    .client()
                    .text(path
                            + since.map(time -> "&sinceTime=" + time.truncatedTo(ChronoUnit.SECONDS))
                                    .orElse(""));
        } catch (IOException e) {
            throw new RefusedException(ApplicationRefusals.LOG_UNAVAILABLE, String.valueOf(e.getMessage()), e);
        }
        List<String> found = new ArrayList<>();
        String cursor = after;
        for (String line : redactor(release).apply(text).lines().toList()) {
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
        Set<String> names = new HashSet<>();
        Set<String> namespaces = new TreeSet<>(Set.of(status.namespace()));
        for (Releases.Stored stored :
                releases.of(status.release()).stream().limit(2).toList()) {
            releases.read(stored).rendered().resources().forEach(one -> names.add(one.name()));
        }
        status.workloads().forEach(one -> namespaces.add(one.namespace()));
        status.volumes().forEach(one -> names.add(one.claim()));
        Redactor redactor = redactor(status.release());
        List<ApplicationEvent> events = new ArrayList<>();
        for (String namespace : namespaces) {
            kubernetes.client().forEach("/api/v1/namespaces/" + namespace + "/events", event -> {
                String name = event.at("/involvedObject/name").asText();
                if (namespace.equals(status.name())
                        || names.stream().anyMatch(one -> (name + "-").startsWith(one + "-"))) {
                    events.add(event(event, redactor));
                }
            });
        }
        return events.stream()
                .sorted(Comparator.comparing(ApplicationEvent::time).reversed())
                .limit(MAX_EVENTS)
                .toList();
    }

    private static ApplicationEvent event(JsonNode event, Redactor redactor) {
        return new ApplicationEvent(
                Stream.of("/series/lastObservedTime", "/lastTimestamp", "/eventTime", "/metadata/creationTimestamp")
                        .flatMap(field -> timestamp(event.at(field).asText()).stream())
                        .findFirst()
                        .orElse(Instant.EPOCH),
                event.path("type").asText().equals("Warning"),
                event.at("/involvedObject/kind").asText() + " "
                        + event.at("/involvedObject/name").asText(),
                event.path("reason").asText(),
                redactor.apply(event.path("message").asText()).strip(),
                event.path("count").asInt(event.at("/series/count").asInt(1)));
    }

    /** Covers all revisions, because a pod may have been started with an earlier password. */
    private Redactor redactor(ReleaseName release) throws IOException {
        Set<String> secrets = new HashSet<>();
        for (Releases.Stored stored : releases.of(release)) {
            releases.read(stored).secrets().forEach(secrets::add);
        }
        return new Redactor(secrets);
    }
}
