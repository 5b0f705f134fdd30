package org.bowline.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.bowline.api.group.Member;
import org.bowline.api.group.Takeover;
import org.bowline.api.identity.HostId;
import org.bowline.testkit.LoopbackNetwork;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each test starts with a leader that has been in contact with followers b and c for a minute. */
class OutageTrackerTest {
    @TempDir
    private Path data;

    private Instant time = Instant.parse("2026-01-01T00:00:00Z");
    private long nanos;
    private HostId self;
    private HostId b;
    private HostId c;
    private CurrentGroup group;
    private OutageTracker tracker;

    @BeforeEach
    void start() throws IOException {
        List<Member> members = List.of(member("a"), member("b"), member("c"));
        self = members.get(0).id();
        b = members.get(1).id();
        c = members.get(2).id();
        group = CurrentGroup.founded(members.get(0)).withMembership(Set.of(self), 1, members, null);
        restartAfter(0);
        run(60, b, c);
    }

    @Test
    void aLongStopStrandsTheMembersUntilTheyAreBack() throws IOException {
        restartAfter(30);
        run(600);
        assertThat(stranded()).containsExactly(b, c);

        run(1, b);
        run(600);

        assertThat(stranded()).containsExactly(c);
    }

    @Test
    void membersThatCutThemselvesOffAreNotStranded() throws IOException {
        run(42);

        assertThat(stranded()).isEmpty();
    }

    @Test
    void aQuickRestartStrandsNobody() throws IOException {
        restartAfter(29);
        run(42);

        assertThat(stranded()).isEmpty();
    }

    @Test
    void aMemberThatHidesUntilTheNextOutageIsNotStranded() throws IOException {
        run(25, c);

        restartAfter(3600);

        assertThat(stranded()).containsExactly(c);
    }

    @Test
    void aMemberThatWasLostJustBeforeTheOutageIsStranded() throws IOException {
        run(10, c);

        restartAfter(60);

        assertThat(stranded()).containsExactly(b, c);
    }

    @Test
    void aChallengerGainsNothingByReportingTheOldGroup() throws IOException {
        List<Takeover.Ancestor> ancestors = List.of(new Takeover.Ancestor(group.group(), 1, 1));
        group = group.challengedBy(new Takeover(CurrentGroup.newId(), 2, b, ancestors, new byte[1]));
        run(25, b, c);

        restartAfter(60);

        assertThat(stranded()).containsExactly(c);
    }

    @Test
    void anOutageIsRememberedAcrossAnotherRestart() throws IOException {
        restartAfter(60);
        run(60);

        restartAfter(5);

        assertThat(stranded()).containsExactly(b, c);
    }

    @Test
    void replayingTheLogAfterARestartChangesNothing() throws IOException {
        run(25, c);
        restartAfter(60);
        CurrentGroup complete = group;

        group = complete.withMembership(Set.of(self), 1, complete.members().subList(0, 1), null);
        run(1);
        group = complete;
        run(1);
        restartAfter(60);

        assertThat(stranded()).containsExactly(c);
    }

    @Test
    void aClockThatWasResetCountsAsAnOutage() throws IOException {
        restartAfter(-86_400);

        assertThat(stranded()).containsExactly(b, c);
    }

    @Test
    void aFreezeIsAnOutageDespiteStalePresenceData() throws IOException {
        pass(40);

        run(5, b, c);
        run(10, c);

        assertThat(stranded()).containsExactly(b);
    }

    @Test
    void aClockStepWhileRunningIsNotAnOutage() throws IOException {
        time = time.plusSeconds(3600);

        run(42);

        assertThat(stranded()).isEmpty();
    }

    private Member member(String name) {
        TestIdentity identity = new TestIdentity();
        TestHost host = TestHost.linkable(name, data, new LoopbackNetwork().reserve());
        return new Member(identity.id(), identity.key(), host.facts(), 1);
    }

    private void restartAfter(int seconds) throws IOException {
        pass(seconds);
        tracker = new OutageTracker(self, data, () -> time, () -> nanos);
        tracker.resume(group);
    }

    private void run(int seconds, HostId... reachable) throws IOException {
        for (int second = 0; second < seconds; second++) {
            pass(1);
            tracker.update(group, () -> Set.of(reachable));
        }
    }

    private void pass(int seconds) {
        time = time.plusSeconds(seconds);
        nanos += Duration.ofSeconds(seconds).toNanos();
    }

    private List<HostId> stranded() {
        return List.of(b, c).stream()
                .filter(member -> tracker.wasDownFor(group.group(), member))
                .toList();
    }
}
