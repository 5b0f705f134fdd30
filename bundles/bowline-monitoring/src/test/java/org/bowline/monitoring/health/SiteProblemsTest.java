package org.bowline.monitoring.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Member;
import org.bowline.api.identity.HostId;
import org.bowline.monitoring.shell.HealthCommand;
import org.bowline.spi.monitoring.SiteCheck;
import org.bowline.spi.monitoring.SiteCheck.Finding;
import org.bowline.testkit.CommandRunner;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.MemoryPresence;
import org.bowline.testkit.TestHost;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SiteProblemsTest {
    private static final Finding SLOW =
            new Finding("application/wiki", new Reason("wiki is degraded", "Wait."), "/wiki", false);
    private static final Finding DOWN =
            new Finding("application/shop", new Reason("shop is down", "Start c."), "/shop", true);
    private static final Member ALPHA = member("a");
    private static final Member BETA = member("b");

    private final MemoryPresence.Board board = new MemoryPresence.Board();
    private SiteProblems leader;
    private SiteProblems follower;

    private static Member member(String name) {
        return new Member(new HostId(name.repeat(HostId.LENGTH)), "key", TestHost.linkableFacts(name), 0);
    }

    @BeforeEach
    void link() throws IOException {
        MemoryGroup.World world = new MemoryGroup.World();
        MemoryGroup first = new MemoryGroup(world, ALPHA);
        MemoryGroup second = new MemoryGroup(world, BETA);
        first.commit(Commit.of(Actor.SYSTEM, new Change.Admit(BETA)));
        second.follow(first.invitation(BETA.id()));
        leader = new SiteProblems(first, new MemoryPresence(board, ALPHA.id(), "boot"));
        follower = new SiteProblems(second, new MemoryPresence(board, BETA.id(), "boot"));
    }

    private void run(SiteCheck... checks) {
        leader.checks = List.of(checks);
        leader.refresh();
        follower.refresh();
    }

    @Test
    void outagesComeFirstAndListenersAreNotifiedOnlyOfChanges() {
        AtomicInteger changes = new AtomicInteger();
        leader.watch(changes::incrementAndGet);

        run(() -> List.of(SLOW), () -> List.of(DOWN, SLOW));
        leader.refresh();

        assertThat(leader.problems()).containsExactly(DOWN, SLOW);
        assertThat(changes).hasValue(1);
    }

    @Test
    void aCheckThatThrowsIsAnOutageAndDoesNotHideTheOthers() {
        run(() -> List.of(SLOW), () -> {
            throw new IllegalStateException("broken");
        });

        assertThat(leader.problems()).extracting(Finding::outage).containsExactly(true, false);
    }

    @Test
    void aFollowerShowsTheFirstProblemOfAReachableVoter() {
        run(List::of);
        assertThat(follower.current()).contains(List.of());

        run(() -> List.of(SLOW, new Finding("application/shop", new Reason("é".repeat(5000), ""), "/shop", true)));
        assertThat(follower.problems()).singleElement().satisfies(problem -> {
            assertThat(problem.subject()).isEqualTo("application/shop");
            assertThat(problem.reason().detail()).startsWith("é".repeat(200));
            assertThat(problem.outage()).isTrue();
        });

        board.reachable(ALPHA.id(), false);
        follower.refresh();
        assertThat(follower.current()).isEmpty();
    }

    @Test
    void theSiteHealthCheckFailsOnlyDuringAnOutageAndIsUnknownWithoutChecks() throws Exception {
        HealthChecks health = new HealthChecks();
        health.site = leader;
        CommandRunner shell = new CommandRunner(List.of(HealthCommand.class), health);

        run(() -> List.of(SLOW));
        assertThat(shell.run("diag:health", "--tags", "site").code()).isZero();

        run(() -> List.of(SLOW, DOWN));
        assertThat(health.run("*"))
                .containsExactly(new HealthChecks.CheckResult(
                        "site",
                        List.of(),
                        false,
                        DOWN.reason().detail(),
                        DOWN.reason().fix()));
        assertThat(shell.run("diag:health").code()).isEqualTo(9);
        assertThat(health.run("-site")).isEmpty();

        run();
        assertThat(shell.run("diag:health", "--tags", "site").code()).isEqualTo(4);
    }
}
