package org.bowline.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.identity.HostId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Crashes some hosts at a chosen message during a voter change. After they restart, the desired voters must be in place
 * and no accepted change may be lost.
 *
 * <p>Use {@code -Dvoters.rounds=500} for more changes, {@code -Dvoters.seed=7} for different ones, and
 * {@code -Dvoters.groups=4} to run several groups in parallel.
 */
class VoterKillsTest {
    private static final int ROUNDS = Integer.getInteger("voters.rounds", 1);
    private static final int GROUPS = Integer.getInteger("voters.groups", 1);
    private static final long SEED = Long.getLong("voters.seed", 1);

    private static final int MESSAGES = 40; // one voter change takes about 20 messages

    @TempDir
    Path data;

    /**
     * The hosts to kill, and when to kill them.
     *
     * @param message the number of Raft messages to let through first
     * @param changed whether to start counting only after the leader's configuration has changed
     */
    private record Cut(List<GroupHost> killed, int message, boolean changed) {
        static Cut random(List<GroupHost> all, Random random) {
            return new Cut(randomSubset(all, random), random.nextInt(MESSAGES), random.nextBoolean());
        }

        @Override
        public String toString() {
            return names(killed) + " die at message " + message + (changed ? " after the change" : "");
        }

        /** Requests the given voters, and returns once the hosts have been killed. */
        void during(TestGroup hosts, GroupHost leader, List<GroupHost> desired) throws Exception {
            Set<HostId> before = leader.view().voters();
            AtomicInteger remaining = new AtomicInteger(message);
            CountDownLatch reached = new CountDownLatch(1);
            hosts.network.beforeSending(protocol -> {
                if (protocol.equals("raft/1")
                        && !(changed && leader.view().voters().equals(before))
                        && remaining.getAndDecrement() == 0) {
                    killed.forEach(host -> hosts.network.isolate(host.id()));
                    reached.countDown();
                }
            });
            Thread request = new Thread(() -> tryRequestVoters(leader, desired));
            request.start();
            reached.await(2, TimeUnit.SECONDS); // a single voter sends no messages
            for (GroupHost host : killed) {
                host.kill();
            }
            request.join();
            hosts.network.beforeSending(protocol -> {});
            hosts.network.heal();
        }
    }

    /** Both the leader and the new voter know about the change, so neither can form a quorum without the other. */
    @Test
    void twoHostsRecoverFromACrashWhileTheSecondIsAdded() throws Exception {
        try (TestGroup hosts = new TestGroup(data, "b")) {
            List<GroupHost> both = List.of(hosts.get("a"), hosts.get("b"));
            new Cut(both, 0, true).during(hosts, both.get(0), both);

            for (GroupHost host : both) {
                host.begin();
            }

            awaitVoters("both", both, both);
        }
    }

    /**
     * All voters have received the removal, but the leader has not seen their acknowledgements, so all four are still
     * voting.
     */
    @Test
    void fourVotersRecoverFromACrashWhileTwoAreRemoved() throws Exception {
        try (TestGroup hosts = new TestGroup(data, "b", "c", "d")) {
            List<GroupHost> all = Stream.of("a", "b", "c", "d").map(hosts::get).toList();
            GroupHost leader = all.get(0);
            leader.letVote(all.toArray(GroupHost[]::new));
            new Cut(all, 3, true).during(hosts, leader, all.subList(0, 2));

            for (GroupHost host : all) {
                host.begin();
            }

            awaitVoters("all", all, all.subList(0, 2));
        }
    }

    @Test
    void aGroupRecoversFromRandomCrashesDuringVoterChanges() throws Exception {
        AtomicInteger remaining = new AtomicInteger(ROUNDS);
        ExecutorService threads = Executors.newFixedThreadPool(GROUPS);
        try {
            List<Callable<Void>> groups = new ArrayList<>();
            for (int i = 0; i < GROUPS; i++) {
                long seed = SEED + i;
                groups.add(() -> changes(seed, remaining));
            }
            for (Future<Void> group : threads.invokeAll(groups)) {
                group.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private Void changes(long seed, AtomicInteger remaining) throws Exception {
        Random random = new Random(seed);
        List<String> accepted = new ArrayList<>(List.of("one", "two"));
        try (TestGroup hosts = new TestGroup(data.resolve("group" + seed), "b", "c", "d")) {
            List<GroupHost> all = Stream.of("a", "b", "c", "d").map(hosts::get).toList();
            for (int round = 0; remaining.getAndDecrement() > 0; round++) {
                long began = System.nanoTime();
                String name = "seed " + seed + ", round " + round;
                try {
                    change(hosts, all, random, name, accepted);
                } catch (AssertionError | Exception e) {
                    System.out.println(name + ": failed: " + e);
                    throw e;
                }
                Duration took = Duration.ofNanos(System.nanoTime() - began);
                System.out.println(name + ": recovered after " + took.toMillis() + " ms");
            }
        }
        return null;
    }

    /** Runs one voter change with concurrent writes, and adds the successful writes to {@code accepted}. */
    private static void change(TestGroup hosts, List<GroupHost> all, Random random, String name, List<String> accepted)
            throws Exception {
        List<GroupHost> desired = randomSubset(all, random);
        Cut cut = Cut.random(all, random);
        System.out.println(name + ": " + names(desired) + " should vote; " + cut);
        GroupHost leader = leader(all);
        Thread writer = new Thread(() -> write(leader, name, accepted));
        writer.start();
        cut.during(hosts, leader, desired);
        writer.join();
        for (GroupHost host : cut.killed()) {
            TimeUnit.SECONDS.sleep(random.nextInt(3)); // may be long enough for the leader to time out
            host.begin();
        }
        await(name).until(() -> tryRequestVoters(leader(all), desired)); // the first request may have been lost
        awaitVoters(name, all, desired);
        leader(all).writeWithRetry(name);
        accepted.add(name);
        await(name).untilAsserted(() -> {
            for (GroupHost host : all) {
                assertThat(host.texts())
                        .as(() -> name + " on " + host + " of " + all)
                        .containsAll(accepted);
            }
        });
    }

    private static void write(GroupHost leader, String name, List<String> accepted) {
        for (int i = 0; i < 20 && tryWrite(leader, name + ", note " + i); i++) {
            accepted.add(name + ", note " + i);
        }
    }

    private static boolean tryWrite(GroupHost leader, String note) {
        try {
            return leader.write(note) > 0;
        } catch (IOException e) {
            return false; // the leader was killed or has stepped down
        }
    }

    private static boolean tryRequestVoters(GroupHost leader, List<GroupHost> voters) {
        try {
            leader.group().setDesiredVoters(ids(voters));
            return true;
        } catch (IOException e) {
            return false; // the leader was killed or has stepped down
        }
    }

    private static Set<HostId> ids(List<GroupHost> hosts) {
        return hosts.stream().map(GroupHost::id).collect(Collectors.toSet());
    }

    private static void awaitVoters(String round, List<GroupHost> all, List<GroupHost> desired) {
        Set<HostId> ids = ids(desired);
        await(round)
                .untilAsserted(() -> assertThat(all)
                        .as(() -> round + ": " + all)
                        .allMatch(host -> host.view().voters().equals(ids)));
    }

    private static GroupHost leader(List<GroupHost> all) {
        return await().until(() -> all.stream().filter(GroupHost::leads).findFirst(), Optional::isPresent)
                .orElseThrow();
    }

    private static List<GroupHost> randomSubset(List<GroupHost> all, Random random) {
        List<GroupHost> shuffled = new ArrayList<>(all);
        Collections.shuffle(shuffled, random);
        return shuffled.subList(0, 1 + random.nextInt(all.size()));
    }

    private static String names(List<GroupHost> hosts) {
        return hosts.stream()
                .map(host -> host.host.facts().name())
                .sorted()
                .toList()
                .toString();
    }
}
