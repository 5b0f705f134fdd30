package org.bowline.monitoring.alert;

import java.util.Objects;
import java.util.stream.Stream;
import org.bowline.api.Reason;

/**
 * The notification that webhooks and commands receive when a problem begins or is resolved.
 *
 * @param kind the type of problem, such as {@code host-unreachable}
 * @param subject the id of a host, a rollout or a group, or the subject of an outage
 * @param status {@code firing} or {@code resolved}
 * @param summary a one-line description, which is repeated when the alert is resolved
 * @param detail the reason, which may come from another host
 */
record Alert(String kind, String subject, String status, String summary, String detail, String fix) {
    static final String FIRING = "firing";

    Alert { // the values may come from another host
        Stream.of(kind, subject, status, summary, detail, fix).forEach(Objects::requireNonNull);
    }

    static Alert firing(String kind, String subject, String summary, Reason reason) {
        return new Alert(kind, subject, FIRING, summary, reason.detail(), reason.fix());
    }

    /** Returns a key that is shared by an alert and its resolution. */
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
