package org.bowline.update.leader;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.bowline.api.update.HostRollout;
import org.bowline.api.update.RolloutView.State;
import org.bowline.update.state.HostRolloutValue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the order in which hosts start, and the conditions that stop a rollout. */
class RolloutTransitionsTest {
    private static final Duration LONG = Duration.ofSeconds(31); // long enough for a host to be marked unreachable

    @Test
    void theCanaryGoesFirstThenFollowersInBatchesThenLeadersOneByOne() {
        RolloutSimulation rollout = new RolloutSimulation(3, 4, 2, 0).step();
        assertThat(rollout.order()).containsExactly("f1", "f2", "f3", "f4", "v2", "v3", "v1");
        assertThat(rollout.active()).containsExactly("f1");

        rollout.done("f1");
        assertThat(rollout.active()).as("the canary period has not elapsed").isEmpty();
        rollout.pass(RolloutSimulation.CANARY.minusMillis(1));
        assertThat(rollout.active()).isEmpty();

        rollout.pass(Duration.ofMillis(1));
        assertThat(rollout.active()).as("two at once").containsExactly("f2", "f3");
        rollout.done("f3");
        assertThat(rollout.active()).containsExactly("f2", "f4");
        rollout.done("f2");
        assertThat(rollout.active()).as("no leader before the last follower").containsExactly("f4");

        rollout.done("f4");
        assertThat(rollout.active()).containsExactly("v2");
        rollout.done("v2");
        assertThat(rollout.active()).containsExactly("v3");
        rollout.done("v3");
        assertThat(rollout.active()).as("the Raft leader goes last").containsExactly("v1");
        rollout.done("v1");

        assertThat(rollout.run().state()).isEqualTo(State.DONE);
        assertThat(rollout.run().outcome()).isEqualTo("Done on 7 of 7");
    }

    @Test
    void aRollbackHasNoCanaryPeriod() {
        RolloutSimulation rollout =
                new RolloutSimulation(1, 3, 8, 0).asRollback().step();
        assertThat(rollout.active()).containsExactly("f1");

        rollout.done("f1");

        assertThat(rollout.active()).containsExactly("f2", "f3");
    }

    @Test
    void aCanaryRollbackEndsTheRolloutBeforeOtherHostsStart() {
        RolloutSimulation rollout = new RolloutSimulation(1, 3, 8, 0).step();

        rollout.returned("activation failed", "f1").pass(RolloutSimulation.CANARY);

        assertThat(rollout.run().state()).isEqualTo(State.ENDED);
        assertThat(rollout.run().reason()).isEqualTo("f1 rolled back: activation failed");
        assertThat(rollout.begun()).containsExactly("f1");
    }

    @Test
    void aCanaryThatFailsDuringTheCanaryPeriodEndsTheRollout() {
        RolloutSimulation rollout =
                new RolloutSimulation(1, 3, 8, 0).step().done("f1").pass(Duration.ofSeconds(20));

        rollout.returned("it stopped", "f1").pass(RolloutSimulation.CANARY);

        assertThat(rollout.run().state()).isEqualTo(State.ENDED);
        assertThat(rollout.begun()).containsExactly("f1");
    }

    @Test
    void aFailureOnALaterHostStopsTheRollout() {
        RolloutSimulation rollout =
                new RolloutSimulation(1, 4, 2, 0).step().done("f1").pass(RolloutSimulation.CANARY);

        rollout.reports(HostRollout.State.REFUSED, "no key", "f2");

        assertThat(rollout.run().state()).isEqualTo(State.STOPPED);
        assertThat(rollout.run().reason()).isEqualTo("f2 refused the release: no key");
        assertThat(rollout.begun()).containsExactly("f1", "f2", "f3");
        rollout.done("f3").pass(RolloutSimulation.CANARY);
        assertThat(rollout.lane("f3").state())
                .as("a host that has started still finishes")
                .isEqualTo(HostRollout.State.DONE);
        assertThat(rollout.begun()).as("no other host starts").containsExactly("f1", "f2", "f3");
    }

    @Test
    void theRolloutStopsWhenMaxFailuresIsExceeded() {
        RolloutSimulation rollout =
                new RolloutSimulation(1, 6, 1, 2).step().done("f1").pass(RolloutSimulation.CANARY);

        rollout.returned("one", "f2").returned("two", "f3");
        assertThat(rollout.run().state()).isEqualTo(State.RUNNING);
        assertThat(rollout.active()).containsExactly("f4");
        rollout.returned("three", "f4").pass(RolloutSimulation.CANARY);

        assertThat(rollout.run().state()).isEqualTo(State.STOPPED);
        assertThat(rollout.begun()).containsExactly("f1", "f2", "f3", "f4");
    }

    @Test
    void theRolloutCompletesWithToleratedFailures() {
        RolloutSimulation rollout =
                new RolloutSimulation(1, 3, 8, 2).step().done("f1").pass(RolloutSimulation.CANARY);

        rollout.returned("one", "f2").returned("two", "f3").done("v1");

        assertThat(rollout.run().state()).isEqualTo(State.DONE);
        assertThat(rollout.run().outcome()).isEqualTo("Done on 2 of 4; not on f2, f3");
    }

    @Test
    void afterAToleratedCanaryFailureTheNextHostBecomesTheCanary() {
        RolloutSimulation rollout = new RolloutSimulation(1, 4, 8, 1).step();

        rollout.returned("activation failed", "f1");
        assertThat(rollout.active()).containsExactly("f2");
        rollout.done("f2");
        assertThat(rollout.active())
                .as("the new canary needs a canary period too")
                .isEmpty();

        assertThat(rollout.pass(RolloutSimulation.CANARY).active()).containsExactly("f3", "f4");
    }

    @Test
    void theRolloutEndsWithTheReasonIfAllHostsFail() {
        RolloutSimulation rollout = new RolloutSimulation(1, 1, 8, 2).step();

        rollout.returned("activation failed", "f1").returned("activation failed here too", "v1");

        assertThat(rollout.run().state()).isEqualTo(State.ENDED);
        assertThat(rollout.run().outcome()).isEqualTo("f1 rolled back: activation failed");
    }

    @Test
    void whilePausedNoHostStartsButStartedHostsFinish() {
        RolloutSimulation rollout =
                new RolloutSimulation(1, 3, 1, 0).step().done("f1").pass(RolloutSimulation.CANARY);
        assertThat(rollout.active()).containsExactly("f2");

        rollout.to(State.PAUSED).done("f2").pass(LONG);
        assertThat(rollout.lane("f2").state()).isEqualTo(HostRollout.State.DONE);
        assertThat(rollout.active()).isEmpty();

        assertThat(rollout.to(State.RUNNING).step().active()).containsExactly("f3");
    }

    @Test
    void aFailureStopsAPausedRollout() {
        RolloutSimulation rollout =
                new RolloutSimulation(1, 3, 1, 0).step().done("f1").pass(RolloutSimulation.CANARY);

        rollout.to(State.PAUSED).returned("activation failed", "f2");

        assertThat(rollout.run().state()).isEqualTo(State.STOPPED);
    }

    @Test
    void whileFrozenNoHostStartsButStartedHostsFinish() {
        RolloutSimulation rollout =
                new RolloutSimulation(1, 2, 1, 0).step().done("f1").pass(RolloutSimulation.CANARY);

        rollout.frozen(true).done("f2").pass(LONG);
        assertThat(rollout.lane("f2").state()).isEqualTo(HostRollout.State.DONE);
        assertThat(rollout.active()).isEmpty();
        assertThat(rollout.run().state()).isEqualTo(State.RUNNING);

        assertThat(rollout.frozen(false).step().active()).containsExactly("v1");
    }

    @Test
    void anUnreachableHostIsSkippedAfterATimeout() {
        RolloutSimulation rollout =
                new RolloutSimulation(1, 3, 8, 0).lose("f2").step().done("f1").pass(RolloutSimulation.CANARY);
        assertThat(rollout.active()).containsExactly("f3");
        rollout.done("f3");
        assertThat(rollout.active())
                .as("the unreachable host may still reconnect")
                .isEmpty();

        rollout.pass(Duration.ofSeconds(8));
        assertThat(rollout.active()).containsExactly("v1");
        rollout.done("v1");

        assertThat(rollout.run().state()).isEqualTo(State.DONE);
        assertThat(rollout.run().outcome()).isEqualTo("Done on 3 of 4; not on f2");
        assertThat(rollout.lane("f2").state()).isEqualTo(HostRollout.State.AWAY);
    }

    @Test
    void aHostThatReconnectsInTimeIsUpdated() {
        RolloutSimulation rollout =
                new RolloutSimulation(1, 2, 8, 0).lose("f2").step().done("f1").pass(LONG);
        assertThat(rollout.active()).containsExactly("v1");

        rollout.find("f2");
        assertThat(rollout.active()).containsExactly("f2", "v1");
        rollout.done("v1");
        assertThat(rollout.run().state()).isEqualTo(State.RUNNING);

        assertThat(rollout.done("f2").run().state()).isEqualTo(State.DONE);
    }

    @Test
    void anIdleHostIsSkippedOnceAnotherHostHasSucceeded() {
        RolloutSimulation rollout =
                new RolloutSimulation(1, 3, 1, 0).step().done("f1").pass(RolloutSimulation.CANARY);
        rollout.reports(HostRollout.State.STAGING, "the disk is full", "f2");
        rollout.pass(RolloutHosts.IDLE_AFTER.minusMillis(1));
        assertThat(rollout.active()).containsExactly("f2");

        rollout.pass(Duration.ofMillis(1));
        assertThat(rollout.active()).containsExactly("f2", "f3");
        rollout.done("f3").done("v1");

        assertThat(rollout.run().state()).isEqualTo(State.DONE);
        assertThat(rollout.run().outcome()).isEqualTo("Done on 3 of 4; not on f2");
    }

    @Test
    void theRolloutWaitsForAHostThatIsStillFetching() {
        RolloutSimulation rollout =
                new RolloutSimulation(1, 3, 1, 0).step().done("f1").pass(RolloutSimulation.CANARY);
        rollout.fetches("f2", true).pass(RolloutHosts.IDLE_AFTER);
        assertThat(rollout.active()).containsExactly("f2");

        rollout.fetches("f2", false).pass(RolloutHosts.IDLE_AFTER);

        assertThat(rollout.active()).containsExactly("f2", "f3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ",\"upTo\":9,\"others\":\"bbbbbb aaaaaa\""})
    void theRolloutWaitsForAFetchingHostWhoseReportIsTruncated(String others) {
        RolloutSimulation rollout =
                new RolloutSimulation(1, 3, 1, 0).step().done("f1").pass(RolloutSimulation.CANARY);
        rollout.fetchesMuch("f2", others).pass(RolloutHosts.IDLE_AFTER);
        assertThat(rollout.active()).containsExactly("f2");

        rollout.fetchesMuch("f2", ",\"upTo\":9,\"others\":\"bbbbbb\"").pass(RolloutHosts.IDLE_AFTER);

        assertThat(rollout.active()).containsExactly("f2", "f3");
    }

    @Test
    void theRolloutWaitsForAnIdleCanary() {
        RolloutSimulation rollout = new RolloutSimulation(1, 3, 8, 0).step().pass(RolloutHosts.IDLE_AFTER);

        assertThat(rollout.begun()).containsExactly("f1");
        assertThat(rollout.run().state()).isEqualTo(State.RUNNING);
    }

    @Test
    void aRollbackContinuesIfTheFirstHostIsIdle() {
        RolloutSimulation rollout =
                new RolloutSimulation(1, 1, 8, 0).asRollback().step().pass(RolloutHosts.IDLE_AFTER);
        assertThat(rollout.active()).containsExactly("f1", "v1");

        rollout.pass(RolloutHosts.IDLE_AFTER);
        assertThat(rollout.run().state()).as("at least one host must finish").isEqualTo(State.RUNNING);

        assertThat(rollout.done("v1").run().state()).isEqualTo(State.DONE);
    }

    @Test
    void noLeaderIsUpdatedIfThatWouldLoseTheQuorum() {
        RolloutSimulation rollout =
                new RolloutSimulation(3, 1, 8, 0).step().done("f1").lose("v2").pass(LONG);

        assertThat(rollout.active()).isEmpty();
        assertThat(rollout.lane("v2").state()).isEqualTo(HostRollout.State.AWAY);
        assertThat(rollout.lane("v3").state()).isEqualTo(HostRollout.State.WAITING);
        assertThat(rollout.lane("v3").reason()).contains("quorum");
        assertThat(rollout.run().state()).isEqualTo(State.RUNNING);

        assertThat(rollout.find("v2").active()).containsExactly("v2");
        assertThat(rollout.done("v2").active()).containsExactly("v3");
        assertThat(rollout.lane("v3").reason()).isEmpty();
        assertThat(rollout.done("v3").done("v1").run().state()).isEqualTo(State.DONE);
    }

    @Test
    void aLeaderThatCrashesDuringItsUpdateBlocksTheOtherLeaders() {
        RolloutSimulation rollout =
                new RolloutSimulation(3, 1, 8, 0).step().done("f1").pass(RolloutSimulation.CANARY);
        assertThat(rollout.active()).containsExactly("v2");

        rollout.lose("v2").pass(LONG).pass(LONG);

        assertThat(rollout.begun()).containsExactly("f1", "v2");
    }

    @Test
    void aLeaderStillInstallingThePreviousRolloutBlocksTheOtherLeaders() {
        RolloutSimulation rollout =
                new RolloutSimulation(3, 0, 8, 0).asRollback().installsPreviousRollout("v3");
        assertThat(rollout.active())
                .as("the installing leader may restart at any moment")
                .isEmpty();
        assertThat(rollout.lane("v2").reason()).contains("quorum");

        assertThat(rollout.done("v3").active()).containsExactly("v2");
    }

    @Test
    void fiveLeadersCanBeUpdatedWhileOneIsUnreachable() {
        RolloutSimulation rollout =
                new RolloutSimulation(5, 1, 8, 0).step().done("f1").lose("v2").pass(LONG);

        assertThat(rollout.active()).containsExactly("v3");
    }

    @Test
    void twoLeadersAreUpdatedEvenThoughTheyLoseTheQuorum() {
        RolloutSimulation rollout = new RolloutSimulation(2, 0, 8, 0).step();
        assertThat(rollout.active()).containsExactly("v2");

        assertThat(rollout.done("v2").pass(RolloutSimulation.CANARY).active()).containsExactly("v1");
    }

    @Test
    void aNewLeaderContinuesTheRollout() {
        RolloutSimulation rollout = new RolloutSimulation(1, 3, 1, 0)
                .lose("f3")
                .step()
                .restartLeader()
                .step();
        assertThat(rollout.active()).containsExactly("f1");

        rollout.done("f1").restartLeader().step();
        assertThat(rollout.active()).as("the canary period restarts").isEmpty();
        rollout.pass(RolloutSimulation.CANARY).restartLeader().step();
        assertThat(rollout.active()).containsExactly("f2");
        rollout.pass(LONG).restartLeader().done("f2");
        assertThat(rollout.lane("f3").state()).isEqualTo(HostRollout.State.AWAY);
        rollout.pass(RolloutSimulation.CANARY).restartLeader().step();
        assertThat(rollout.active())
                .as("a new leader does not wait again for an unreachable host")
                .containsExactly("v1");
        rollout.restartLeader().done("v1");

        assertThat(rollout.run().state()).isEqualTo(State.DONE);
        List<HostRolloutValue> lanes = rollout.run().lanes();
        assertThat(rollout.restartLeader().step().run().lanes()).isEqualTo(lanes);
    }
}
