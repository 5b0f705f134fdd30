package org.bowline.rest;

import static org.awaitility.Awaitility.await;

import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.bowline.spi.rest.ApiJson;
import tools.jackson.databind.JsonNode;

/** Collects the lines that a client has received from the event stream. */
final class ReceivedEvents {
    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    final List<String> lines = new CopyOnWriteArrayList<>();
    final AtomicBoolean ended = new AtomicBoolean();

    ReceivedEvents(TestApi api, String role) throws Exception {
        this(api.as(role, "/events"));
    }

    ReceivedEvents(HttpRequest.Builder request) {
        listen(request.build());
        await().until(() -> events("snapshot") == 1);
    }

    /** Reconnects after the event with the given id. */
    ReceivedEvents(TestApi api, String role, String lastEventId) throws Exception {
        listen(api.as(role, "/events").header("Last-Event-ID", lastEventId).build());
        await().until(() -> events("snapshot") == 1 || events("ping") == 1);
    }

    private void listen(HttpRequest request) {
        CLIENT.sendAsync(request, HttpResponse.BodyHandlers.ofLines())
                .thenAccept(response -> response.body().forEach(lines::add))
                .whenComplete((done, failed) -> ended.set(true));
    }

    /** Returns the id of the latest event. */
    String lastEventId() {
        return lines.stream()
                .filter(line -> line.startsWith("id: "))
                .reduce((first, second) -> second)
                .orElseThrow()
                .substring("id: ".length());
    }

    List<String> subjects() {
        return lines.stream()
                .filter(line -> line.startsWith("event: "))
                .map(line -> line.substring("event: ".length()))
                .toList();
    }

    long events(String subject) {
        return lines.stream().filter(("event: " + subject)::equals).count();
    }

    /** Waits for an event with the given subject and returns its latest value. */
    JsonNode newest(String subject) throws Exception {
        await().until(() -> events(subject) > 0);
        int at = lines.lastIndexOf("event: " + subject);
        await().until(() -> at + 1 < lines.size());
        JsonNode value = ApiJson.MAPPER.readTree(lines.get(at + 1).substring("data: ".length()));
        Contract.checkEvent(subject, value);
        return value;
    }
}
