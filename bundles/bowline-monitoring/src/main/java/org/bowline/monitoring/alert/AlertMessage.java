package org.bowline.monitoring.alert;

import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.bowline.api.group.GroupView;

/**
 * What a receiver gets, as JSON.
 *
 * @param text one line for each alert; chat servers show a field of this name
 * @param host the name of the sender
 * @param time by the clock of the sender
 */
record AlertMessage(String text, String host, String group, Instant time, List<Alert> alerts) {
    static AlertMessage of(GroupView view, List<Alert> alerts) {
        String text = alerts.stream().map(Alert::line).collect(Collectors.joining("\n"));
        return new AlertMessage(text, view.name(view.self()), view.id(), Instant.now(), alerts);
    }
}
