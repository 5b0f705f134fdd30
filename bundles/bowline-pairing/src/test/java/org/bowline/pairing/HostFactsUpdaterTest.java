package org.bowline.pairing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostFacts;
import org.bowline.api.operation.Operation.Status;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.pairing.Pairing;
import org.bowline.api.pairing.ReachabilityCheck;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests address changes, forgetting a lost host, and reachability checks. */
class HostFactsUpdaterTest {
    private static final String ORIGINAL_ADDRESS = "192.0.2.1";

    @TempDir
    Path data;

    private Lan lan;
    private TestAgent a;
    private TestAgent b;

    @BeforeEach
    void leaderAndFollower() throws IOException {
        lan = new Lan(data);
        a = lan.host("a");
        b = lan.hostAt("b", List.of(ORIGINAL_ADDRESS));
        assertThat(b.link(a.lead()).status()).isEqualTo(Status.COMPLETED);
    }

    @AfterEach
    void end() throws IOException {
        lan.close();
    }

    @Test
    void aHostThatMovedIsShownWithBothAddressesOnEveryHost() throws IOException {
        b.describe(at("192.0.2.7"));

        await().until(() -> row(a).moved().isPresent());

        for (HostRow row : List.of(row(a), row(b))) {
            assertThat(row.addresses()).containsExactly("192.0.2.7");
            assertThat(row.moved().orElseThrow().from()).containsExactly(ORIGINAL_ADDRESS);
            assertThat(row.moved().orElseThrow().to()).containsExactly("192.0.2.7");
        }
        await().untilAsserted(() -> assertThat(a.recorded()).contains("host.moved done"));
    }

    @Test
    void aHostThatIsBackAtItsOldAddressHasNotMoved() throws IOException {
        b.describe(at("192.0.2.7"));
        await().until(() -> row(a).moved().isPresent());
        a.time.pass(6);
        b.describe(at("192.0.2.8"));
        await().until(() -> row(a).addresses().contains("192.0.2.8"));
        assertThat(row(a).moved().orElseThrow().from()).containsExactly("192.0.2.7");
        a.time.pass(6);

        b.describe(at("192.0.2.7"));

        await().until(() -> row(a).addresses().contains("192.0.2.7"));
        assertThat(row(a).moved()).isEmpty();
    }

    @Test
    void aHostWithAnUnpluggedCableDoesNotPublishItsLoopbackAddress() throws IOException {
        b.describe(at("192.0.2.7"));
        await().until(() -> row(a).moved().isPresent());

        b.describe(at("127.0.0.1"));
        a.time.pass(6);
        a.pairing().leaderRound();

        assertThat(row(a).addresses()).containsExactly("192.0.2.7");
    }

    @Test
    void anAgentThatStartsBeforeTheNetworkKeepsItsKnownAddress() throws IOException {
        b.host.describe(at("127.0.0.1"));

        b.restart();
        b.pairing().leaderRound();
        a.time.pass(6);
        a.pairing().leaderRound();

        assertThat(row(a).addresses()).containsExactly(ORIGINAL_ADDRESS);
        assertThat(a.recorded()).doesNotContain("host.moved done");
    }

    @Test
    void aHostConfiguredWithLoopbackPublishesThatAddress() throws IOException {
        b.host.describe(at("127.0.0.1"));
        b.online = true;

        b.restart();

        await().until(() -> row(a).addresses().equals(List.of("127.0.0.1")));
    }

    @Test
    void gettingAFirstAddressIsNotAMove() throws IOException {
        TestAgent fresh = lan.host("fresh");
        fresh.time.pass(6);

        fresh.describe(at("192.0.2.7"));

        HostRow row = fresh.pairing().hosts().get(0);
        assertThat(row.addresses()).containsExactly("192.0.2.7");
        assertThat(row.moved()).isEmpty();
        assertThat(fresh.recorded()).isEmpty();
    }

    @Test
    void updatesFromAFlappingHostAreRateLimited() throws IOException {
        b.describe(at("192.0.2.7"));
        await().until(() -> row(a).moved().isPresent());
        long revision = a.group.view().revision();

        for (int i = 10; i < 30; i++) {
            b.describe(at("192.0.2." + i));
            a.pairing().leaderRound();
        }

        assertThat(a.group.view().revision()).isEqualTo(revision);
        a.time.pass(6);
        a.pairing().leaderRound();
        assertThat(row(a).addresses()).containsExactly("192.0.2.29");
    }

    @Test
    void addingAnAddressIsNotAMove() throws IOException {
        List<Endpoint> more = new ArrayList<>(b.host.facts().endpoints());
        more.add(new Endpoint("tls", "192.0.2.8", 5082));
        b.describe(b.host.facts().withEndpoints(more));

        await().until(() -> row(a).addresses().size() == 2);

        assertThat(row(a).moved()).isEmpty();
    }

    @Test
    void aHostPublishesOnlyAsManyAddressesAsFitInPresence() throws IOException {
        List<Endpoint> many = new ArrayList<>();
        for (int i = 1; i < 60; i++) {
            many.add(new Endpoint("tls", "2001:db8:0:0:0:0:0:" + i, 5082));
        }
        b.describe(b.host.facts().withEndpoints(many));

        await().until(() -> row(a).moved().isPresent());

        assertThat(row(a).addresses()).hasSizeGreaterThan(5).startsWith("2001:db8:0:0:0:0:0:1");
    }

    @Test
    void aNewLinkClearsTheRecordedMove() throws IOException {
        List<Endpoint> original = b.host.facts().endpoints();
        b.describe(at("192.0.2.7"));
        await().until(() -> row(a).moved().isPresent());

        b.pairing().unlink(Approval.ANY, TestAgent.OPERATOR);
        b.host.describe(b.host.facts().withEndpoints(original));
        b.restart();
        assertThat(b.link(a.token()).status()).isEqualTo(Status.COMPLETED);

        assertThat(row(a).moved()).isEmpty();
    }

    @Test
    void theAddressOfALinkedHostIsNeverChangedThroughBowline() throws IOException {
        String before = a.state() + b.state();

        assertThat(TwoHosts.refusal(() -> changeAddress(a, b))).isEqualTo(Refusal.ADDRESS_FIXED);
        assertThat(TwoHosts.refusal(() -> changeAddress(b, b))).isEqualTo(Refusal.ADDRESS_FIXED);
        TestAgent c = lan.host("c");
        assertThat(TwoHosts.refusal(() -> changeAddress(c, c))).isEqualTo(Refusal.SETTING_IN_FILE);
        assertThat(TwoHosts.refusal(() -> changeAddress(a, c))).isEqualTo(Refusal.HOST_UNKNOWN);

        assertThat(Refusal.ADDRESS_FIXED.title()).isEqualTo("You cannot update the IP address of a linked host");
        assertThat(a.state() + b.state()).isEqualTo(before);
        assertThat(a.recorded()).contains("host.addresses refused address-fixed");
    }

    @Test
    void onlyAnUnreachableFollowerCanBeForgotten() throws IOException {
        b.presence.publish("content", new byte[] {1});
        assertThat(row(a).cannotForget().map(Reason::refusal)).contains(Refusal.HOST_REACHABLE);
        assertThat(TwoHosts.refusal(() -> a.pairing().forget(b.id(), Approval.ANY, TestAgent.OPERATOR)))
                .isEqualTo(Refusal.HOST_REACHABLE);
        assertThat(TwoHosts.refusal(() -> a.pairing().forget(a.id(), Approval.ANY, TestAgent.OPERATOR)))
                .isEqualTo(Refusal.NOT_FOLLOWER);
        assertThat(TwoHosts.refusal(() -> b.pairing().forget(a.id(), Approval.ANY, TestAgent.OPERATOR)))
                .isEqualTo(Refusal.USE_THE_LEADER);
        lan.network.isolate(b.id());
        lan.board.reachable(b.id(), false);
        Plan plan = a.pairing().plan(Pairing.Action.FORGET, Optional.of(b.id()));
        assertThat(plan.refused()).isEmpty();
        assertThat(plan.changes()).hasSize(2);

        a.pairing().forget(b.id(), Approval.ANY, TestAgent.OPERATOR);

        assertThat(a.pairing().hosts()).extracting(HostRow::name).containsExactly("a");
        lan.network.heal();
        await().until(() -> {
            b.time.pass(31);
            b.pairing().followerRound();
            return !b.pairing().link().follower();
        });
        assertThat(b.recorded()).contains("link.out done");
        assertThat(a.recorded()).contains("link.forget refused host-reachable", "link.forget done");
    }

    @Test
    void aReachabilityCheckTriesEveryAddressAndReportsTheMembership() throws IOException {
        ReachabilityCheck check = a.pairing().check(b.id(), Optional.empty());

        assertThat(check.tries()).hasSize(1);
        assertThat(check.tries().get(0).failed()).isEmpty();
        assertThat(check.standing()).contains("recognises this host");

        lan.network.isolate(b.id());
        ReachabilityCheck cut = a.pairing().check(b.id(), Optional.empty());
        assertThat(cut.tries().get(0).failed().map(Reason::refusal)).contains(Refusal.PEER_UNREACHABLE);
        assertThat(cut.standing()).isEmpty();
    }

    @Test
    void aReachabilityCheckTriesANewAddressWithTheKnownPort() throws IOException {
        Endpoint known = b.host.facts().endpoints().get(0);

        ReachabilityCheck check = a.pairing().check(b.id(), Optional.of("198.51.100.7"));

        assertThat(check.tries())
                .extracting(ReachabilityCheck.ConnectionAttempt::endpoint)
                .containsExactly(new Endpoint(known.transport(), "198.51.100.7", known.port()).toString());
        for (String invalid : List.of("", "edge-3", "224.0.0.1", "198.51.100.7:22")) {
            assertThatThrownBy(() -> a.pairing().check(b.id(), Optional.of(invalid)))
                    .isInstanceOfSatisfying(
                            RefusedException.class, e -> assertThat(e.refusal()).isEqualTo(Refusal.REQUEST_INVALID));
        }
    }

    private HostFacts at(String ip) {
        return b.host.facts().withEndpoints(List.of(new Endpoint("tls", ip, 5082)));
    }

    private HostRow row(TestAgent reader) {
        return reader.pairing().hosts().stream()
                .filter(row -> row.id().equals(b.id()))
                .findFirst()
                .orElseThrow();
    }

    private static void changeAddress(TestAgent target, TestAgent host) throws IOException {
        target.pairing().changeAddresses(host.id(), List.of("192.0.2.9"), TestAgent.OPERATOR);
    }
}
