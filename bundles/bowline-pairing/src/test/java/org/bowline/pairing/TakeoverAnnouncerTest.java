package org.bowline.pairing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusalType;
import org.bowline.api.operation.Operation.Status;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.pairing.Pairing;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.bowline.api.transport.Channel;
import org.bowline.pairing.state.PairingSliceValue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TakeoverAnnouncerTest extends TwoHosts {
    private static final Optional<Duration> LONG = Optional.of(Duration.ofSeconds(31));

    private TestAgent c;

    @BeforeEach
    void aLeaderWithTwoFollowers() throws IOException {
        c = lan.host("c");
        assertThat(b.link(a.lead()).status()).isEqualTo(Status.COMPLETED);
        assertThat(c.link(a.token()).status()).isEqualTo(Status.COMPLETED);
        await().until(() -> isConfirmed(b) && isConfirmed(c));
    }

    @Test
    void aFollowerTakesOverOnlyAfterItsLeaderWasLostForHalfAMinute() throws IOException {
        assertThat(cannotTakeOver(b)).contains(Refusal.LEADER_REACHABLE);
        assertThat(refusal(() -> b.pairing().takeOver(Approval.ANY, TestAgent.OPERATOR)))
                .isEqualTo(Refusal.LEADER_REACHABLE);
        b.group.loseLeader(Optional.of(Duration.ofSeconds(29)));
        assertThat(b.pairing().leader().cannotTakeOver().orElseThrow().detail())
                .startsWith("a ")
                .contains("for 29 s", "after 30 s");
        b.group.loseLeader(LONG);
        assertThat(cannotTakeOver(b)).isEmpty();
        assertThat(b.pairing().link().leaderLostSeconds()).contains(31L);

        b.pairing().takeOver(Approval.ANY, TestAgent.OPERATOR);

        assertThat(b.pairing().leader().leading()).isTrue();
        assertThat(b.pairing().leader().token()).isPresent();
        assertThat(b.group.view().generation()).isEqualTo(2);
        assertThat(b.pairing().hosts()).filteredOn(HostRow::leader).hasSize(1);
        assertThat(b.pairing().hosts().get(0).name()).isEqualTo("b");
        assertThat(b.recorded()).contains("leader.takeover refused leader-reachable", "leader.takeover done");
    }

    @Test
    void aLeaderOrStandaloneHostCannotTakeOver() throws IOException {
        assertThat(cannotTakeOver(a)).contains(Refusal.NOT_FOLLOWER);
        assertThat(cannotTakeOver(lan.host("d"))).contains(Refusal.NOT_FOLLOWER);
        assertThat(refusal(() -> a.pairing().yield(Approval.ANY, TestAgent.OPERATOR)))
                .isEqualTo(Refusal.NOT_CHALLENGED);
    }

    @Test
    void followersSwitchToTheNewLeaderAndTheOldLeaderYieldsToTheMajority() throws IOException {
        b.group.loseLeader(LONG);
        c.group.loseLeader(LONG);
        lan.network.isolate(a.id());

        b.pairing().takeOver(Approval.ANY, TestAgent.OPERATOR);

        await().until(() -> announce(b) && follows(c, b));
        assertThat(a.pairing().leader().leading())
                .as("a has not heard of the takeover yet")
                .isTrue();
        a.group.returnFromOutage(b.id(), c.id());
        lan.network.heal();
        await().until(() -> announce(b) && follows(a, b));
        assertThat(a.pairing().leader().leading()).isFalse();
        assertThat(a.pairing().leader().token()).isEmpty();
        await().untilAsserted(() -> assertThat(a.recorded()).contains("leader.challenged done", "leader.yield done"));
        assertThat(c.recorded()).contains("group.follow done");
        assertThat(b.pairing().hosts()).extracting(HostRow::name).containsExactly("b", "a", "c");
    }

    @Test
    void aLeaderThatKeptRunningAsksItsOperatorEvenIfAllMembersSwitched() throws IOException {
        takeOverWithAllFollowers();

        assertAsksItsOperator();

        a.pairing().yield(Approval.ANY, TestAgent.OPERATOR);
        assertThat(a.pairing().link().leader()).contains(b.id());
    }

    @Test
    void anOutageDoesNotCountForAChallengerThatWasHidingBeforeIt() throws IOException {
        a.group.returnFromOutage(c.id());

        takeOverWithAllFollowers();

        assertAsksItsOperator();
    }

    @Test
    void oneOfSeveralLeadersDoesNotFollowWorkersWhileItHasAQuorum() throws IOException {
        TestAgent d = lan.host("d");
        assertThat(d.link(a.token()).status()).isEqualTo(Status.COMPLETED);
        await().until(() -> isConfirmed(d));
        a.group.setDesiredVoters(Set.of(a.id(), d.id()));
        a.group.returnFromOutage(b.id(), c.id());
        lan.network.isolate(d.id());
        b.group.loseLeader(LONG);
        c.group.loseLeader(LONG);
        b.pairing().takeOver(Approval.ANY, TestAgent.OPERATOR);

        assertAsksItsOperator();

        a.group.loseLeader(LONG);
        await().until(() -> follows(a, b));
    }

    private void takeOverWithAllFollowers() throws IOException {
        lan.network.isolate(a.id());
        b.group.loseLeader(LONG);
        c.group.loseLeader(LONG);
        b.pairing().takeOver(Approval.ANY, TestAgent.OPERATOR);
        await().until(() -> announce(b) && follows(c, b));
        lan.network.heal();
    }

    /** The count is published only after the leader has decided not to follow. */
    private void assertAsksItsOperator() {
        await().until(() -> announce(b)
                && !follows(a, b)
                && a.pairing()
                        .leader()
                        .challenge()
                        .filter(one -> one.following() == 2)
                        .isPresent());
        assertThat(a.group.view().generation()).isOne();
    }

    @Test
    void aFollowerThatCanReachItsLeaderStaysAndTheLeaderAsksItsOperator() throws IOException {
        b.group.loseLeader(LONG);
        String token = a.token();

        b.pairing().takeOver(Approval.ANY, TestAgent.OPERATOR);
        await().until(() -> announce(b) && a.pairing().leader().challenge().isPresent());
        await().until(() -> a.pairing().leader().challenge().orElseThrow().following() == 1);

        assertThat(c.pairing().link().leader()).contains(a.id());
        assertThat(a.pairing().leader().token()).isEmpty();
        assertThat(a.pairing().leader().challenge().orElseThrow().name()).isEqualTo("b");
        assertThat(a.pairing().leader().challenge().orElseThrow().members()).isEqualTo(2);
        assertThat(refusal(() -> a.pairing().unlink(c.id(), Approval.ANY, TestAgent.OPERATOR)))
                .isEqualTo(Refusal.SUPERSEDED);
        assertThat(a.pairing().hosts())
                .filteredOn(row -> row.cannotUnlink().isEmpty())
                .extracting(HostRow::name)
                .as("the host that took over can still be unlinked")
                .containsExactly("b");
        TestAgent d = lan.host("d");
        assertThat(d.link(token).reason()).map(Reason::refusal).contains(Refusal.SUPERSEDED);

        a.pairing().yield(Approval.ANY, TestAgent.OPERATOR);

        assertThat(a.pairing().link().leader()).contains(b.id());
    }

    @Test
    void aLeaderThatIgnoresAClaimKeepsLeadingUntilItsOperatorYields() throws IOException {
        a.group.setHonoursClaims(false);
        b.group.loseLeader(LONG);

        b.pairing().takeOver(Approval.ANY, TestAgent.OPERATOR);
        await().until(() -> announce(b) && a.pairing().leader().challenge().isPresent());

        assertThat(a.pairing().leader().cannotStart())
                .as("the reason shown in the Local UI")
                .isEmpty();
        assertThat(a.pairing().leader().token()).isPresent();
        assertThat(lan.host("d").link(a.token()).status()).isEqualTo(Status.COMPLETED);
        assertThat(cannotTakeOver(a)).isEmpty();

        a.pairing().yield(Approval.ANY, TestAgent.OPERATOR);

        assertThat(a.pairing().link().leader()).contains(b.id());
    }

    @Test
    void inAGroupOfTwoALeaderThatWasDownYieldsAutomatically() throws IOException {
        c.pairing().unlink(Approval.ANY, TestAgent.OPERATOR);
        await().until(() -> a.pairing().hosts().size() == 2);
        b.group.loseLeader(LONG);
        b.pairing().takeOver(Approval.ANY, TestAgent.OPERATOR);

        a.group.returnFromOutage(b.id());
        a.restart();

        await().until(() -> {
            a.time.pass(3);
            return announce(b) && follows(a, b);
        });
    }

    @Test
    void aHostThatUnlinkedWhileTheLeaderWasLostIsRemovedByTheNewLeader() throws IOException {
        lan.network.isolate(a.id());
        c.pairing().unlink(Approval.ANY, TestAgent.OPERATOR);
        b.group.loseLeader(LONG);

        b.pairing().takeOver(Approval.ANY, TestAgent.OPERATOR);

        await().until(() -> {
            c.time.pass(31);
            c.pairing().followerRound();
            return b.group.view().member(c.id()).isEmpty();
        });
    }

    @Test
    void aForgottenLeaderQueriesItsMembershipAndBecomesStandalone() throws IOException {
        a.group.returnFromOutage(b.id(), c.id());
        b.group.loseLeader(LONG);
        c.group.loseLeader(LONG);
        lan.network.isolate(a.id());
        b.pairing().takeOver(Approval.ANY, TestAgent.OPERATOR);
        await().until(() -> announce(b) && follows(c, b));
        lan.board.reachable(a.id(), false);
        b.pairing().forget(a.id(), Approval.ANY, TestAgent.OPERATOR);
        lan.network.heal();
        lan.board.reachable(b.id(), false);
        lan.board.reachable(c.id(), false);
        a.group.returnFromOutage(b.id(), c.id());

        await().until(() -> {
            a.time.pass(31);
            a.pairing().followerRound();
            return a.group.view().hasSingleMember();
        });

        assertThat(a.group.view().id()).isNotEqualTo(b.group.view().id());
    }

    @Test
    void aChallengedLeaderMayTakeOverAgainAndIsFollowed() throws IOException {
        b.group.loseLeader(LONG);
        b.pairing().takeOver(Approval.ANY, TestAgent.OPERATOR);
        await().until(() -> announce(b) && a.pairing().leader().challenge().isPresent());
        assertThat(cannotTakeOver(a)).isEmpty();

        a.pairing().takeOver(Approval.ANY, TestAgent.OPERATOR);

        assertThat(a.group.view().generation()).isEqualTo(3);
        assertThat(a.pairing().leader().token()).isPresent();
        await().until(() -> announce(a) && follows(c, a));
        await().until(() -> announce(a) && b.pairing().leader().challenge().isPresent());
        b.pairing().yield(Approval.ANY, TestAgent.OPERATOR);
        assertThat(b.pairing().link().leader()).contains(a.id());
    }

    /** A leader that has just started refuses until it notices that it has no quorum. */
    @Test
    void aHostThatRefusedATakeoverIsAskedAgainWithinSeconds() throws IOException {
        lan.network.isolate(c.id());
        for (TestAgent rival : List.of(c, b)) {
            rival.group.loseLeader(LONG);
            rival.pairing().takeOver(Approval.ANY, TestAgent.OPERATOR);
        }
        lan.network.heal();
        await().until(() -> announce(b) && c.recorded().contains("group.follow refused takeover-refused"));
        AtomicInteger calls = new AtomicInteger();
        c.host(new ProtocolHandler() {
            @Override
            public String protocol() {
                return c.pairing().protocol();
            }

            @Override
            public void handle(Channel channel) throws IOException {
                if (channel.peer().equals(b.id())) {
                    calls.incrementAndGet();
                }
                c.pairing().handle(channel);
            }
        });

        announce(b);

        await().until(() -> calls.get() > 0);
    }

    @Test
    void anAgentThatStoppedDuringATakeoverLeadsAfterItsRestart() throws IOException {
        b.group.loseLeader(LONG);
        b.group.takeOver(TestAgent.OPERATOR);

        b.restart();

        await().until(() -> b.pairing().leader().leading());
    }

    @Test
    void aTakeoverIsRefusedIfTheHostsHaveChangedSinceItWasPlanned() throws IOException {
        Plan shown = b.pairing().plan(Pairing.Action.TAKE_OVER, Optional.empty());
        Plan unlink = a.pairing().plan(Pairing.Action.UNLINK, Optional.of(c.id()));
        a.pairing().unlink(c.id(), Approval.of(unlink), TestAgent.OPERATOR);
        await().until(() -> b.pairing().hosts().size() == 2);
        b.group.loseLeader(LONG);

        assertThat(refusal(() -> b.pairing().takeOver(Approval.of(shown), TestAgent.OPERATOR)))
                .isEqualTo(Refusal.PLAN_CHANGED);
        assertThat(b.group.view().generation()).isEqualTo(1);
    }

    @Test
    void aPlanDescribesTheChangesWithoutApplyingThem() throws IOException {
        String before = a.state() + b.state();

        Plan early = b.pairing().plan(Pairing.Action.TAKE_OVER, Optional.empty());
        b.group.loseLeader(LONG);
        Plan plan = b.pairing().plan(Pairing.Action.TAKE_OVER, Optional.empty());

        assertThat(early.refused().map(Reason::refusal)).contains(Refusal.LEADER_REACHABLE);
        assertThat(plan.refused()).isEmpty();
        assertThat(plan.changes().get(0).what()).isEqualTo("becomes the leader of this group in generation 2");
        assertThat(plan.changes()).extracting(Plan.Change::subject).contains("a", "c");
        b.group.loseLeader(Optional.empty());
        assertThat(a.state() + b.state()).isEqualTo(before);
    }

    @Test
    void aMemberOfAnotherGenerationIsShownAsUnhealthy() throws IOException {
        b.presence.publish(
                "group",
                "{\"id\":\"zzzzzzzzzzzzzzzz\",\"generation\":2,\"revision\":9}".getBytes(StandardCharsets.UTF_8));

        HostRow.Cell health = a.pairing().hosts().get(1).health();

        assertThat(health.state()).isEqualTo("unhealthy");
        assertThat(health.reason()).containsSubsequence("generation 2", "generation 1");
        assertThat(health.fix()).isNotBlank();
        assertThat(a.pairing().hosts().get(1).cannotForget()).isEmpty();
    }

    /** Advances the new leader's clock so that it announces the takeover again. */
    private static boolean announce(TestAgent leader) {
        leader.time.pass(16);
        leader.pairing().followerRound();
        return true;
    }

    private static boolean follows(TestAgent host, TestAgent leader) {
        host.time.pass(3); // makes the next poll due
        host.pairing().followerRound();
        return host.pairing().link().leader().filter(leader.id()::equals).isPresent();
    }

    private static boolean isConfirmed(TestAgent host) {
        return host.group
                .slice(PairingSliceValue.SLICE, PairingSliceValue.class)
                .get(PairingSliceValue.joining(host.id()))
                .isEmpty();
    }

    private static Optional<RefusalType> cannotTakeOver(TestAgent agent) {
        return agent.pairing().leader().cannotTakeOver().map(Reason::refusal);
    }
}
