package org.bowline.itests.benchmark;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Counts the bytes on the followers' control connections, as reported by {@code ss}, including all headers and
 * acknowledgements. Control connections are the presence and feed connections, which carry heartbeats while the group
 * is idle.
 */
final class ControlTraffic {
    private static final Duration REST = Duration.ofSeconds(8);
    private static final int HEADERS = 66; // bytes of Ethernet, IP and TCP headers
    private static final List<String> SS =
            List.of("ss", "-tinOH", "state", "established", "( sport = :5082 or dport = :5082 )");

    /** A connection's byte counters, with the {@code nanoTime} at which they were read. */
    private record Counters(long sent, long received, long at) {}

    private final List<Node> followers;
    private final Map<String, Counters> before; // keyed by the connection's endpoints

    private ControlTraffic(List<Node> followers, Map<String, Counters> before) {
        this.followers = followers;
        this.before = before;
    }

    /** Samples the idle connections for a few seconds, and adds their traffic to the figures. */
    static ControlTraffic atRest(List<Node> followers, Figures figures) throws IOException {
        LockSupport.parkNanos(REST.toNanos()); // let reports of earlier activity drain
        Map<String, Counters> first = read(followers);
        LockSupport.parkNanos(REST.toNanos());
        Map<String, Counters> last = read(followers);
        last.entrySet()
                .removeIf(now -> !first.containsKey(now.getKey())
                        || first.get(now.getKey()).received() == now.getValue().received());
        first.keySet().retainAll(last.keySet());
        new ControlTraffic(followers, first).put("at rest: ", last, figures);
        return new ControlTraffic(followers, last);
    }

    /** Adds the traffic since the last sample to the figures. */
    void putSinceRest(Figures figures) throws IOException {
        put("in sync: ", read(followers), figures);
    }

    private void put(String when, Map<String, Counters> now, Figures figures) throws IOException {
        double sent = 0;
        double received = 0;
        for (Map.Entry<String, Counters> connection : before.entrySet()) {
            Counters from = connection.getValue();
            Counters to = now.get(connection.getKey());
            if (to == null) {
                throw new IOException("the control connection " + connection.getKey() + " was closed");
            }
            sent += (to.sent() - from.sent()) * 1e9 / (to.at() - from.at());
            received += (to.received() - from.received()) * 1e9 / (to.at() - from.at());
        }
        figures.put(when + "sent B/s", sent / followers.size()).put(when + "received B/s", received / followers.size());
    }

    private static Map<String, Counters> read(List<Node> followers) throws IOException {
        Map<String, Counters> connections = new HashMap<>();
        for (Node node : followers) {
            String text = new String(node.start(SS).getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            for (String line : text.lines().toList()) {
                String[] words = line.strip().split("\\s+");
                connections.put(
                        words[2] + " " + words[3],
                        new Counters(
                                number(line, "bytes_sent") + HEADERS * number(line, "segs_out"),
                                number(line, "bytes_received") + HEADERS * number(line, "segs_in"),
                                System.nanoTime()));
            }
        }
        return connections;
    }

    /** {@code ss} omits counters that are zero. */
    private static long number(String line, String name) {
        Matcher value = Pattern.compile("\\b" + name + ":(\\d+)").matcher(line);
        return value.find() ? Long.parseLong(value.group(1)) : 0;
    }
}
