package org.bowline.applications.status;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventSeries;
import io.fabric8.kubernetes.api.model.MicroTime;
import io.fabric8.kubernetes.api.model.ObjectReference;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.UntrustedText;
import org.bowline.applications.model.ApplicationEvent;
import org.bowline.applications.model.ReleaseName;
import org.bowline.applications.values.Redactor;

/** Collects the newest Kubernetes events of an application's objects and pods. Not thread-safe. */
final class EventList {
    private static final int MAX_EVENTS = 100;
    private static final int MAX_TEXT = 2000; // characters; the old events API has no limit

    private final ReleaseName release;
    private final Set<String> objects;
    private final Redactor redactor;
    private final List<ApplicationEvent> newest = new ArrayList<>();

    /** @param objects the names of the objects in its chart, with which the names of its pods start */
    EventList(ReleaseName release, Set<String> objects, Redactor redactor) {
        this.release = release;
        this.objects = objects;
        this.redactor = redactor;
    }

    /** Ignores an event of another application. */
    void add(Event event) {
        if (event.getMetadata().getNamespace().equals(release.name()) || concernsAnObject(event)) {
            newest.add(convert(event));
            newest.sort(Comparator.comparing(ApplicationEvent::time).reversed());
            if (newest.size() > MAX_EVENTS) {
                newest.remove(MAX_EVENTS);
            }
        }
    }

    /** Tells the reader that newer events may be missing, because the API server lists events by name. */
    void addTruncationNotice(String namespace, long limit) {
        String message = "Bowline has read only the first %d events. To see all, run bowline kubectl get events -n %s"
                .formatted(limit, namespace);
        newest.add(0, new ApplicationEvent(Instant.now(), true, "Namespace " + namespace, "Truncated", message, 1));
    }

    List<ApplicationEvent> newestFirst() {
        return List.copyOf(newest);
    }

    private boolean concernsAnObject(Event event) {
        String subject = event.getInvolvedObject().getName() + "-";
        return objects.stream().anyMatch(name -> subject.startsWith(name + "-"));
    }

    private ApplicationEvent convert(Event event) {
        ObjectReference subject = event.getInvolvedObject();
        int count = Optional.ofNullable(event.getSeries())
                .map(EventSeries::getCount)
                .orElse(Objects.requireNonNullElse(event.getCount(), 1));
        return new ApplicationEvent(
                time(event),
                "Warning".equals(event.getType()),
                shorten(subject.getKind() + " " + subject.getName()),
                shorten(Objects.requireNonNullElse(event.getReason(), "")),
                shorten(redactor.apply(Objects.requireNonNullElse(event.getMessage(), ""))
                        .strip()),
                count);
    }

    private static String shorten(String text) {
        return UntrustedText.wellFormed(text.substring(0, Math.min(text.length(), MAX_TEXT)));
    }

    /** The old and the new events API use different fields. */
    private static Instant time(Event event) {
        return Instant.parse(Optional.ofNullable(event.getSeries())
                .map(EventSeries::getLastObservedTime)
                .map(MicroTime::getTime)
                .or(() -> Optional.ofNullable(event.getLastTimestamp()))
                .or(() -> Optional.ofNullable(event.getEventTime()).map(MicroTime::getTime))
                .filter(text -> text.matches("\\d{4}-.*")) // the server also stores years that RFC 3339 does not allow
                .orElse(event.getMetadata().getCreationTimestamp()));
    }
}
