package org.bowline.itests.hostile;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Deque;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLContext;
import org.bowline.itests.Agent;
import org.bowline.testkit.Fuzz;

/**
 * An attacker that uses a member's key to send random messages to an agent, with one thread per protocol. Some messages
 * are truncated, and the last few channels are left open.
 */
final class HostileMember implements AutoCloseable {
    private static final int OPEN_CHANNELS = 5; // open channels per protocol; an agent serves 64 in total
    private static final int PAUSE_MS = 50; // maximum pause; without it, handshakes would use all the CPU

    private final SSLContext context;
    private final Agent victim;
    private final long seed;
    private final Map<String, AtomicLong> sent = new LinkedHashMap<>();
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean stopped;

    /**
     * Starts the attack.
     *
     * @param id the ID of the host whose key was stolen
     * @param group the ID of that host's group
     * @param content the digest of a content item that the agent has
     */
    HostileMember(SSLContext context, Agent victim, String id, String group, String content, long seed)
            throws IOException {
        this.context = context;
        this.victim = victim;
        this.seed = seed;
        for (Map.Entry<String, byte[][]> protocol : valid(id, group, content).entrySet()) {
            AtomicLong count = new AtomicLong();
            sent.put(protocol.getKey(), count);
            Thread thread = new Thread(
                    () -> send(protocol.getKey(), protocol.getValue(), count), "hostile-" + protocol.getKey());
            thread.setDaemon(true);
            threads.add(thread);
            thread.start();
        }
    }

    /** The number of messages sent, by protocol. */
    Map<String, AtomicLong> sent() {
        return sent;
    }

    private void send(String protocol, byte[][] valid, AtomicLong count) {
        Random random = new Random(seed + protocol.hashCode());
        Deque<RawTlsConnection> kept = new ArrayDeque<>();
        while (!stopped) {
            try {
                Thread.sleep(random.nextInt(PAUSE_MS));
                RawTlsConnection line = RawTlsConnection.open(context, victim, protocol, "127.0.0.1");
                kept.add(line);
                if (line.read() == RawTlsConnection.SERVED) {
                    for (int i = random.nextInt(20); i >= 0 && !stopped; i--) {
                        line.write(Fuzz.message(random.nextLong(), valid));
                        count.incrementAndGet();
                    }
                }
            } catch (IOException e) {
                continue; // the agent closed the channel
            } catch (InterruptedException e) {
                return;
            } finally {
                while (kept.size() > OPEN_CHANNELS) {
                    kept.remove().close();
                }
            }
        }
        kept.forEach(RawTlsConnection::close);
    }

    /** Valid messages that an honest host might send. */
    private static Map<String, byte[][]> valid(String id, String group, String content) throws IOException {
        byte[] hash = HexFormat.of().parseHex(content.substring("sha256:".length()));
        String report = "{\"revision\":1,\"state\":\"synced\",\"percent\":100,\"reason\":\"\",\"fix\":\"\","
                + "\"missing\":{}}";
        String values = "{\"content\":\""
                + Base64.getEncoder().encodeToString(report.getBytes())
                + "\",\"health\":\""
                + Base64.getEncoder().encodeToString("{\"state\":\"healthy\"}".getBytes())
                + "\"}";
        String fields = "\"id\":\"" + id + "\",\"boot\":\"x\",\"count\":1,\"beat\":1,\"age\":0,";
        Map<String, byte[][]> valid = new LinkedHashMap<>();
        valid.put("presence/1", new byte[][] {
            framed("{\"boot\":\"x\",\"beat\":1}"),
            framed("{\"boot\":\"x\",\"beat\":2,\"hosts\":[{"
                    + fields
                    + "\"reachable\":true,\"values\":"
                    + values
                    + "}],\"fresh\":[]}")
        });
        valid.put("pair/1", new byte[][] {
            envelope("membership", "{\\\"group\\\":\\\"" + group + "\\\"}"),
            envelope("confirm", "{\\\"group\\\":\\\"" + group + "\\\",\\\"link\\\":99999}"),
            envelope("hello", "{\\\"token\\\":\\\"abc\\\",\\\"nonce\\\":\\\"AAAA\\\"}")
        });
        String hello = "{\"v\":1,\"group\":\"" + group + "\",\"generation\":1,\"link\":1,";
        valid.put("feed/1", new byte[][] {framed("\1" + hello + "\"revision\":0}")});
        valid.put("raft/1", new byte[][] {framed("\1" + "x".repeat(40)), framed("\5" + "x".repeat(60))});
        valid.put("content/1", new byte[][] {question(1, hash), question(2, hash)});
        valid.put("audit/1", new byte[][] {framed("PAGE {\"most\":100}"), framed("ALL {}")});
        valid.put("cluster/1", new byte[][] {framed("SECRET \"edge\"")});
        valid.put("node/1", new byte[][] {framed("LOGS {\"driver\":\"process\",\"lines\":5,\"after\":\"\"}")});
        valid.put("update/1", new byte[][] {framed("INVENTORY {}")});
        valid.put("site-status/1", new byte[][] {framed("SUMMARIES \"\"")});
        valid.put("graphs/1", new byte[][] {
            framed("GRAPH {\"kind\":\"HOST\",\"name\":\"" + id + "\",\"range\":\"MONTH\"}"),
            framed("CLUSTER_USAGE \"MONTH\"")
        });
        return valid;
    }

    private static byte[] envelope(String kind, String body) {
        return framed("{\"kind\":\"" + kind + "\",\"body\":\"" + body + "\",\"mac\":\"\"}");
    }

    private static byte[] framed(String text) {
        return Fuzz.framed(text.getBytes(StandardCharsets.UTF_8));
    }

    private static byte[] question(int kind, byte[] hash) {
        return ByteBuffer.allocate(12 + hash.length)
                .put((byte) kind)
                .put(new byte[7])
                .putInt(hash.length)
                .put(hash)
                .array();
    }

    @Override
    public void close() throws InterruptedException {
        stopped = true;
        for (Thread thread : threads) {
            thread.join(60_000);
        }
    }
}
