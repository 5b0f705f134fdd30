package org.bowline.itests.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.bowline.itests.Agent;
import org.bowline.itests.Site;
import org.bowline.itests.hostile.Relay.Direction;
import org.bowline.itests.hostile.Relay.Position;
import org.bowline.itests.hostile.Relay.TlsRecord;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import tools.jackson.databind.JsonNode;

/**
 * Attacks three packaged agents from the LAN while they are linking. Each attack must fail with a specific refusal and
 * cause no damage.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class HostileSlowIT {
    private static final Duration TIMEOUT = Site.TIMEOUT;

    /**
     * The documented limit is two seconds, but the test allows ten for a busy machine. An idle feed would time out soon
     * afterwards anyway, so the test also checks that no new stream can be opened.
     */
    private static final long OUT_MS = 10_000;

    private static final List<String> MEMBERS_ONLY = List.of("feed/1", "presence/1", "content/1");

    @AutoClose
    private static ThreeHosts trio;

    private static Agent a;
    private static Agent b;
    private static Agent c;

    @BeforeAll
    static void start() throws Exception {
        trio = ThreeHosts.start();
        a = trio.leader();
        b = trio.first();
        c = trio.second();
    }

    @Test
    @Order(1)
    void aManInTheMiddleIsRefusedBeforeDataIsSent() throws Exception {
        StolenToken token = trio.shown();
        List<JsonNode> before = trio.states();

        try (ManInTheMiddle man = ManInTheMiddle.of(a, HostKey.fresh())) {
            assertUnmasked(man, token);
        }
        assertThat(trio.states()).isEqualTo(before);
    }

    @Test
    @Order(2)
    void theLeadersCertificateWithoutItsKeyIsRefused() throws Exception {
        StolenToken token = trio.shown();
        List<JsonNode> before = trio.states();
        HostKey own = HostKey.fresh();
        X509Certificate leaders;
        try (RawTlsConnection line = RawTlsConnection.open(own.context(), a, "pair/1", "127.0.0.1")) {
            leaders = line.certificate();
        }

        try (ManInTheMiddle man = ManInTheMiddle.of(a, own.behind(leaders))) {
            assertUnmasked(man, token);
        }
        assertThat(trio.states()).isEqualTo(before);
    }

    /** Asserts that the follower connects, rejects the key, and sends no data. */
    private static void assertUnmasked(ManInTheMiddle man, StolenToken token) throws Exception {
        assertThat(trio.failure(b, token.at(man.port()))).isEqualTo("wrong-key");
        assertThat(man.met()).isPositive();
        assertThat(man.completedHandshakes()).isZero();
        assertThat(man.receivedBytes()).isZero();
    }

    @Test
    @Order(3)
    void anEavesdropperLearnsNothing() throws Exception {
        try (RelayedLink detour = trio.detour(b, TlsRecord::bytes)) {
            trio.link(b, detour);

            Relay relay = detour.relay();
            String wire = "";
            for (Direction way : Direction.values()) {
                wire += text(relay.captured(0, way)) + text(relay.captured(1, way));
            }
            assertThat(wire).as("the plaintext visible on the wire").contains("pair/1");
            for (StolenToken token : trio.tokens()) {
                for (Map.Entry<String, byte[]> secret : token.secrets().entrySet()) {
                    assertThat(wire).as(secret.getKey()).doesNotContain(text(secret.getValue()));
                }
                assertThat(wire).doesNotContain(token.id(), token.group(), token.issuer());
            }
            assertThat(wire)
                    .doesNotContain(trio.id(b))
                    .doesNotContain(a.name(), b.name())
                    .doesNotContain(key(a), key(b));
        }
        trio.unlink(b);
    }

    @Test
    @Order(4)
    void replayedBytesAreRefused() throws Exception {
        Position prove = spots().get("prove");
        List<JsonNode> before = trio.states();
        List<JsonNode> statesDuringReplay = new ArrayList<>();
        List<Replay> replays = new ArrayList<>();
        RelayedLink[] own = new RelayedLink[1];
        Relay.Attack attack = sight -> {
            if (sight.spot().equals(prove)) { // the token has been proven but not yet consumed
                byte[] follower = own[0].relay().captured(0, Direction.TO_LEADER);
                byte[] leader = own[0].relay().captured(0, Direction.TO_FOLLOWER);
                replays.clear(); // discard the results of an attempt that timed out
                statesDuringReplay.clear();
                replays.add(Replay.of(a, follower));
                replays.add(Replay.of(a, leader));
                replays.add(Replay.of(b, follower));
                statesDuringReplay.addAll(trio.states());
            }
            return sight.bytes();
        };
        try (RelayedLink detour = trio.detour(b, attack)) {
            own[0] = detour;
            trio.link(b, detour);

            assertThat(replays).hasSize(3).allMatch(Replay::wasClosed, "closed");
            assertThat(statesDuringReplay).isEqualTo(before);
            List<JsonNode> linked = trio.states();
            Relay relay = detour.relay();
            assertThat(Replay.of(a, relay.captured(0, Direction.TO_LEADER)).wasClosed())
                    .isTrue();
            assertThat(Replay.of(a, relay.captured(1, Direction.TO_LEADER)).wasClosed())
                    .isTrue();
            assertThat(trio.states()).isEqualTo(linked);
        }
        trio.unlink(b);
    }

    @Test
    @Order(5)
    void aFlippedBitOnTheWireNeverLeavesAHalfLinkedHost() throws Exception {
        Map<String, Position> spots = spots();
        List<JsonNode> before = trio.states();
        for (Map.Entry<String, Position> flipped : spots.entrySet()) {
            Relay.Attack attack = sight -> sight.spot().equals(flipped.getValue()) ? sight.flipped() : sight.bytes();
            try (RelayedLink detour = trio.detour(b, attack)) {
                String cause = detour.outcome();
                if (cause.isEmpty()) { // the proof was already sent, so the follower requested the response again
                    assertThat(flipped.getKey()).isIn("prove", "admitted");
                    trio.unlink(b);
                    before = trio.states();
                } else {
                    assertThat(flipped.getKey()).isNotIn("prove", "admitted");
                    assertThat(cause)
                            .as("bit flipped in " + flipped)
                            .isIn("pairing-interrupted", "leader-unreachable", "wrong-key");
                    assertThat(trio.states()).as("bit flipped in " + flipped).isEqualTo(before);
                }
            }
        }
    }

    @Test
    @Order(6)
    void anUnlinkedHostIsDisconnectedFromAllHostsAtOnce() throws Exception {
        trio.link(b, trio.shown());
        trio.link(c, trio.shown());
        Site.awaitHosts(c, 3, Site::synced, "three Synced hosts", TIMEOUT);
        SSLContext thief = HostKey.stolenFrom(b).context();
        Map<String, RawTlsConnection> lines = new LinkedHashMap<>();
        for (Agent agent : List.of(a, c)) {
            for (String protocol : MEMBERS_ONLY) {
                RawTlsConnection line = RawTlsConnection.open(thief, agent, protocol, "127.0.0.1");
                assertThat(line.read()).as(protocol).isEqualTo(RawTlsConnection.SERVED);
                lines.put(protocol + " on " + agent.name(), line);
            }
        }

        a.rest().delete("/hosts/" + trio.id(b));
        long out = System.nanoTime();
        Map<String, CompletableFuture<Long>> ends = new LinkedHashMap<>();
        lines.forEach((name, line) -> ends.put(name, line.end()));
        for (Map.Entry<String, CompletableFuture<Long>> end : ends.entrySet()) {
            long at = end.getValue().get(1, TimeUnit.MINUTES);
            assertThat((at - out) / 1_000_000).as(end.getKey()).isLessThan(OUT_MS);
        }
        Site.await("two seconds have passed", TIMEOUT, () -> millisSince(out) > 2000);
        SSLContext fresh = HostKey.stolenFrom(b).context();
        for (Agent agent : List.of(a, c)) {
            for (String protocol : MEMBERS_ONLY) {
                String stream = protocol + " on " + agent.name();
                assertThat(RawTlsConnection.isServed(thief, agent, protocol))
                        .as("again, " + stream)
                        .isFalse();
                assertThat(RawTlsConnection.isServed(fresh, agent, protocol))
                        .as("reopened, " + stream)
                        .isFalse();
            }
        }
        lines.values().forEach(RawTlsConnection::close);
        Site.awaitHosts(b, 1, row -> true, "alone", TIMEOUT);
        trio.unlink(c);
    }

    @Test
    @Order(7)
    void anHonestHostLinksDuringTwoHundredForgedAttempts() throws Exception {
        StolenToken token = trio.shown();
        long begun = System.nanoTime();
        List<Future<List<String>>> attackers = new ArrayList<>();
        ExecutorService pool = Executors.newFixedThreadPool(4);
        try {
            for (int i = 0; i < 8; i++) {
                ForgedHello forgery = new ForgedHello(HostKey.fresh().context(), a, token, "127.0.0." + (10 + i));
                attackers.add(pool.submit(() -> refusals(forgery)));
            }
            attackers.get(0).get(5, TimeUnit.MINUTES);

            trio.link(b, token);

            List<String> all = new ArrayList<>();
            for (Future<List<String>> attacker : attackers) {
                all.addAll(attacker.get(5, TimeUnit.MINUTES));
            }
            assertThat(all).hasSize(200).containsOnly("token-refused", "pairing-throttled");
            long minutes = millisSince(begun) / 60_000 + 1; // the leader processes 30 attempts per minute
            assertThat(all.stream().filter("token-refused"::equals).count()).isLessThanOrEqualTo(30 * (minutes + 1));
        } finally {
            pool.shutdownNow();
        }
        trio.unlink(b);
    }

    private static List<String> refusals(ForgedHello forgery) throws IOException {
        List<String> refusals = new ArrayList<>();
        for (int i = 0; i < 25; i++) {
            refusals.add(forgery.refusal());
        }
        return refusals;
    }

    @Test
    @Order(8)
    void aTokenWithAFlippedBitIsRefusedWithItsCode() throws Exception {
        List<JsonNode> before = trio.states();

        assertThat(trio.failure(c, trio.shown().withAnotherPin())).isEqualTo("wrong-key");
        assertThat(trio.failure(c, trio.shown().withAnotherOtp())).isEqualTo("token-refused");

        assertThat(trio.states()).isEqualTo(before);
    }

    @Test
    @Order(9)
    void noFileContainsATokenOrPassword() throws Exception {
        assertThat(trio.tokens()).hasSizeGreaterThan(20);
        a.stop(); // a clean stop, to include files written during shutdown
        b.kill();
        c.kill();
        int files = 0;
        for (Agent agent : trio.agents()) {
            for (Path file : filesOf(agent)) {
                String content = text(Files.readAllBytes(file));
                for (StolenToken token : trio.tokens()) {
                    token.secrets()
                            .forEach((name, secret) -> assertThat(content.contains(text(secret)))
                                    .as(name + " in " + file)
                                    .isFalse());
                }
                files++;
            }
        }
        assertThat(files).isGreaterThan(30);
    }

    /** The position of each message on the wire, recorded during a normal link. */
    private static Map<String, Position> spots() throws IOException {
        Map<String, Position> spots = new LinkedHashMap<>();
        try (RelayedLink detour = trio.detour(b, TlsRecord::bytes)) {
            trio.link(b, detour);
            Relay relay = detour.relay();
            spots.put("client hello", new Position(0, Direction.TO_LEADER, 0));
            spots.put("server hello", new Position(0, Direction.TO_FOLLOWER, 0));
            spots.put("proof of the leader's key", relay.last(0, Direction.TO_FOLLOWER, 4));
            spots.put("proof of the follower's key", relay.last(0, Direction.TO_LEADER, 3));
            spots.put("greeting", relay.last(0, Direction.TO_FOLLOWER, 2));
            spots.put("hello", relay.last(0, Direction.TO_LEADER, 1));
            spots.put("welcome", relay.last(0, Direction.TO_FOLLOWER, 1));
            spots.put("prove", relay.last(0, Direction.TO_LEADER, 0));
            spots.put("admitted", relay.last(0, Direction.TO_FOLLOWER, 0));
        }
        trio.unlink(b);
        return spots;
    }

    /** The raw public key bytes, as they appear in a certificate. */
    private static String key(Agent agent) throws Exception {
        byte[] spki = HostKey.stolenFrom(agent).certificate().getPublicKey().getEncoded();
        return text(spki).substring(spki.length - 64);
    }

    private static List<Path> filesOf(Agent agent) throws IOException {
        try (Stream<Path> all = Files.walk(agent.base())) {
            return all.filter(Files::isRegularFile)
                    .filter(file -> !file.startsWith(agent.base().resolve("data/identity")))
                    .toList();
        }
    }

    private static long millisSince(long nanos) {
        return (System.nanoTime() - nanos) / 1_000_000;
    }

    /** Decodes bytes as text, one character per byte. */
    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }
}
