package org.bowline.testkit.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.bowline.api.Actor;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Member;
import org.bowline.api.identity.HostId;
import org.bowline.base.operation.GroupRunStore;
import org.bowline.base.operation.OperationLog;
import org.bowline.base.operation.OperationRunner;
import org.bowline.base.operation.ReadyVoters;
import org.bowline.base.operation.Run;
import org.bowline.base.operation.RunStore;
import org.bowline.base.operation.StepAction;
import org.bowline.base.operation.Timing;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.MemoryPresence;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;

/**
 * Three ready voters, in the order in which they act, with a clock that only the test advances. The runner's tests are
 * in this module because they need {@link MemoryGroup}, which depends on the runner's module.
 */
final class Voters implements AutoCloseable {
    final MemoryPresence.Board board = new MemoryPresence.Board();
    final List<String> finished = new CopyOnWriteArrayList<>();
    final AtomicInteger reads = new AtomicInteger(); // of any store
    volatile String cluster = "first";
    private final MemoryGroup.World world = new MemoryGroup.World();
    private final AtomicLong clock = new AtomicLong();
    private final List<OperationRunner<Move>> runners = new ArrayList<>();
    final Voter a;
    final Voter b;
    final Voter c;

    Voters() throws IOException {
        List<TestIdentity> identities = Stream.generate(TestIdentity::new)
                .limit(3)
                .sorted(Comparator.comparing(TestIdentity::id))
                .toList();
        a = new Voter("a", identities.get(0));
        b = new Voter("b", identities.get(1));
        c = new Voter("c", identities.get(2));
        for (Voter other : List.of(b, c)) {
            a.group.commit(Commit.of(
                    Actor.SYSTEM, new Change.Admit(other.group.view().members().get(0))));
            other.group.follow(a.group.invitation(other.id));
        }
        a.group.setDesiredVoters(Set.of(a.id, b.id, c.id));
    }

    void advance(Duration time) {
        clock.addAndGet(time.toNanos());
    }

    /** Advances the clock by a second for each check of the condition, and returns how far it has advanced. */
    Duration advanceUntil(BooleanSupplier condition) {
        long start = clock.get();
        await().until(() -> {
            advance(Duration.ofSeconds(1));
            return condition.getAsBoolean();
        });
        return Duration.ofNanos(clock.get() - start);
    }

    @Override
    public void close() {
        runners.forEach(OperationRunner::close);
    }

    final class Voter {
        final HostId id;
        final MemoryGroup group;
        final ReadyVoters nodes;
        final OperationLog<Move> log;

        Voter(String name, TestIdentity identity) {
            id = identity.id();
            group = new MemoryGroup(world, new Member(id, identity.key(), TestHost.linkableFacts(name), 0));
            nodes = new ReadyVoters(group, new MemoryPresence(board, id, "boot"), "move");
            nodes.setReady(true);
            RunStore<Move> store = new GroupRunStore<>(group, "moves", Move.class, () -> {
                reads.incrementAndGet();
                return Optional.of(cluster);
            });
            log = new OperationLog<>(new Move.Type(finished), store, nodes);
        }

        Run<Move> newMove(String operation, String subject) {
            return Run.of(operation, subject, Actor.SYSTEM, id, new Move(Move.Phase.COPY, 7));
        }

        /** Returns the newest operation on the subject "shop". */
        Run<Move> shop() {
            return log.history("shop").get(0);
        }

        OperationRunner<Move> runner(StepAction<Move> action) {
            Timing timing = new Timing(
                    clock::get,
                    Duration.ofSeconds(10),
                    Duration.ofSeconds(20),
                    Duration.ofSeconds(20),
                    Duration.ofMillis(100));
            OperationRunner<Move> runner = new OperationRunner<>(log, action, timing);
            runners.add(runner);
            return runner;
        }

        /** Uses a new runner for each attempt, as if the agent restarted. */
        void finish(String subject, StepAction<Move> action) throws IOException {
            for (int attempt = 0; attempt < 20 && log.running(subject).isPresent(); attempt++) {
                runner(action).attempt(subject);
            }
            assertThat(log.running(subject)).isEmpty();
        }
    }
}
