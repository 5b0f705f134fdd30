package org.bowline.monitoring.alert;

import java.util.Objects;
import java.util.stream.Stream;

/**
 * Something that needs a person, or that is over.
 *
 * @param kind such as {@code host-unreachable}
 * @param subject the id of a host, a rollout or a group
 * @param status {@code firing} or {@code resolved}
 * @param summary one line for people; the all-clear repeats it
 * @param detail the reason; may be what another host says
 */
record Alert(String kind, String subject, String status, String summary, String detail, String fix) {
    static final String FIRING = "firing";

    Alert { // another host may have written it
        Stream.of(kind, subject, status, summary, detail, fix).forEach(Objects::requireNonNull);
    }

    static Alert firing(String kind, String subject, String summary, String detail, String fix) {
        return new Alert(kind, subject, FIRING, summary, detail, fix);
    }

    /** The same for an alert and its all-clear. */
    String key() {
        return kind + "/" + subject;
    }

    boolean fires() {
        return status.equals(FIRING);
    }

    Alert allClear() {
        return new Alert(kind, subject, "resolved", summary, "", "");
    }

    String line() {
        return fires() ? summary + (detail.isEmpty() ? "" : ": " + detail) : "Resolved: " + summary;
    }
}
