package org.bowline.local.ui;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BinaryOperator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * The fake agent's responses, by subject. Each named state overrides some of these responses. The states are defined in
 * {@code states.json}, {@code faults.json}, {@code updates.json}, {@code cluster.json} and {@code config.json}.
 * Thread-safe.
 */
final class FakeState {
    static final List<String> SUBJECTS = List.of(
            "hosts",
            "leader",
            "link",
            "content",
            "sync",
            "aside",
            "updates",
            "cluster",
            "config",
            "ui",
            "site-problems",
            "greeting");

    /** Receives events in their wire format. */
    interface Sink {
        void write(String event) throws IOException;
    }

    private static final String END = "";

    private final ObjectMapper json = new ObjectMapper();
    private final ObjectNode states = json.createObjectNode();
    private final List<BlockingQueue<String>> streams = new CopyOnWriteArrayList<>();

    /** Guarded by this. */
    private final Map<String, JsonNode> now = new LinkedHashMap<>();

    /** All events so far, for browsers that poll. Guarded by this. */
    private final ArrayNode history = json.createArrayNode();

    FakeState() {
        read("/states.json");
        read("/faults.json");
        read("/updates.json");
        read("/cluster.json");
        read("/config.json");
        set("standalone");
    }

    /** Loads the states from a file, and merges them into existing states with the same name. */
    private void read(String file) {
        try (InputStream in = FakeState.class.getResourceAsStream(file)) {
            json.readTree(in)
                    .properties()
                    .forEach(state -> states.withObjectProperty(state.getKey()).setAll((ObjectNode) state.getValue()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void set(String name) {
        JsonNode state = states.path(name);
        if (!state.isObject()) {
            throw new IllegalArgumentException("no state " + name);
        }
        if (state.has("base")) {
            set(state.path("base").stringValue());
        }
        state.properties().forEach(entry -> put(entry.getKey(), entry.getValue()));
    }

    synchronized JsonNode get(String subject) {
        return now.getOrDefault(subject, json.nullNode());
    }

    /** Sets a flag that controls the fake agent's behaviour. An empty string clears it. */
    void put(String subject, String text) {
        put(subject, StringNode.valueOf(text));
    }

    /** Blocks for as long as the subject has this value. */
    synchronized void waitWhile(String subject, String text) {
        try {
            while (get(subject).asString("").equals(text)) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    void put(String subject, JsonNode value) {
        synchronized (this) {
            now.put(subject, value);
            notifyAll();
        }
        if (SUBJECTS.contains(subject)) {
            JsonNode sent = asSent(subject);
            record(subject, sent);
            String event = event(subject, sent);
            streams.forEach(stream -> stream.add(event));
        }
    }

    /** Closes the open streams, as a restart of the agent would. */
    void end() {
        record("end", json.nullNode());
        streams.forEach(stream -> stream.add(END));
    }

    private synchronized void record(String name, JsonNode data) {
        history.addObject().put("name", name).set("data", data);
    }

    /** Returns all events except the first {@code from}, or a snapshot if {@code from} is negative. */
    synchronized String since(int from) {
        ObjectNode answer = json.createObjectNode().put("next", history.size());
        ArrayNode events = answer.putArray("events");
        if (from < 0) {
            events.addObject().put("name", "snapshot").set("data", snapshot());
        } else {
            for (int i = from; i < history.size(); i++) {
                events.add(history.get(i));
            }
        }
        return answer.toString();
    }

    private ObjectNode snapshot() {
        ObjectNode snapshot = json.createObjectNode();
        SUBJECTS.forEach(subject -> snapshot.set(subject, asSent(subject)));
        return snapshot;
    }

    /** Returns a page of the content, for the given query parameters. */
    JsonNode contentPage(Map<String, String[]> query) {
        BinaryOperator<String> parameter =
                (name, byDefault) -> query.containsKey(name) ? query.get(name)[0] : byDefault;
        List<String> synced = get("sync")
                .path("items")
                .valueStream()
                .filter(row -> row.path("host").asString().equals(parameter.apply("missingOn", ""))
                        && row.path("state").asString().equals("synced"))
                .map(row -> row.path("digest").asString())
                .toList();
        String search = parameter.apply("search", "").toLowerCase(Locale.ROOT);
        List<JsonNode> items = get("content")
                .path("items")
                .valueStream()
                .filter(item -> item.path("name").asString().contains(search)
                        || item.path("digest").asString().equals(search))
                .filter(item -> item.path("name").asString().startsWith(parameter.apply("folder", "")))
                .filter(item -> !synced.contains(item.path("digest").asString()))
                .toList();
        ObjectNode page = json.createObjectNode()
                .put("total", items.size())
                .put(
                        "bytes",
                        items.stream()
                                .mapToLong(item -> item.path("size").asLong())
                                .sum());
        items.stream()
                .skip(Integer.parseInt(parameter.apply("offset", "0")))
                .limit(100)
                .forEach(page.putArray("items")::add);
        return page;
    }

    /** Returns a subject in the form that the page receives, with synced entries omitted. */
    JsonNode asSent(String subject) {
        JsonNode value = subject.equals("content") ? contentPage(Map.of()) : get(subject);
        if (!subject.equals("sync")) {
            return value;
        }
        ObjectNode brief = value.deepCopy().asObject();
        ArrayNode rows = brief.withArray("items");
        rows.findValuesAsString("host").stream().distinct().forEach(brief.putArray("hosts")::add);
        rows.findValuesAsString("digest").stream().distinct().forEach(brief.putArray("digests")::add);
        rows.removeIf(row -> row.path("state").asString().equals("synced"));
        return brief;
    }

    /** Sends a snapshot and then each event, until the browser disconnects or {@link #end} is called. */
    void stream(Sink sink) throws IOException {
        BlockingQueue<String> events = new LinkedBlockingQueue<>();
        streams.add(events);
        try {
            sink.write(event("snapshot", snapshot()));
            for (String next = next(events); !next.equals(END); next = next(events)) {
                sink.write(next);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            streams.remove(events);
        }
    }

    private static String next(BlockingQueue<String> events) throws InterruptedException {
        String event = events.poll(2, TimeUnit.SECONDS);
        return event == null ? "event: ping\ndata: {}\n\n" : event;
    }

    private String event(String name, JsonNode data) {
        return "event: " + name + "\ndata: " + json.writeValueAsString(data) + "\n\n";
    }
}
