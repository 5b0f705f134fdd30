package org.bowline.itests.scale;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bowline.base.thread.NamedThreads;
import org.bowline.itests.Agent;
import org.bowline.itests.Rest;
import org.bowline.itests.Site;

/**
 * Listens to an agent's event stream, as an open browser page would, and records when each name first appears. Owns a
 * thread that exits when the stream ends.
 */
final class Events {
    private static final Pattern NAME = Pattern.compile("\"name\":\"(change-[0-9]+)\"");

    private final Map<String, Long> seen = new ConcurrentHashMap<>(); // nanoTime by name

    private Events() {}

    /** Starts listening, and returns after the first event has arrived. */
    static Events of(Agent agent) throws IOException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(agent.url() + "/api/v1/events"))
                .header("Authorization", "Bearer " + agent.token())
                .build();
        HttpClient client = HttpClient.newBuilder()
                .sslContext(Rest.trusting())
                .version(HttpClient.Version.HTTP_1_1)
                .build();
        try {
            HttpResponse<Stream<String>> response = client.send(request, HttpResponse.BodyHandlers.ofLines());
            if (response.statusCode() != 200) {
                throw new IOException(agent.name() + " refused the event stream: " + response.statusCode());
            }
            Iterator<String> lines = response.body().iterator();
            lines.next();
            Events events = new Events();
            NamedThreads.start("events-" + agent.name(), () -> events.read(lines));
            return events;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    private void read(Iterator<String> lines) {
        try {
            while (lines.hasNext()) {
                String line = lines.next();
                long now = System.nanoTime();
                for (Matcher names = NAME.matcher(line); names.find(); ) {
                    seen.putIfAbsent(names.group(1), now);
                }
            }
        } catch (UncheckedIOException e) {
            return; // the agent has exited; callers waiting for a name will time out
        }
    }

    /** Waits until the name appears, and returns the {@link System#nanoTime} of its first appearance. */
    long seen(String name, Duration limit) throws IOException {
        Site.await(name + " in the events", limit, () -> seen.containsKey(name));
        return Objects.requireNonNull(seen.get(name));
    }
}
