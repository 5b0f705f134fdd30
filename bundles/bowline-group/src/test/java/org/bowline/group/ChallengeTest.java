package org.bowline.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.bowline.api.Refusal;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.FeedState;
import org.bowline.api.group.MembershipStatus;
import org.bowline.api.group.Precondition;
import org.bowline.api.group.SetAsideChanges;
import org.bowline.api.group.Takeover;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests takeovers while the old leader is still running, or after it returns. */
class ChallengeTest {
    @TempDir
    Path data;

    private TestGroup hosts;
    private GroupHost a;
    private GroupHost b;
    private GroupHost c;
    private String old;

    @BeforeEach
    void start() throws IOException {
        hosts = new TestGroup(data, "b", "c", "d");
        a = hosts.get("a");
        b = hosts.get("b");
        c = hosts.get("c");
        old = a.view().id();
    }

    @AfterEach
    void stop() throws IOException {
        hosts.close();
    }

    private Takeover takeOverWhilePartitioned() throws IOException {
        hosts.network.cut(a.id(), b.id());
        return hosts.takeOver(b);
    }

    @Test
    void aChallengedLeaderRefusesChangesButKeepsServingTheFeed() throws IOException {
        Takeover takeover = takeOverWhilePartitioned();

        TestGroup.challenge(a, takeover, b);

        assertThat(a.view().challenge()).contains(takeover);
        assertThat(a.view().id()).isEqualTo(old);
        assertSuperseded();
        TestGroup.awaitFed(c);
        a.kill();
        a.start();
        assertThat(a.view().challenge().map(Takeover::group)).contains(takeover.group());
        assertSuperseded();
        TestGroup.awaitFed(c);
        assertThat(a.group().membershipStatus(c.id(), old).state()).isEqualTo(MembershipStatus.State.MEMBER);
    }

    @Test
    void anAvailableLeaderAcceptsChangesUntilAnotherHostFollowsTheTakeover() throws IOException {
        Takeover takeover = takeOverWhilePartitioned();

        TestGroup.show(a, takeover, b);

        assertThat(a.view().claim()).contains(takeover);
        assertThat(a.view().challenge()).isEmpty();
        a.write("still writable");
        a.group().setDesiredVoters(Set.of(a.id(), c.id()));
        await().until(() -> a.view().voters().contains(c.id()));
        a.seeInGroup(b.id(), takeover.group());
        a.write("and on");

        a.seeInGroup(hosts.get("d").id(), takeover.group());

        await().until(() -> a.view().challenge().isPresent());
        assertSuperseded();
    }

    @Test
    void aRestartedLeaderRefusesChangesUntilAFollowerConnects() throws IOException {
        Takeover takeover = takeOverWhilePartitioned();
        TestGroup.show(a, takeover, b);
        hosts.network.isolate(a.id());

        a.kill();
        a.start();

        assertThat(a.view().challenge()).isPresent();
        hosts.network.heal();
        await().until(() -> a.view().challenge().isEmpty());
        a.write("still writable");
    }

    @Test
    void aConnectedFollowerCannotChallengeItsLeader() throws IOException {
        Takeover forged = forgedBy(b);

        assertThat(TestGroup.refusal(() -> a.group().onTakeover(forged, c.id())))
                .isEqualTo(Refusal.LEADER_REACHABLE);

        assertThat(a.view().challenge()).isEmpty();
        a.write("still writable");
    }

    private Takeover forgedBy(GroupHost thief) {
        List<Takeover.Ancestor> here =
                List.of(new Takeover.Ancestor(old, 1, a.view().revision()));
        Takeover unsigned = new Takeover("thiefthiefthieft", 2, thief.id(), here, new byte[] {0});
        byte[] signature = thief.identity.sign(unsigned.message());
        return new Takeover(unsigned.group(), 2, thief.id(), here, signature);
    }

    @Test
    void removingTheChallengerEndsTheChallenge() throws IOException {
        Takeover takeover = takeOverWhilePartitioned();
        TestGroup.challenge(a, takeover, b);
        Change out = new Change.Expel(b.id(), 0);
        Change trace = new Change.Remove("pairing", "joining/" + b.id().value());
        Change other = new Change.Expel(c.id(), 0);
        Change more = new Change.Remove("pairing", "joining/" + c.id().value());

        for (List<Change> changes : List.of(List.of(other), List.of(out, other), List.of(out, more), List.of(trace))) {
            Commit commit = new Commit(changes, List.of(), GroupHost.ANNA);
            assertThat(TestGroup.refusal(() -> a.group().commit(commit))).isEqualTo(Refusal.SUPERSEDED);
        }
        a.group().commit(new Commit(List.of(out, trace), List.of(), GroupHost.ANNA));

        await().until(() -> a.view().challenge().isEmpty());
        a.write("still writable");
        assertThat(TestGroup.refusal(() -> a.group().onTakeover(takeover, b.id())))
                .isEqualTo(Refusal.TAKEOVER_REFUSED);
        a.kill();
        a.start();
        assertThat(a.view().challenge()).isEmpty();
        assertThat(a.trusted()).doesNotContain(b.id());
        a.write("and on");
    }

    private void assertSuperseded() {
        assertThat(TestGroup.refusal(() -> a.write("no"))).isEqualTo(Refusal.SUPERSEDED);
        assertThat(TestGroup.refusal(() -> a.group().setDesiredVoters(Set.of(a.id()))))
                .isEqualTo(Refusal.SUPERSEDED);
        assertThat(TestGroup.refusal(() -> a.group().invitation(c.id()))).isEqualTo(Refusal.SUPERSEDED);
    }

    @Test
    void changesThatOnlyTheOldLeaderAcceptedAreSetAside() throws IOException {
        hosts.network.isolate(a.id());
        long alone = a.write("alone");
        long changed = a.write("one", "changed");
        GroupHost d = hosts.get("d");
        long out = a.group().commit(Commit.of(GroupHost.ANNA, new Change.Expel(d.id(), 0)));
        GroupHost e = hosts.add("e");
        long in = a.group().commit(Commit.of(GroupHost.ANNA, new Change.Admit(e.member())));
        Takeover takeover = hosts.takeOver(b);
        b.write("three");
        hosts.network.heal();
        TestGroup.challenge(a, takeover, b);

        a.group().yieldTo(a.view().challenge().orElseThrow());

        assertThat(a.view().voter()).isFalse();
        assertThat(a.view().challenge()).isEmpty();
        TestGroup.awaitSame(a, b);
        assertThat(a.texts()).containsExactly("one", "three", "two");
        SetAsideChanges aside = a.group().setAsideChanges().get(0);
        assertThat(a.group().setAsideChanges()).hasSize(1);
        assertThat(aside.group()).isEqualTo(old);
        assertThat(aside.generation()).isEqualTo(1);
        assertThat(aside.successor()).isEqualTo(takeover.group());
        assertThat(aside.items())
                .extracting(
                        SetAsideChanges.Item::what,
                        SetAsideChanges.Item::slice,
                        SetAsideChanges.Item::key,
                        i -> i.revision())
                .containsExactly(
                        tuple(SetAsideChanges.Type.PUT, GroupHost.SLICE, "alone", alone),
                        tuple(SetAsideChanges.Type.PUT, GroupHost.SLICE, "one", changed),
                        tuple(SetAsideChanges.Type.EXPELLED, Precondition.MEMBERS, d.id().value(), out),
                        tuple(SetAsideChanges.Type.ADMITTED, Precondition.MEMBERS, e.id().value(), in));
        assertThat(aside.items().get(0).value()).isEqualTo("{\"text\":\"alone\"}".getBytes(StandardCharsets.UTF_8));
        assertThat(aside.items().get(0).actor()).isEqualTo(GroupHost.ANNA);

        a.kill();
        a.start();
        assertThat(a.group().setAsideChanges()).extracting(SetAsideChanges::id).containsExactly(aside.id());
        a.group().deleteSetAsideChanges(aside.id());
        a.group().deleteSetAsideChanges(aside.id());
        a.group().deleteSetAsideChanges("../current");
        assertThat(a.group().setAsideChanges()).isEmpty();
        TestGroup.awaitFed(a);
    }

    @Test
    void changesThatOnlyAFollowerReceivedAreAlsoSetAside() throws IOException {
        hosts.network.cut(a.id(), b.id());
        await().until(() -> b.view().leader().isEmpty());
        a.write("late");
        TestGroup.awaitSame(c, a);
        hosts.network.isolate(a.id());

        hosts.follow(c, hosts.takeOver(b), b);

        TestGroup.awaitSame(c, b);
        assertThat(c.texts()).containsExactly("one", "two");
        assertThat(c.group().setAsideChanges().get(0).items())
                .extracting(SetAsideChanges.Item::key)
                .containsExactly("late");
    }

    @Test
    void nothingIsSetAsideIfNoChangeIsLost() throws IOException {
        hosts.network.isolate(a.id());
        Takeover takeover = hosts.takeOver(b);
        hosts.network.heal();
        TestGroup.challenge(a, takeover, b);

        a.group().yieldTo(takeover);

        TestGroup.awaitSame(a, b);
        assertThat(a.group().setAsideChanges()).isEmpty();
    }

    @Test
    void aFollowerSwitchesImmediatelyOnceItsLeaderHasYielded() throws IOException {
        Takeover takeover = takeOverWhilePartitioned();
        hosts.network.heal();
        TestGroup.challenge(a, takeover, b);
        a.group().yieldTo(takeover);

        await().until(() -> c.view().feed() == FeedState.REFUSED);
        MembershipStatus standing = a.group().membershipStatus(c.id(), c.view().id());
        assertThat(standing.state()).isEqualTo(MembershipStatus.State.RETIRED);
        assertThat(standing.groupId()).isEqualTo(takeover.group());
        c.group().onTakeover(standing.successor(), a.id());

        assertThat(c.view().id()).isEqualTo(takeover.group());
        TestGroup.awaitSame(c, b);
        assertThat(c.group().membershipStatus(a.id(), old).state()).isEqualTo(MembershipStatus.State.RETIRED);
        assertThat(c.group().membershipStatus(a.id(), "aaaaaaaaaaaaaaaa").state())
                .isEqualTo(MembershipStatus.State.OTHER_GROUP);
    }

    @Test
    void yieldingIsRefusedWithoutAChallenge() throws IOException {
        Takeover takeover = takeOverWhilePartitioned();

        assertThat(TestGroup.refusal(() -> a.group().yieldTo(takeover))).isEqualTo(Refusal.NOT_CHALLENGED);
        assertThat(TestGroup.refusal(() -> c.group().yieldTo(takeover))).isEqualTo(Refusal.NOT_CHALLENGED);
    }

    @Test
    void theOldLeaderMayTakeOverAgain() throws IOException {
        hosts.network.isolate(a.id());
        a.write("alone");
        Takeover takeover = hosts.takeOver(b);
        b.write("only b");
        hosts.network.heal();
        TestGroup.challenge(a, takeover, b);

        Takeover higher = a.group().takeOver(GroupHost.ANNA);

        assertThat(higher.generation()).isEqualTo(3);
        assertThat(higher.ancestors()).extracting(Takeover.Ancestor::group).containsExactly(old);
        assertThat(a.texts()).containsExactly("alone", "one", "two");
        a.write("again");
        assertThat(a.group().setAsideChanges()).isEmpty();

        TestGroup.challenge(b, higher, a);
        assertThat(TestGroup.refusal(() -> b.write("no"))).isEqualTo(Refusal.SUPERSEDED);
        b.group().yieldTo(higher);

        TestGroup.awaitSame(b, a);
        assertThat(b.group().setAsideChanges().get(0).items())
                .extracting(SetAsideChanges.Item::key)
                .containsExactly("only b");
        MembershipStatus first = b.group().membershipStatus(c.id(), old);
        MembershipStatus second = b.group().membershipStatus(c.id(), takeover.group());
        assertThat(List.of(first, second)).allSatisfy(standing -> {
            assertThat(standing.state()).isEqualTo(MembershipStatus.State.RETIRED);
            assertThat(standing.successor().group()).isEqualTo(higher.group());
        });
        b.kill();
        b.start();
        assertThat(b.group().membershipStatus(c.id(), takeover.group()).state())
                .isEqualTo(MembershipStatus.State.RETIRED);
    }

    @Test
    void aHostLinkedAfterTheForkCannotFollowTheTakeover() throws IOException {
        hosts.network.cut(a.id(), b.id());
        await().until(() -> b.view().leader().isEmpty());
        GroupHost late = hosts.add("e");
        a.link(late);
        TestGroup.awaitFed(late);
        Takeover takeover = hosts.takeOver(b);
        hosts.network.isolate(a.id());
        late.awaitLost();

        assertThat(TestGroup.refusal(() -> late.group().onTakeover(takeover, b.id())))
                .isEqualTo(Refusal.HOST_UNKNOWN);

        assertThat(late.view().id()).isEqualTo(old);
    }
}
