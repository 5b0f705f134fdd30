package org.bowline.rest;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.bowline.spi.rest.ApiJson;

/** What a page was told so far, line by line. */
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
    ReceivedEvents(TestApi api, String role, String seen) throws Exception {
        listen(api.as(role, "/events").header("Last-Event-ID", seen).build());
        await().until(() -> events("snapshot") == 1 || events("ping") == 1);
    }

    private void listen(HttpRequest request) {
        CLIENT.sendAsync(request, HttpResponse.BodyHandlers.ofLines())
                .thenAccept(answer -> answer.body().forEach(lines::add))
                .whenComplete((done, failed) -> ended.set(true));
    }

    /** The id of the newest event. */
    String seen() {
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

    /** The newest value of a subject, once it was told. */
    JsonNode newest(String subject) throws Exception {
        await().until(() -> events(subject) > 0);
        int at = lines.lastIndexOf("event: " + subject);
        await().until(() -> at + 1 < lines.size());
        JsonNode value = ApiJson.MAPPER.readTree(lines.get(at + 1).substring("data: ".length()));
        Contract.checkEvent(subject, value);
        return value;
    }
}
