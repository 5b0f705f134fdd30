package org.bowline.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Entry;
import org.bowline.api.identity.HostId;
import org.bowline.group.GroupHost.Note;
import org.bowline.testkit.LoopbackNetwork;
import org.bowline.testkit.OperationHistory;
import org.bowline.testkit.OperationHistory.Effect;
import org.bowline.testkit.SharedRegister;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three leaders change one value concurrently during network partitions, crashes and voter changes. The history must be
 * linearisable. For a longer run, use {@code -Dorder.operations=3000 -Dorder.seed=7}.
 */
class LinearizabilityTest {
    /** Refusals that guarantee the change never reached the log. */
    private static final Set<Refusal> NEVER = EnumSet.of(Refusal.USE_THE_LEADER, Refusal.MAJORITY_LOST);

    private static final int OPERATIONS = Integer.getInteger("order.operations", 150);
    private static final String KEY = "value";

    @TempDir
    Path data;

    private final LoopbackNetwork network = new LoopbackNetwork();
    private final Random random = new Random(Long.getLong("order.seed", 11));
    private final OperationHistory<String> history = new OperationHistory<>();
    private final List<GroupHost> hosts = new ArrayList<>();

    @Test
    void concurrentOperationsOnThreeLeadersAreLinearisable() throws Exception {
        for (String name : List.of("a", "b", "c")) {
            hosts.add(GroupHost.start(network, name, data));
        }
        hosts.get(0).link(hosts.get(1));
        hosts.get(0).link(hosts.get(2));
        requestVoters(3);
        ExecutorService clients = Executors.newCachedThreadPool();
        List<Future<?>> busy = new ArrayList<>();
        for (GroupHost host : hosts) {
            busy.add(clients.submit(() -> operate(host, new Random(random.nextLong()))));
        }

        while (busy.stream().anyMatch(client -> !client.isDone())) {
            disturb();
        }

        network.heal();
        clients.shutdown();
        for (Future<?> client : busy) {
            client.get();
        }
        assertThat(history.operations())
                .hasSizeGreaterThanOrEqualTo(OPERATIONS)
                .extracting(OperationHistory.Operation::name)
                .contains("swap", "read", "write");
        assertThat(history.isLinearizable(SharedRegister.NOTHING)).isTrue();
        addStaleRead();
        assertThat(history.isLinearizable(SharedRegister.NOTHING)).isFalse();
        for (GroupHost host : hosts) {
            host.close();
        }
    }

    private void addStaleRead() {
        history.recordCompleted("write", System.nanoTime(), SharedRegister.write("last"));
        history.recordCompleted("read", System.nanoTime(), SharedRegister.read(SharedRegister.NOTHING));
    }

    /** Changes the number of voters and waits for the change to take effect. */
    private void requestVoters(int voters) {
        List<GroupHost> desired = hosts.subList(0, voters);
        hosts.get(0).letVote(desired.toArray(GroupHost[]::new));
        Set<HostId> ids = Set.copyOf(desired.stream().map(GroupHost::id).toList());
        await().until(() ->
                desired.stream().allMatch(host -> host.view().voters().equals(ids)));
    }

    private void disturb() throws IOException {
        GroupHost victim = hosts.get(random.nextInt(hosts.size()));
        int before = history.operations().size();
        switch (random.nextInt(3)) {
            case 0 -> {
                network.isolate(victim.id());
                awaitOperations(before + 10);
                network.heal();
            }
            case 1 -> {
                synchronized (victim) {
                    victim.kill();
                    victim.start();
                }
            }
            default -> {
                requestVoters(2);
                requestVoters(3);
            }
        }
        awaitOperations(before + 20);
    }

    private void awaitOperations(int desired) {
        await().until(() -> history.operations().size() >= Math.min(desired, OPERATIONS));
    }

    private void operate(GroupHost host, Random dice) {
        for (int i = 0; history.operations().size() < OPERATIONS; i++) {
            String value = host.host.facts().name() + i;
            synchronized (host) { // prevents a concurrent kill
                switch (dice.nextInt(3)) {
                    case 0 -> write(host, value);
                    case 1 -> swap(host, value);
                    default -> read(host, value);
                }
            }
        }
    }

    private void write(GroupHost host, String value) {
        long begin = System.nanoTime();
        Effect<String> effect = SharedRegister.write(value);
        try {
            host.write(KEY, value);
            history.recordCompleted("write", begin, effect);
        } catch (IOException e) {
            recordFailure("write", begin, effect, e);
        }
    }

    private void swap(GroupHost host, String value) {
        Optional<Entry<Note>> seen = host.notes().get(KEY);
        if (seen.isEmpty()) {
            return;
        }
        String expected = seen.get().value().text();
        long begin = System.nanoTime();
        Effect<String> effect = SharedRegister.swap(expected, value);
        try {
            host.group()
                    .commit(new Commit(
                            List.of(host.notes().put(KEY, new Note(value))),
                            List.of(host.notes().unchanged(KEY, seen.get())),
                            GroupHost.ANNA));
            history.recordCompleted("swap", begin, effect);
        } catch (RefusedException e) {
            if (e.refusal() == Refusal.STALE_REVISION) {
                history.recordCompleted("refused swap", begin, SharedRegister.refused(expected));
                history.recordCompleted("read what refused it", begin, SharedRegister.read(text(host)));
            } else {
                recordFailure("swap", begin, effect, e);
            }
        } catch (IOException e) {
            recordFailure("swap", begin, effect, e);
        }
    }

    /** Reads after a commit, which guarantees that all earlier changes are visible. */
    private void read(GroupHost host, String value) {
        long begin = System.nanoTime();
        try {
            host.write("seen by " + host.host.facts().name(), value);
            history.recordCompleted("read", begin, SharedRegister.read(text(host)));
        } catch (IOException e) {
            return; // a failed read is not part of the history
        }
    }

    private static String text(GroupHost host) {
        return host.notes().get(KEY).map(entry -> entry.value().text()).orElse(SharedRegister.NOTHING);
    }

    /** Records a failed operation, unless it definitely never reached the log. */
    private void recordFailure(String name, long begin, Effect<String> effect, IOException cause) {
        boolean never = cause instanceof RefusedException refused && NEVER.contains(refused.refusal());
        if (!never) {
            history.recordIndeterminate(name, begin, effect);
        }
    }
}
