package org.bowline.peers.presence;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.bowline.api.identity.Endpoint;
import org.bowline.peers.Node;
import org.bowline.testkit.Fuzz;
import org.bowline.testkit.LoopbackNetwork;
import org.bowline.testkit.MemoryTrust;
import org.bowline.testkit.ScriptedChannel;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Fuzzes the input that a member can send over {@code presence/1}. */
class PresenceFuzzTest {
    private static final String MESSAGE = """
            {"boot":"x","beat":7,"hosts":[{"id":"%1$s","boot":"x","count":1,"beat":7,"age":0,
             "reachable":true,"values":{"content":"%2$s"}}],
             "fresh":[{"id":"%1$s","boot":"x","beat":7,"age":3}]}
            """;

    private final TestIdentity other = new TestIdentity();
    private final Node node = new Node(new LoopbackNetwork());
    private final HeartbeatPresence presence = new HeartbeatPresence(
            ScriptedChannel.peers(new byte[0]),
            new MemoryTrust(other.trusted(new Endpoint("tls", "192.0.2.1", 5082))),
            node.id(),
            "boot",
            HeartbeatTiming.DEFAULT,
            node.registry);

    @AfterEach
    void stop() {
        presence.stop();
        node.close();
    }

    private Object heard(byte[] frames) throws IOException {
        presence.handle(new ScriptedChannel(other.id(), new ByteArrayInputStream(frames)));
        return presence.reports();
    }

    @Test
    void anyMessage() {
        presence.start();
        String value = Base64.getEncoder().encodeToString("{\"state\":\"synced\"}".getBytes());
        byte[] message = String.format(MESSAGE, other.id(), value).getBytes(StandardCharsets.UTF_8);

        Fuzz.feed(json -> heard(Fuzz.framed(json)), message);
        Fuzz.feed(this::heard, Fuzz.framed(message));
    }

    @Test
    void anyCompressedDelta() {
        presence.start();
        PresenceMessageCodec codec = new PresenceMessageCodec();
        PresenceMessage.Entry whole =
                new PresenceMessage.Entry(other.id(), "x", 1, 7, 0, true, Map.of("a", new byte[9]));
        PresenceMessage.Entry delta =
                new PresenceMessage.Entry(other.id(), "", 2, 7, 0, true, Map.of("a", new byte[0]));
        byte[] frame = codec.encode(new PresenceMessage("x", 7, List.of(whole, delta), List.of()));

        Fuzz.feed(body -> heard(Fuzz.framed(body)), Arrays.copyOfRange(frame, Integer.BYTES, frame.length));
    }
}
