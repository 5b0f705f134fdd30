package org.bowline.peers.presence;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.bowline.api.identity.HostId;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A reporting host, its leader and a second follower, connected by real encoded frames. */
class DeltaTest {
    private static final HostId LEADER = new TestIdentity().id();
    private static final HostId SPEAKER = new TestIdentity().id();
    private static final HostId LISTENER = new TestIdentity().id();

    private final PresenceMessageCodec codec = new PresenceMessageCodec();
    private final Set<HostId> members = new HashSet<>(Set.of(LEADER, SPEAKER, LISTENER));
    private final Host leader = new Host(LEADER);
    private final Host speaker = new Host(SPEAKER);
    private final Host listener = new Host(LISTENER);
    private final Line up = new Line(speaker, leader);
    private final Line down = new Line(leader, listener);

    @Test
    void onlyChangedValuesAreSent() throws IOException {
        speaker.say("facts", "many");
        speaker.say("health", "good");
        speaker.say("content", "1");
        deliver();

        speaker.say("content", "2");
        speaker.say("health", "");
        deliver();

        assertThat(up.entry(SPEAKER).values()).containsOnlyKeys("content", "health");
        assertThat(down.entry(SPEAKER).values()).containsOnlyKeys("content", "health");
        assertThat(listener.received()).containsOnlyKeys("facts", "content").containsEntry("content", bytes("2"));
    }

    @Test
    void addingAndRemovingKeysDoesNotExceedTheLimit() throws IOException {
        speaker.say("facts", "many");
        deliver();

        for (int i = 1; i <= 3 * PresenceMessageCodec.MAX_KEYS; i++) {
            speaker.say("key" + (i - 1), "");
            speaker.say("key" + i, "x");
            up.deliver();
        }
        down.deliver();

        assertThat(listener.received()).containsOnlyKeys("facts", "key144");
    }

    @Test
    void aBrieflyForgottenHostIsFullyRestoredByItsNextChange() throws IOException {
        speaker.say("facts", "many");
        deliver();
        listener.table.members(Set.of(LEADER, LISTENER));
        listener.table.members(members);

        speaker.say("content", "1");
        deliver();

        assertThat(listener.received()).containsOnlyKeys("facts", "content");
    }

    @Test
    void aDeltaIsIgnoredIfItsBaseWasIgnored() throws IOException {
        listener.table.configurePeers(Set.of(), Set.of(), false);
        speaker.say("facts", "many");
        deliver();
        listener.table.configurePeers(Set.of(LEADER), Set.of(LEADER), false);

        speaker.say("content", "1");
        deliver();

        assertThat(listener.table.reports()).doesNotContainKey(SPEAKER);
    }

    @Test
    void deltasThatAddUpToTooManyKeysCloseTheChannel() throws IOException {
        for (int i = 0; i < PresenceMessageCodec.MAX_KEYS; i++) {
            speaker.say("key" + i, "x");
        }
        up.deliver();
        PresenceMessage.Entry more = up.entry(SPEAKER).with("", Map.of("one more", bytes("x")));

        assertThatThrownBy(() -> up.deltas.complete(speaker.table.message(List.of(more), List.of()), host -> true))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("49 keys");
    }

    @Test
    void aMessageIsProgressOnlyIfNothingElseChanged() throws IOException {
        deliver();

        speaker.table.publishProgress("content", bytes("1"));
        up.deliver();
        assertThat(up.last.progress()).isTrue();

        speaker.say("health", "bad");
        speaker.table.publishProgress("content", bytes("2"));
        up.deliver();
        assertThat(up.last.progress()).isFalse();
    }

    /** Prints the figures for groups too large to test with real agents. */
    @ParameterizedTest
    @CsvSource({"8, 1", "100, 3", "300, 3"})
    void progressAddsOnlyAFewBytesPerHostToAHeartbeat(int followers, int secondsBetweenReports) throws IOException {
        Random random = new Random(1);
        String digest = hex(random);
        List<Line> lines = new ArrayList<>();
        for (int i = 0; i < followers; i++) {
            Line line = new Line(new Host(new TestIdentity().id()), leader);
            members.add(line.from.id);
            line.from.say("audit", hex(random));
            line.deliver();
            lines.add(line);
        }
        leader.table.members(members);
        down.deliver();

        int reports = followers / secondsBetweenReports;
        for (Line line : lines.subList(0, reports)) {
            line.from.table.publishProgress("content", progress(digest, random));
            line.deliver();
        }
        int size = down.deliver();

        System.out.println(followers + " followers: " + size + " bytes of progress per follower per second");
        assertThat(size).isLessThan(700 + 60 * reports);
    }

    private static byte[] progress(String digest, Random random) {
        return bytes("""
                {"revision":41,"state":"syncing","percent":%1$d,"reason":"","fix":"","missing":{"sha256:%2$s":\
                {"state":"syncing","percent":%1$d,"bytesLeft":%3$d,"source":"edge-%4$d","bytesPerSecond":%5$d,\
                "reason":"","fix":""}},"upTo":0,"others":""}""".formatted(
                random.nextInt(100), digest, random.nextInt(48 << 20), random.nextInt(300), random.nextInt(3 << 20)));
    }

    private static String hex(Random random) {
        byte[] hash = new byte[32];
        random.nextBytes(hash);
        return HexFormat.of().formatHex(hash);
    }

    private void deliver() throws IOException {
        up.deliver();
        down.deliver();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    private final class Host {
        final HostId id;
        final PresenceTable table;

        Host(HostId id) {
            this.id = id;
            table = new PresenceTable(id, UUID.randomUUID().toString(), HeartbeatTiming.DEFAULT, () -> 1, () -> 1);
            Set<HostId> leaders = id.equals(LEADER) ? Set.of() : Set.of(LEADER);
            table.configurePeers(leaders, leaders, id.equals(LEADER));
            table.members(members);
        }

        void say(String key, String value) {
            table.publish(key, bytes(value));
        }

        Map<String, byte[]> received() {
            return table.reports().get(SPEAKER).values();
        }
    }

    /** One direction of a channel. */
    private final class Line {
        final Host from;
        final Host to;
        final ChannelState sending;
        final ChannelState receiving;
        final PresenceDeltaDecoder deltas = new PresenceDeltaDecoder();
        PresenceMessage last;

        Line(Host from, Host to) {
            this.from = from;
            this.to = to;
            sending = from.table.join(to.id);
            receiving = to.table.join(from.id);
        }

        /** Sends the pending changes and returns their size in bytes. */
        int deliver() throws IOException {
            int size = 0;
            for (byte[] frame : new HeartbeatBatch(from.table, codec, false).take(sending)) {
                last = codec.read(new OpenChannel(from.id), new ByteArrayInputStream(frame))
                        .orElseThrow();
                to.table.receive(receiving, deltas.complete(last, host -> to.table.mayReport(from.id, host)));
                size += frame.length;
            }
            return size;
        }

        PresenceMessage.Entry entry(HostId host) {
            return last.hosts().stream()
                    .filter(entry -> entry.id().equals(host))
                    .findAny()
                    .orElseThrow();
        }
    }
}
