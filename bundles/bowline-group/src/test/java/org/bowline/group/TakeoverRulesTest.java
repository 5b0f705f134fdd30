package org.bowline.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.bowline.api.Refusal;
import org.bowline.api.group.Member;
import org.bowline.api.group.MembershipStatus;
import org.bowline.api.group.SetAsideChanges;
import org.bowline.api.group.Takeover;
import org.bowline.api.group.Takeover.Ancestor;
import org.bowline.api.identity.HostId;
import org.bowline.group.state.GroupState;
import org.bowline.group.state.ImmutableSortedMap;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which takeovers are accepted, and which one is followed if there are several. */
class TakeoverRulesTest {
    private static final String NEW = "newnewnewnewneww";

    @TempDir
    Path data;

    private TestGroup hosts;
    private GroupHost a;
    private GroupHost b;
    private GroupHost c;
    private GroupHost d;

    @BeforeEach
    void start() throws IOException {
        hosts = new TestGroup(data, "b", "c", "d");
        a = hosts.get("a");
        b = hosts.get("b");
        c = hosts.get("c");
        d = hosts.get("d");
    }

    @AfterEach
    void stop() throws IOException {
        hosts.close();
    }

    private static Takeover signed(TestIdentity key, HostId by, long generation, Ancestor... ancestors) {
        Takeover unsigned = new Takeover(NEW, generation, by, List.of(ancestors), new byte[] {0});
        return new Takeover(NEW, generation, by, List.of(ancestors), key.sign(unsigned.message()));
    }

    private Ancestor here() {
        return new Ancestor(c.view().id(), c.view().generation(), c.view().revision());
    }

    private void assertRefused(Takeover takeover) {
        for (GroupHost host : List.of(a, c)) {
            String id = host.view().id();
            assertThat(TestGroup.refusal(() -> host.group().onTakeover(takeover, b.id())))
                    .isEqualTo(Refusal.TAKEOVER_REFUSED);
            assertThat(host.view().id()).isEqualTo(id);
            assertThat(host.view().challenge()).isEmpty();
        }
    }

    @Test
    void aTakeoverMustBeSignedByAMember() {
        hosts.network.cut(a.id(), c.id());
        c.awaitLost();
        TestIdentity stranger = new TestIdentity();
        Takeover genuine = signed(b.identity, b.id(), 2, here());

        assertRefused(signed(stranger, stranger.id(), 2, here()));
        assertRefused(signed(stranger, b.id(), 2, here()));
        assertRefused(signed(d.identity, b.id(), 2, here()));
        assertRefused(new Takeover(NEW, 3, b.id(), genuine.ancestors(), genuine.signature()));
        assertRefused(new Takeover(
                NEW, 2, b.id(), List.of(new Ancestor(c.view().id(), 1, c.view().revision() + 9)), genuine.signature()));
        assertRefused(new Takeover(NEW, 2, b.id(), genuine.ancestors(), new byte[] {1, 2}));
        assertThat(TestGroup.refusal(() -> b.group().onTakeover(genuine, b.id())))
                .isEqualTo(Refusal.TAKEOVER_REFUSED); // a forged takeover in the host's own name
    }

    @Test
    void aTakeoverOfAnotherGroupOrWithAnInvalidGenerationIsRefused() {
        hosts.network.cut(a.id(), c.id());
        c.awaitLost();

        assertRefused(signed(b.identity, b.id(), 2, new Ancestor("otherotherothero", 1, 7)));
        assertRefused(signed(b.identity, b.id(), 1, here()));
        assertRefused(signed(b.identity, b.id(), 0, here()));
        assertRefused(signed(b.identity, b.id(), 2 + TakeoverRules.MAX_GENERATION_STEP, here()));
        assertRefused(signed(b.identity, b.id(), Long.MAX_VALUE, here()));
        assertRefused(signed(b.identity, b.id(), 4, here(), new Ancestor("otherotherothero", 1, 7)));
        assertRefused(signed(b.identity, b.id(), 2, here(), new Ancestor(NEW, 2, 7)));
    }

    @Test
    void rankDecidesBetweenTakeoversOfTheSameGeneration() throws IOException {
        hosts.network.isolate(a.id());
        hosts.network.cut(b.id(), c.id());
        GroupHost higher = rank(hosts.takeOver(b), hosts.takeOver(c)) > 0 ? b : c;
        GroupHost lower = higher == b ? c : b;
        Takeover high = higher.view().origin().orElseThrow();
        Takeover low = lower.view().origin().orElseThrow();
        hosts.follow(d, low, lower);
        lower.write("low");
        higher.write("high");
        TestGroup.awaitSame(d, lower);
        hosts.network.heal();

        assertThat(TestGroup.refusal(() -> higher.group().onTakeover(low, lower.id())))
                .isEqualTo(Refusal.TAKEOVER_REFUSED);
        TestGroup.challenge(lower, high, higher);
        assertThat(lower.view().challenge()).contains(high);
        assertThat(TestGroup.refusal(() -> d.group().onTakeover(high, higher.id())))
                .isEqualTo(Refusal.LEADER_REACHABLE);
        hosts.network.cut(lower.id(), d.id());
        d.awaitLost();
        assertThat(TestGroup.refusal(() -> d.group().onTakeover(high, higher.id())))
                .isEqualTo(Refusal.TAKEOVER_REFUSED); // the host stays in its current group
        hosts.network.heal();

        lower.group().yieldTo(high);
        MembershipStatus standing = lower.group().membershipStatus(d.id(), low.group());
        assertThat(standing.state()).isEqualTo(MembershipStatus.State.RETIRED);
        d.group().onTakeover(standing.successor(), lower.id()); // accepted because the sender is d's own voter

        TestGroup.awaitSame(lower, higher);
        TestGroup.awaitSame(d, higher);
        assertThat(d.texts()).containsExactly("high", "one", "two");
        assertThat(lower.group().setAsideChanges().get(0).items())
                .extracting(SetAsideChanges.Item::key)
                .containsExactly("low");
        TestGroup.challenge(a, high, higher);
        a.group().yieldTo(high);
        TestGroup.awaitSame(a, higher);
    }

    private static int rank(Takeover one, Takeover other) {
        return Takeover.RANK.compare(one, other);
    }

    @Test
    void theHighestRankedChallengeIsKept() throws IOException {
        hosts.network.isolate(a.id());
        List<Takeover> both = new ArrayList<>(List.of(hosts.takeOver(b), hosts.takeOver(c)));
        both.sort(Takeover.RANK);
        hosts.network.heal();

        TestGroup.challenge(a, both.get(0), d);
        TestGroup.challenge(a, both.get(1), d);
        TestGroup.challenge(a, both.get(0), d);

        assertThat(a.view().claim()).contains(both.get(1));
        assertThat(TestGroup.refusal(() -> a.group().yieldTo(both.get(0)))).isEqualTo(Refusal.NOT_CHALLENGED);
    }

    @Test
    void aHostThatMissedAGenerationFollowsTheNextOne() throws IOException {
        d.stop();
        hosts.network.isolate(a.id());
        hosts.follow(c, hosts.takeOver(b), b);
        b.write("second");
        TestGroup.awaitSame(c, b);
        hosts.network.isolate(b.id());
        Takeover third = hosts.takeOver(c);
        c.write("third");
        d.start();

        hosts.follow(d, third, c);

        assertThat(third.generation()).isEqualTo(3);
        assertThat(third.ancestors()).extracting(Ancestor::generation).containsExactly(1L, 2L);
        TestGroup.awaitSame(d, c);
        assertThat(d.texts()).containsExactly("one", "second", "third", "two");
        assertThat(d.group().setAsideChanges()).isEmpty();
        hosts.network.heal();
        for (GroupHost old : List.of(a, b)) {
            TestGroup.challenge(old, third, c);
            old.group().yieldTo(third);
            TestGroup.awaitSame(old, c);
            assertThat(old.group().setAsideChanges()).isEmpty();
        }
        for (GroupHost host : List.of(a, b, c, d)) {
            host.kill();
        }
        for (GroupHost host : List.of(a, b, c, d)) {
            host.start();
        }
        c.write("fourth");
        for (GroupHost host : List.of(a, b, d)) {
            TestGroup.awaitSame(host, c);
            assertThat(host.view().generation()).isEqualTo(3);
        }
    }

    @Test
    void aFollowerMayTakeOverBeforeItReceivesTheNewFeed() throws IOException {
        hosts.network.isolate(a.id());
        Takeover second = hosts.takeOver(b);
        hosts.network.isolate(b.id());
        c.awaitLost();
        c.group().onTakeover(second, d.id());

        Takeover third = hosts.takeOver(c);
        hosts.follow(d, third, c);
        c.write("three");

        assertThat(third.ancestors()).extracting(Ancestor::generation).containsExactly(1L, 2L);
        TestGroup.awaitSame(d, c);
        assertThat(d.texts()).containsExactly("one", "three", "two");
        hosts.network.heal();
        TestGroup.challenge(b, third, c);
        b.group().yieldTo(third);
        TestGroup.awaitSame(b, c);
    }

    @Test
    void theForkIsTheLowestRevisionKeptByAnyGeneration() {
        CurrentGroup current = c.group().current().current();
        Takeover shrunk = signed(
                b.identity, b.id(), 3, new Ancestor(current.group(), 1, 20), new Ancestor("otherotherothero", 2, 15));

        assertThat(TakeoverRules.fork(current, shrunk)).hasValue(15);
    }

    @Test
    void aChallengeEndsOnlyOnceTheChallengersRemovalIsCertain() {
        GroupState state = c.group().current().state();
        long kept = state.revision();
        Takeover takeover = signed(b.identity, b.id(), 2, here());
        CurrentGroup challenged = c.group().current().current().challengedBy(takeover);
        ImmutableSortedMap<Member> others = state.members().remove(b.id().value());

        for (ImmutableSortedMap<Long> notSince : List.of(
                ImmutableSortedMap.<Long>empty(),
                ImmutableSortedMap.<Long>empty().put(b.id().value(), kept))) {
            GroupState early = new GroupState(kept, "", state.slices(), others, notSince);
            assertThat(TakeoverRules.isChallengerOut(challenged, early, false)).isFalse();
            assertThat(TakeoverRules.isChallengerOut(challenged, early, true)).isTrue();
        }
        GroupState out = new GroupState(
                kept + 1,
                "",
                state.slices(),
                others,
                ImmutableSortedMap.<Long>empty().put(b.id().value(), kept + 1));
        assertThat(TakeoverRules.isChallengerOut(challenged, out, false)).isTrue();
        assertThat(TakeoverRules.isChallengerOut(challenged, state, true)).isFalse();
    }

    @Test
    void aHostLinkedLaterLearnsTheOriginFromTheLog() throws IOException {
        hosts.network.isolate(a.id());
        Takeover takeover = hosts.takeOver(b);
        GroupHost late = hosts.add("e");
        b.link(late);
        TestGroup.awaitSame(late, b);

        await().untilAsserted(() ->
                assertThat(late.view().origin().map(Takeover::group)).contains(takeover.group()));
        assertThat(late.group().membershipStatus(c.id(), c.view().id()).state())
                .isEqualTo(MembershipStatus.State.RETIRED);
    }
}
