package org.bowline.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.bowline.itests.hostile.Relay;
import org.bowline.itests.hostile.Relay.Direction;
import org.bowline.itests.hostile.Relay.Position;
import org.bowline.itests.hostile.Relay.TlsRecord;
import org.bowline.itests.hostile.RelayedLink;
import org.bowline.itests.hostile.StolenToken;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestMethodOrder;
import tools.jackson.databind.JsonNode;

/**
 * An interrupted link must not leave a half-linked member. The test cuts the power to either host right after a chosen
 * TLS record. By default, it covers each message from the proof onwards, because nothing is stored before then. With
 * {@code -Dkill.all=true}, it covers every record, including handshakes, which takes about 15 minutes.
 *
 * <p>The test mostly waits. Classes start in the order of their full names, so in a sub-package it would end last,
 * alone.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KillLinkSlowIT {
    private static final Duration TIMEOUT = Site.TIMEOUT;

    /** A leader removes a host that has not confirmed within 60 s. */
    private static final Duration UNCONFIRMED_REMOVED = TIMEOUT.plusSeconds(60);

    @AutoClose
    private static Site site;

    private static Agent leader;
    private static Agent follower;

    @BeforeAll
    static void start() throws Exception {
        site = TestAgents.started("kill-link", "alpha", "beta");
        leader = site.agent("alpha");
        follower = site.agent("beta");
    }

    @TestFactory
    @Order(1)
    Stream<DynamicTest> aPowerCutLeavesBothLinkedOrNeither() throws Exception {
        Map<String, Position> spots = Boolean.getBoolean("kill.all") ? everyRecord() : everyWord();
        List<DynamicTest> tests = new ArrayList<>();
        spots.forEach((name, spot) -> {
            for (Agent victim : List.of(leader, follower)) {
                tests.add(DynamicTest.dynamicTest(victim.name() + " dies after " + name, () -> cutAt(spot, victim)));
            }
        });
        return tests.stream();
    }

    /** The follower is admitted, but loses power before it receives the response, and stays off. */
    @Test
    @Order(2)
    void aHostThatNeverConfirmsIsRemovedAndCanLinkAgain() throws Exception {
        Position prove = everyWord().get("prove");
        try (PowerCut knife = PowerCut.at(prove, follower)) {
            knife.cut();
            Site.awaitHosts(leader, 2, row -> true, "admitted", TIMEOUT);
            Site.awaitHosts(leader, 1, row -> true, "the unconfirmed host is removed", UNCONFIRMED_REMOVED);
        }

        follower.start().awaitReady();
        assertThat(follows()).isFalse();
        Site.link(follower, Site.token(leader), TIMEOUT);
        requireLinked();
        unlink();
    }

    /** A relay corrupts the leader's final response on every retry. */
    @Test
    @Order(3)
    void aLostFinalResponseLeavesNoHalfLinkedMember() throws Exception {
        int admitted = everyWord().get("admitted").index();
        JsonNode before = Site.state(follower);
        Relay.Attack attack = sight -> {
            boolean response =
                    sight.spot().way() == Direction.TO_FOLLOWER && sight.spot().index() == admitted;
            return response ? sight.flipped() : sight.bytes();
        };
        try (RelayedLink detour = detour(attack)) {
            assertThat(detour.outcome()).isEqualTo("pairing-interrupted");
        }

        assertThat(Site.state(follower)).isEqualTo(before);
        Site.awaitHosts(leader, 1, row -> true, "the unconfirmed host is removed", UNCONFIRMED_REMOVED);
        Site.link(follower, Site.token(leader), TIMEOUT);
        requireLinked();
        unlink();
    }

    private static void cutAt(Position spot, Agent victim) throws Exception {
        try (PowerCut knife = PowerCut.at(spot, victim)) {
            knife.cut();
            victim.start().awaitReady();
            Site.await("the link attempt finishes", UNCONFIRMED_REMOVED, () -> !isLinking());
        }
        if (!follows()) {
            assertThat(Site.row(follower, "beta").path("leader").asBoolean()).isFalse();
            Site.link(follower, Site.token(leader), TIMEOUT);
        }
        requireLinked();
        unlink();
    }

    private static boolean isLinking() throws IOException {
        JsonNode link = follower.rest().get("/link");
        String status = link.path("last").path("status").asString();
        return status.equals("pending") || status.equals("in-progress");
    }

    private static boolean follows() throws IOException {
        return follower.rest().get("/link").path("follower").asBoolean();
    }

    private static void requireLinked() throws IOException {
        for (Agent agent : site.agents()) {
            Site.awaitHosts(agent, 2, Site::synced, "two Synced hosts", TIMEOUT);
        }
        assertThat(Site.row(follower, "alpha").path("leader").asBoolean()).isTrue();
        Site.await("confirmed, and the same on both hosts", TIMEOUT, () -> {
            JsonNode led = Site.state(leader);
            return !led.path("slices").path("pairing").toString().contains("joining/")
                    && led.path("group").path("members").size() == 2
                    && Site.state(follower).path("slices").equals(led.path("slices"));
        });
    }

    private static void unlink() throws IOException {
        follower.rest().delete("/link");
        for (Agent agent : site.agents()) {
            Site.awaitHosts(agent, 1, row -> row.path("self").asBoolean(), "alone", TIMEOUT);
        }
    }

    /** Finds the record that carries the given message. */
    private static Map<String, Position> everyWord() throws IOException {
        try (RelayedLink detour = undisturbed()) {
            Relay relay = detour.relay();
            Map<String, Position> spots = new LinkedHashMap<>();
            spots.put("prove", relay.last(0, Direction.TO_LEADER, 0));
            spots.put("admitted", relay.last(0, Direction.TO_FOLLOWER, 0));
            spots.put("confirm", relay.last(1, Direction.TO_LEADER, 0));
            spots.put("done", relay.last(1, Direction.TO_FOLLOWER, 0));
            return spots;
        }
    }

    private static Map<String, Position> everyRecord() throws IOException {
        try (RelayedLink detour = undisturbed()) {
            Map<String, Position> spots = new LinkedHashMap<>();
            for (TlsRecord sight : detour.relay().seen()) {
                spots.put(sight.toString(), sight.spot());
            }
            return spots;
        }
    }

    /** Runs an undisturbed link and records its traffic. */
    private static RelayedLink undisturbed() throws IOException {
        RelayedLink detour = detour(TlsRecord::bytes);
        assertThat(detour.outcome()).isEmpty();
        requireLinked();
        unlink();
        return detour;
    }

    private static RelayedLink detour(Relay.Attack attack) throws IOException {
        return new RelayedLink(
                leader, follower, port -> StolenToken.of(Site.token(leader)).at(port), attack);
    }

    /** A relay that forwards all records, and kills a host right after forwarding the chosen one. */
    private static final class PowerCut implements AutoCloseable {
        private final Position spot;
        private final Agent victim;
        private final RelayedLink detour;
        private final CountDownLatch cut = new CountDownLatch(1);

        private PowerCut(Position spot, Agent victim) throws IOException {
            this.spot = spot;
            this.victim = victim;
            this.detour = detour(new Attack());
        }

        static PowerCut at(Position spot, Agent victim) throws IOException {
            return new PowerCut(spot, victim);
        }

        /** Retries the link until the victim has been killed. */
        void cut() throws IOException {
            ask(detour::begin);
            Site.await("reached " + spot, TIMEOUT, () -> {
                ask(this::retryIfMissed);
                return cut.getCount() == 0;
            });
        }

        /** Restarts a link that timed out before it reached the chosen record. */
        private void retryIfMissed() throws IOException {
            if (detour.isMissed() && !detour.relay().saw(spot)) {
                detour.beginAnew();
            }
        }

        /** If the follower is the victim, it may be killed before it responds. */
        private void ask(Question question) throws IOException {
            try {
                question.ask();
            } catch (Rest.RefusedResponse e) {
                throw e;
            } catch (IOException e) {
                if (victim != follower) {
                    throw e;
                }
            }
        }

        private interface Question {
            void ask() throws IOException;
        }

        @Override
        public void close() throws IOException {
            detour.close();
        }

        private final class Attack implements Relay.Attack {
            @Override
            public byte[] before(TlsRecord sight) {
                return sight.bytes();
            }

            @Override
            public void after(TlsRecord sight) throws IOException {
                if (sight.spot().equals(spot)) {
                    victim.kill();
                    cut.countDown();
                }
            }
        }
    }
}
