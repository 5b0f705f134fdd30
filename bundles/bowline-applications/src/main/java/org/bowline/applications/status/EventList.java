package org.bowline.applications.status;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventSeries;
import io.fabric8.kubernetes.api.model.MicroTime;
import io.fabric8.kubernetes.api.model.ObjectReference;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.bowline.applications.model.ApplicationEvent;
import org.bowline.applications.model.ReleaseName;
import org.bowline.applications.values.Redactor;

/** Selects and converts an application's Kubernetes events. All methods are pure functions. */
final class EventList {
    private static final int MAX_EVENTS = 100;

    private EventList() {}

    /**
     * Returns the events of the application's objects and pods, newest first.
     *
     * @param objects the names of the objects in its chart, with which the names of its pods start
     */
    static List<ApplicationEvent> of(List<Event> events, ReleaseName release, Set<String> objects, Redactor redactor) {
        return events.stream()
                .filter(event -> event.getMetadata().getNamespace().equals(release.name()) || concerns(event, objects))
                .sorted(Comparator.comparing(EventList::time).reversed())
                .limit(MAX_EVENTS)
                .map(event -> convert(event, redactor))
                .toList();
    }

    private static boolean concerns(Event event, Set<String> objects) {
        String subject = event.getInvolvedObject().getName() + "-";
        return objects.stream().anyMatch(name -> subject.startsWith(name + "-"));
    }

    private static ApplicationEvent convert(Event event, Redactor redactor) {
        ObjectReference subject = event.getInvolvedObject();
        int count = Optional.ofNullable(event.getSeries())
                .map(EventSeries::getCount)
                .orElse(Objects.requireNonNullElse(event.getCount(), 1));
        return new ApplicationEvent(
                time(event),
                "Warning".equals(event.getType()),
                subject.getKind() + " " + subject.getName(),
                Objects.requireNonNullElse(event.getReason(), ""),
                redactor.apply(Objects.requireNonNullElse(event.getMessage(), ""))
                        .strip(),
                count);
    }

    /** The old and the new events API use different fields. */
    private static Instant time(Event event) {
        return Instant.parse(Optional.ofNullable(event.getSeries())
                .map(EventSeries::getLastObservedTime)
                .map(MicroTime::getTime)
                .or(() -> Optional.ofNullable(event.getLastTimestamp()))
                .or(() -> Optional.ofNullable(event.getEventTime()).map(MicroTime::getTime))
                .orElse(event.getMetadata().getCreationTimestamp()));
    }
}
