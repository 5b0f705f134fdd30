package org.bowline.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Takeover;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TakeOverTest {
    @TempDir
    Path data;

    private TestGroup hosts;
    private GroupHost a;
    private GroupHost b;
    private GroupHost c;

    @BeforeEach
    void start() throws IOException {
        hosts = new TestGroup(data, "b", "c");
        a = hosts.get("a");
        b = hosts.get("b");
        c = hosts.get("c");
    }

    @AfterEach
    void stop() throws IOException {
        hosts.close();
    }

    @Test
    void theNewLeaderKeepsItsWholeState() throws IOException {
        hosts.network.isolate(a.id());
        GroupView before = b.view();
        Map<String, ?> notes = b.notes().all();

        Takeover takeover = hosts.takeOver(b);

        GroupView view = b.view();
        assertThat(view.origin()).contains(takeover);
        assertThat(takeover.parent()).isEqualTo(new Takeover.Ancestor(before.id(), 1, before.revision()));
        assertThat(view.id()).isEqualTo(takeover.group()).isNotEqualTo(before.id());
        assertThat(view.generation()).isEqualTo(2);
        assertThat(view.voters()).containsExactly(b.id());
        assertThat(b.leads()).isTrue();
        assertThat(view.leaderLost()).isEmpty();
        assertThat(view.members()).isEqualTo(before.members());
        assertThat(view.revision()).isEqualTo(before.revision() + 1);
        assertThat(b.notes().all()).isEqualTo(notes);
        assertThat(b.write("three")).isEqualTo(before.revision() + 2);
        assertThat(b.trusted()).isEqualTo(Set.of(a.id(), b.id(), c.id()));
    }

    @Test
    void theNewLeaderStillLeadsAfterACrash() throws IOException {
        hosts.network.isolate(a.id());
        Takeover takeover = hosts.takeOver(b);
        b.write("three");

        b.kill();
        b.start();

        assertThat(b.texts()).containsExactly("one", "three", "two");
        assertThat(b.view().id()).isEqualTo(takeover.group());
        assertThat(b.view().origin().map(Takeover::generation)).contains(2L);
        b.write("four");
        assertThat(b.texts()).contains("four");
    }

    @Test
    void otherFollowersSwitchAndReceiveOnlyNewEntries() throws IOException {
        hosts.network.isolate(a.id());
        long link = c.view().member(c.id()).orElseThrow().link();
        Takeover takeover = hosts.takeOver(b);
        b.write("three");
        c.awaitLost();

        c.group().onTakeover(takeover, b.id());

        assertThat(c.texts()).contains("one", "two"); // the state is never empty during the move
        assertThat(c.view().members()).hasSize(3);
        assertThat(c.view().voters()).containsExactly(b.id());
        TestGroup.awaitSame(c, b);
        await().untilAsserted(() -> assertThat(c.view().leader()).contains(b.id()));
        TestGroup.awaitFed(c);
        assertThat(c.view().generation()).isEqualTo(2);
        assertThat(c.view().member(c.id()).orElseThrow().link()).isEqualTo(link);
        assertThat(c.view().origin().map(Takeover::group)).contains(takeover.group());
        assertThat(c.group().setAsideChanges()).isEmpty();

        c.group().onTakeover(takeover, b.id()); // repeating it has no effect

        TestGroup.awaitFed(c);
        c.kill();
        c.start();
        b.write("four");
        TestGroup.awaitSame(c, b);
    }

    @Test
    void aFollowerWithAReachableLeaderDoesNotSwitch() throws IOException {
        hosts.network.cut(a.id(), b.id());
        Takeover takeover = hosts.takeOver(b);

        assertThat(TestGroup.refusal(() -> c.group().onTakeover(takeover, b.id())))
                .isEqualTo(Refusal.LEADER_REACHABLE);

        a.write("three");
        TestGroup.awaitSame(c, a);
        assertThat(c.view().generation()).isEqualTo(1);
    }

    @Test
    void isRefusedIfTheLeaderIsOrWasRecentlyReachable() throws IOException {
        assertThat(TestGroup.refusal(() -> b.group().takeOver(GroupHost.ANNA))).isEqualTo(Refusal.LEADER_REACHABLE);
        assertThat(TestGroup.refusal(() -> a.group().takeOver(GroupHost.ANNA))).isEqualTo(Refusal.NOT_FOLLOWER);

        hosts.network.isolate(a.id());
        b.awaitLost();
        b.stop();
        long stopped = System.nanoTime();
        b.start(Duration.ofHours(1)); // the restart resets the timer

        Duration lost = b.view().leaderLost().orElseThrow();
        assertThat(lost).isLessThanOrEqualTo(Duration.ofNanos(System.nanoTime() - stopped));
        assertThat(TestGroup.refusal(() -> b.group().takeOver(GroupHost.ANNA))).isEqualTo(Refusal.LEADER_REACHABLE);
        assertThat(b.view().generation()).isEqualTo(1);

        b.stop();
        b.start(GroupHost.LOST);
        assertThat(hosts.takeOver(b).generation()).isEqualTo(2);
    }

    private void makeAllVoters() throws IOException {
        a.letVote(a, b, c);
        await().until(() -> Stream.of(a, b, c).allMatch(TakeOverTest::isOneOfThree));
    }

    private static boolean isOneOfThree(GroupHost host) {
        return host.view().voter() && host.view().voters().size() == 3;
    }

    @Test
    void isRefusedWhileThereIsAQuorum() throws IOException {
        b.stop();
        b.start(Duration.ofHours(1)); // on a busy machine elections can last longer than LOST
        makeAllVoters();

        await().untilAsserted(() -> {
            assertThat(TestGroup.refusal(() -> b.group().takeOver(GroupHost.ANNA)))
                    .isEqualTo(Refusal.IN_CLUSTER);
            assertThat(b.view().leaderLost()).isEmpty();
        });
        assertThat(b.view().generation()).isEqualTo(1);
    }

    @Test
    void aVoterWithoutAQuorumTakesOverAndTheOthersFollowOnTheirReturn() throws IOException {
        makeAllVoters();
        a.write("of all");
        TestGroup.awaitSame(b, a);
        a.stop();
        c.stop();

        Takeover takeover = hosts.takeOver(b);
        b.write("of one");
        a.start();
        c.start();
        await().until(() -> a.leads() || c.leads());
        for (GroupHost host : List.of(a, c)) {
            TestGroup.challenge(host, takeover, b);
            assertThat(TestGroup.refusal(() -> host.write("no"))).isEqualTo(Refusal.SUPERSEDED);
            host.group().yieldTo(host.view().challenge().orElseThrow());
        }

        TestGroup.awaitSame(a, b);
        TestGroup.awaitSame(c, b);
        assertThat(c.texts()).contains("of all", "of one");
        assertThat(b.view().voters()).containsExactly(b.id());
    }

    @Test
    void allVotersAcceptChangesOnceTheChallengerIsRemoved() throws IOException {
        makeAllVoters();
        TestGroup.awaitSame(b, a);
        a.stop();
        c.stop();
        Takeover takeover = hosts.takeOver(b);
        a.start();
        c.start();
        await().until(() -> a.leads() || c.leads());
        for (GroupHost host : List.of(a, c)) {
            TestGroup.challenge(host, takeover, b);
        }

        Commit out = Commit.of(GroupHost.ANNA, new Change.Expel(b.id(), 0));
        await().ignoreException(RefusedException.class).until(() -> a.group().commit(out) > 0);

        await().until(() ->
                Stream.of(a, c).allMatch(host -> host.view().challenge().isEmpty()));
        a.writeWithRetry("by a");
        c.writeWithRetry("by c");
    }

    @Test
    void aTakeoverClearsTheDesiredVoters() throws IOException {
        c.stop();
        a.requestVoters(a, c);
        TestGroup.awaitSame(b, a);
        hosts.network.isolate(a.id());

        hosts.takeOver(b);
        c.start();
        hosts.follow(c, b.view().origin().orElseThrow(), b);
        b.write("three");

        TestGroup.awaitSame(c, b);
        assertThat(b.view().voters()).containsExactly(b.id());
        assertThat(c.view().voter()).isFalse();
    }

    @Test
    void aLongHistorySurvivesATakeoverAndReachesANewVoter() throws Exception {
        writeMany(2100, a); // enough to trigger a Raft snapshot
        TestGroup.awaitSame(b, a);
        hosts.network.isolate(a.id());
        Takeover takeover = hosts.takeOver(b);
        hosts.follow(c, takeover, b);

        b.requestVoters(b, c);

        await().until(() -> c.view().voter());
        assertThat(c.notes().all()).isEqualTo(b.notes().all()).hasSize(102);
        c.writeWithRetry("by c");
        await().untilAsserted(() -> assertThat(b.texts()).contains("by c"));
        assertThat(c.view().origin().map(Takeover::group)).contains(takeover.group());
        for (GroupHost host : List.of(b, c)) {
            host.kill();
        }
        b.start();
        c.start();
        await().untilAsserted(() -> {
            assertThat(b.texts()).contains("by c").hasSize(103);
            assertThat(c.notes().all()).isEqualTo(b.notes().all());
        });
        await().until(() -> b.leads() || c.leads());
        b.writeWithRetry("again");
    }

    @Test
    void theNewGroupRestartsFromItsOwnSnapshot() throws Exception {
        hosts.network.isolate(a.id());
        hosts.takeOver(b);
        writeMany(2100, b);
        Map<String, ?> notes = b.notes().all();
        long revision = b.view().revision();

        b.kill();
        b.start();

        assertThat(b.view().revision()).isEqualTo(revision);
        assertThat(b.notes().all()).isEqualTo(notes);
        b.write("later");
    }

    private static void writeMany(int count, GroupHost host) throws Exception {
        ExecutorService writers = Executors.newFixedThreadPool(16);
        try {
            List<Callable<Long>> notes = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                String key = "k" + i % 100;
                notes.add(() -> host.write(key, key));
            }
            for (Future<Long> written : writers.invokeAll(notes)) {
                assertThat(written.get()).isPositive();
            }
        } finally {
            writers.shutdownNow();
        }
    }
}
