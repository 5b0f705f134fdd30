package org.bowline.monitoring.alert;

import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.bowline.api.group.GroupView;

/**
 * The JSON payload that is sent to a receiver.
 *
 * @param text one line per alert; chat services display the field named {@code text}
 * @param host the name of the sending host
 * @param time the time according to the sender's clock
 */
record AlertMessage(String text, String host, String group, Instant time, List<Alert> alerts) {
    static AlertMessage of(GroupView view, List<Alert> alerts) {
        String text = alerts.stream().map(Alert::line).collect(Collectors.joining("\n"));
        return new AlertMessage(text, view.name(view.self()), view.id(), Instant.now(), alerts);
    }
}
