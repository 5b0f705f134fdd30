package org.bowline.peers.presence;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.identity.HostId;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.Test;

class PresenceMessageCodecTest {
    private static final HostId HOST = new TestIdentity().id();

    private final PresenceMessageCodec codec = new PresenceMessageCodec();

    @Test
    void aMessageSurvivesARoundTrip() throws IOException {
        Map<String, byte[]> values = Map.of("content", new byte[] {0, -1, 7});
        PresenceMessage.Entry entry = new PresenceMessage.Entry(HOST, "boot", 3, 4, 5, true, values);
        PresenceMessage message =
                new PresenceMessage("mine", 9, List.of(entry), List.of(new PresenceMessage.Fresh(HOST, "b", 1, 2)));

        PresenceMessage back = read(codec.encode(message)).orElseThrow();

        assertThat(back).usingRecursiveComparison().isEqualTo(message);
    }

    @Test
    void aHeartbeatIsSmall() {
        PresenceMessage beat = new PresenceMessage("67a5d2a7-2f22-4a50-9a36-1c7a2f3f0000", 12345, List.of(), List.of());
        long now = 1_800_000_000_000L;

        assertThat(codec.encode(beat.at(now, now, 999))).hasSizeLessThan(150);
    }

    @Test
    void unknownFieldsAreIgnored() throws IOException {
        PresenceMessage message =
                read(frame("{\"boot\":\"b\",\"beat\":1,\"mood\":\"fine\"}")).orElseThrow();

        assertThat(message.beat()).isEqualTo(1);
        assertThat(message.hosts()).isEmpty();
    }

    @Test
    void malformedInputCausesAnIoException() {
        assertRefused("{");
        assertRefused("[]");
        assertRefused("{}");
        assertRefused("null");
        assertRefused("{\"boot\":\"\"}");
        assertRefused("\0");
        assertRefused("\0not compressed");
        assertRefused("{\"boot\":\"b\",\"hosts\":[null]}");
        assertRefused("{\"boot\":\"b\",\"hosts\":[{\"id\":\"../../etc\",\"boot\":\"b\"}]}");
        assertRefused("{\"boot\":\"b\",\"hosts\":[{\"boot\":\"b\"}]}");
        assertRefused("{\"boot\":\"b\",\"hosts\":[{\"id\":\"" + HOST + "\",\"boot\":\"b\",\"values\":{\"k\":null}}]}");
    }

    @Test
    void valuesOverTheLimitsAreRefused() {
        Map<String, byte[]> many = new HashMap<>();
        for (int i = 0; i <= PresenceMessageCodec.MAX_KEYS; i++) {
            many.put("key" + i, new byte[1]);
        }

        assertThatThrownBy(() -> read(encoded(many))).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> read(encoded(Map.of("key", new byte[1025])))).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> read(encoded(Map.of("k".repeat(65), new byte[1]))))
                .isInstanceOf(IOException.class);
    }

    @Test
    void aBootIdOverTheLimitIsRefusedInEveryField() {
        String boot = "b".repeat(PresenceMessageCodec.MAX_BOOT + 1);
        PresenceMessage.Entry entry = new PresenceMessage.Entry(HOST, boot, 1, 1, 0, true, Map.of());

        for (PresenceMessage message : List.of(
                new PresenceMessage(boot, 1, List.of(), List.of()),
                new PresenceMessage("b", 1, List.of(entry), List.of()),
                new PresenceMessage("b", 1, List.of(), List.of(new PresenceMessage.Fresh(HOST, boot, 1, 2))))) {
            assertThatThrownBy(() -> read(codec.encode(message))).hasMessageContaining("boot id");
        }
    }

    @Test
    void aFrameOverTheLimitIsRefusedBeforeItIsRead() {
        byte[] huge = ByteBuffer.allocate(4).putInt(Integer.MAX_VALUE).array();

        assertThatThrownBy(() -> read(huge)).hasMessageContaining("at most");
    }

    @Test
    void aSmallFrameThatInflatesBeyondTheLimitIsRefused() {
        byte[] bomb = encoded(Map.of("key", new byte[1 << 20]));

        assertThat(bomb).hasSizeLessThan(4 << 10);
        assertThatThrownBy(() -> read(bomb)).hasMessageContaining("at most " + (1 << 20));
    }

    @Test
    void theEndOfTheStreamYieldsNoMessage() throws IOException {
        assertThat(read(new byte[0])).isEmpty();
    }

    private void assertRefused(String text) {
        assertThatThrownBy(() -> read(frame(text))).as(text).isInstanceOf(IOException.class);
    }

    private byte[] encoded(Map<String, byte[]> values) {
        PresenceMessage.Entry entry = new PresenceMessage.Entry(HOST, "boot", 1, 1, 0, true, values);
        return codec.encode(new PresenceMessage("boot", 1, List.of(entry), List.of()));
    }

    private static byte[] frame(String text) {
        byte[] bytes = text.getBytes(UTF_8);
        return ByteBuffer.allocate(4 + bytes.length)
                .putInt(bytes.length)
                .put(bytes)
                .array();
    }

    private Optional<PresenceMessage> read(byte[] bytes) throws IOException {
        return codec.read(new OpenChannel(HOST), new ByteArrayInputStream(bytes));
    }
}
