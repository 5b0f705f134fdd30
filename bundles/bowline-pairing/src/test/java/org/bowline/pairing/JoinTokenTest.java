package org.bowline.pairing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.identity.JoinConfig;
import org.bowline.api.operation.Operation.Status;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.pairing.JoinTokens;
import org.bowline.api.pairing.LinkView;
import org.junit.jupiter.api.Test;

class JoinTokenTest extends TwoHosts {
    private static final long HOUR = 3600;

    @Test
    void aTokenLinksAsManyHostsAsItHasUses() throws IOException {
        JoinConfig join = create("rack", 2);
        TestAgent c = lan.host("c");
        TestAgent d = lan.host("d");

        assertThat(link(b, join).status()).isEqualTo(Status.COMPLETED);
        assertThat(link(c, join).status()).isEqualTo(Status.COMPLETED);

        assertThat(why(link(d, join))).isEqualTo("It has no uses left");
        assertThat(a.pairing().hosts()).extracting(HostRow::name).containsExactly("a", "b", "c");
        assertThat(tokens(b).list())
                .extracting(JoinTokens.Row::usesLeft, JoinTokens.Row::state)
                .containsExactly(tuple(0, JoinTokens.State.USED_UP));
    }

    @Test
    void ofHostsThatRaceForTheLastUseOneGetsIn() throws IOException {
        JoinConfig join = create("rack", 1);
        List<TestAgent> racers = List.of(b, lan.host("c"), lan.host("d"), lan.host("e"));

        for (TestAgent racer : racers) {
            racer.pairing().link(token(join), TestAgent.OPERATOR);
        }

        assertThat(racers).extracting(racer -> racer.ended().status()).containsOnlyOnce(Status.COMPLETED);
        assertThat(a.pairing().hosts()).hasSize(2);
    }

    @Test
    void aLinkThatBrokeOffCostsNoSecondUse() throws IOException {
        JoinConfig join = create("rack", 1);
        try (LinkClientChannel exchange = LinkClientChannel.dial(b.services(), token(join))) {
            exchange.hello(false);
            exchange.prove(Map.of());
        }

        assertThat(link(b, join).status()).isEqualTo(Status.COMPLETED);

        b.pairing().unlink(TestAgent.OPERATOR);
        await().until(() -> a.group.view().alone());
        assertThat(why(link(b, join))).isEqualTo("It has no uses left");
    }

    @Test
    void aHostThatNeverConfirmsStaysOutOnceItIsUnlinked() throws IOException {
        JoinConfig join = create("rack", 1);
        try (LinkClientChannel exchange = LinkClientChannel.dial(b.services(), token(join))) {
            exchange.hello(false);
            exchange.prove(Map.of());
        }

        a.pairing().unlink(b.id(), TestAgent.OPERATOR);

        assertThat(why(link(b, join))).isEqualTo("It has no uses left");
    }

    @Test
    void aTokenOutlivesItsLeadersRestartButNotItsEnd() throws IOException {
        JoinConfig join = create("rack", 2);
        a.restart();
        a.time.pass(HOUR - 1);
        assertThat(link(b, join).status()).isEqualTo(Status.COMPLETED);

        a.time.pass(1);

        assertThat(why(link(lan.host("c"), join))).startsWith("It expired at 2026-11-24T13:00:00Z");
    }

    @Test
    void aClockThatIsSetBackDoesNotMakeATokenLast() throws IOException {
        JoinConfig join = create("rack", 1);

        a.time.setWall(-365 * 24 * HOUR);

        assertThat(why(link(b, join))).contains("the leader's clock shows 2025-11-24");
    }

    @Test
    void aRevokedTokenAndAWrongSecretGetTheSameAnswer() throws IOException {
        JoinConfig join = create("rack", 5);
        String wrong = why(link(b, new JoinConfig("rack", "x".repeat(22), join.leaders())));

        tokens(a).revoke("rack", TestAgent.OPERATOR);

        assertThat(why(link(b, join))).isEqualTo(wrong).contains("revoked");
        assertThat(a.recorded()).contains("link.join-token-create done", "link.join-token-revoke done");
        assertThat(refusal(() -> tokens(a).revoke("rack", TestAgent.OPERATOR))).isEqualTo(Refusal.JOIN_TOKEN_UNKNOWN);
    }

    @Test
    void whatAFollowerKnowsOfATokenLinksNobody() throws IOException {
        JoinConfig join = create("rack", 5);
        link(b, join);
        var stored = b.group
                .slice("join-tokens", JoinTokenStore.StoredJoinToken.class)
                .get("rack")
                .orElseThrow()
                .value();

        assertThat(stored.toString()).doesNotContain(join.secret());
        assertThat(why(link(lan.host("c"), new JoinConfig("rack", stored.sha256(), join.leaders()))))
                .contains("mistyped");
        assertThat(refusal(() -> tokens(b).create("mine", 1, 1, TestAgent.OPERATOR)))
                .isEqualTo(Refusal.USE_THE_LEADER);
    }

    @Test
    void aRefusedTokenLeavesAHostOnItsOwn() throws IOException {
        assertThat(refusal(() -> create("Rack 7", 1))).isEqualTo(Refusal.JOIN_TOKEN_INVALID);
        assertThat(refusal(() -> create("rack", 0))).isEqualTo(Refusal.JOIN_TOKEN_INVALID);
        assertThat(refusal(() -> tokens(a).create("rack", 0, 1, TestAgent.OPERATOR)))
                .isEqualTo(Refusal.JOIN_TOKEN_INVALID);
        assertThat(a.pairing().leader().leading()).isFalse();

        create("rack", 1);
        assertThat(refusal(() -> create("rack", 1))).isEqualTo(Refusal.JOIN_TOKEN_EXISTS);
    }

    @Test
    void aHostTriesItsLeadersUntilOneAdmitsIt() throws IOException {
        JoinConfig join = create("rack", 1);
        JoinConfig.Leader off = new JoinConfig.Leader(lan.network.reserve(), a.id());
        b.host.joinBy(new JoinConfig(
                "rack", join.secret(), List.of(off, join.leaders().get(0))));
        a.pairing().stopLeading(TestAgent.OPERATOR);
        AutomaticJoin automatic = new AutomaticJoin(b.pairing());
        automatic.round();
        assertThat(b.dialled).as("it waits for its content module").hasValue(0);
        b.time.pass(121);

        assertThat(automatic.round()).isZero();
        assertThat(b.ended().reason()).map(Reason::refusal).contains(Refusal.LEADER_UNREACHABLE);
        assertThat(automatic.round()).isPositive();
        assertThat(b.ended().reason()).map(Reason::refusal).contains(Refusal.NOT_LEADING);
        a.lead();
        b.time.passNanos(automatic.round().toNanos());
        automatic.round();
        b.ended();
        automatic.round();
        assertThat(b.ended().status()).isEqualTo(Status.COMPLETED);
        assertThat(b.host.join()).isPresent();

        automatic.round();
        assertThat(b.host.join()).isEmpty();
        assertThat(b.pairing().link().operations()).hasSize(4);
    }

    private static JoinTokens tokens(TestAgent agent) {
        return new GroupJoinTokens(agent.pairing());
    }

    private JoinConfig create(String name, int uses) throws IOException {
        String yaml = tokens(a).create(name, 1, uses, TestAgent.OPERATOR).yaml();
        String secret = yaml.replaceAll("(?s).*token: " + name + "\\.(\\S+).*", "$1");
        return new JoinConfig(
                name,
                secret,
                List.of(new JoinConfig.Leader(a.host.facts().endpoints().get(0), a.id())));
    }

    private static PairingToken token(JoinConfig join) {
        return PairingToken.of(join, join.leaders().get(0));
    }

    private static LinkView.Operation link(TestAgent agent, JoinConfig join) throws IOException {
        agent.pairing().link(token(join), TestAgent.OPERATOR);
        return agent.ended();
    }

    private static String why(LinkView.Operation link) {
        assertThat(link.reason()).map(Reason::refusal).contains(Refusal.JOIN_TOKEN_REFUSED);
        return link.reason().orElseThrow().detail();
    }
}
