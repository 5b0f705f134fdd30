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
 * The voters change, and at some message between them some hosts lose their power. Once all are back, those vote that
 * are wanted, and nothing is lost that the group had accepted.
 *
 * <p>{@code -Dvoters.rounds=500} for more changes, {@code -Dvoters.seed=7} for others, {@code -Dvoters.groups=4} for
 * several groups at a time.
 */
class VoterKillsTest {
    private static final int ROUNDS = Integer.getInteger("voters.rounds", 1);
    private static final int GROUPS = Integer.getInteger("voters.groups", 1);
    private static final long SEED = Long.getLong("voters.seed", 1);

    private static final int MESSAGES = 40; // a change by one takes about 20

    @TempDir
    Path data;

    /**
     * Who is killed, and when.
     *
     * @param message so many messages of the voters come before
     * @param changed only those count that are sent once the leader has other voters than before
     */
    private record Cut(List<GroupHost> killed, int message, boolean changed) {
        static Cut random(List<GroupHost> all, Random random) {
            return new Cut(some(all, random), random.nextInt(MESSAGES), random.nextBoolean());
        }

        @Override
        public String toString() {
            return names(killed) + " die at message " + message + (changed ? " after that" : "");
        }

        /** Wants these voters, and returns when the hosts are dead. */
        void during(TestGroup hosts, GroupHost leader, List<GroupHost> wanted) throws Exception {
            Set<HostId> before = leader.view().voters();
            AtomicInteger left = new AtomicInteger(message);
            CountDownLatch reached = new CountDownLatch(1);
            hosts.network.beforeSending(protocol -> {
                if (protocol.equals("raft/1")
                        && !(changed && leader.view().voters().equals(before))
                        && left.getAndDecrement() == 0) {
                    killed.forEach(host -> hosts.network.isolate(host.id()));
                    reached.countDown();
                }
            });
            Thread order = new Thread(() -> isOrdered(leader, wanted));
            order.start();
            reached.await(2, TimeUnit.SECONDS); // one that votes alone sends nothing
            for (GroupHost host : killed) {
                host.kill();
            }
            order.join();
            hosts.network.beforeSending(protocol -> {});
            hosts.network.heal();
        }
    }

    /** The new one knows that it is to vote, and the leader that it does: neither decides alone. */
    @Test
    void twoComeBackThatWereKilledWhileTheSecondGotItsVote() throws Exception {
        try (TestGroup hosts = new TestGroup(data, "b")) {
            List<GroupHost> both = List.of(hosts.get("a"), hosts.get("b"));
            new Cut(both, 0, true).during(hosts, both.get(0), both);

            for (GroupHost host : both) {
                host.begin();
            }

            awaitVoters("both", both, both);
        }
    }

    /** All have heard that two of them are to go, and the leader no answer: all still decide. */
    @Test
    void fourComeBackThatWereKilledWhileTwoOfThemWereTakenOut() throws Exception {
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
    void aGroupHealsWhoeverIsKilledWhileItsVotersChange() throws Exception {
        AtomicInteger left = new AtomicInteger(ROUNDS);
        ExecutorService threads = Executors.newFixedThreadPool(GROUPS);
        try {
            List<Callable<Void>> groups = new ArrayList<>();
            for (int i = 0; i < GROUPS; i++) {
                long seed = SEED + i;
                groups.add(() -> changes(seed, left));
            }
            for (Future<Void> group : threads.invokeAll(groups)) {
                group.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private Void changes(long seed, AtomicInteger left) throws Exception {
        Random random = new Random(seed);
        List<String> accepted = new ArrayList<>(List.of("one", "two"));
        try (TestGroup hosts = new TestGroup(data.resolve("group" + seed), "b", "c", "d")) {
            List<GroupHost> all = Stream.of("a", "b", "c", "d").map(hosts::get).toList();
            for (int round = 0; left.getAndDecrement() > 0; round++) {
                long began = System.nanoTime();
                String name = "seed " + seed + ", round " + round;
                try {
                    change(hosts, all, random, name, accepted);
                } catch (AssertionError | Exception e) {
                    System.out.println(name + ": not well: " + e);
                    throw e;
                }
                Duration took = Duration.ofNanos(System.nanoTime() - began);
                System.out.println(name + ": well after " + took.toMillis() + " ms");
            }
        }
        return null;
    }

    /** Notes are written meanwhile; those that the group took are accepted. */
    private static void change(TestGroup hosts, List<GroupHost> all, Random random, String name, List<String> accepted)
            throws Exception {
        List<GroupHost> wanted = some(all, random);
        Cut cut = Cut.random(all, random);
        System.out.println(name + ": " + names(wanted) + " are to vote; " + cut);
        GroupHost leader = leader(all);
        Thread writer = new Thread(() -> write(leader, name, accepted));
        writer.start();
        cut.during(hosts, leader, wanted);
        writer.join();
        for (GroupHost host : cut.killed()) {
            TimeUnit.SECONDS.sleep(random.nextInt(3)); // the leader gives up in between
            host.begin();
        }
        await(name).until(() -> isOrdered(leader(all), wanted)); // it may have come to nothing
        awaitVoters(name, all, wanted);
        leader(all).writeAtLast(name);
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
        for (int i = 0; i < 20 && takes(leader, name + ", note " + i); i++) {
            accepted.add(name + ", note " + i);
        }
    }

    private static boolean takes(GroupHost leader, String note) {
        try {
            return leader.write(note) > 0;
        } catch (IOException e) {
            return false; // it was killed, or leads no more
        }
    }

    private static boolean isOrdered(GroupHost leader, List<GroupHost> voters) {
        try {
            leader.group().wantVoters(ids(voters));
            return true;
        } catch (IOException e) {
            return false; // it was killed, or leads no more
        }
    }

    private static Set<HostId> ids(List<GroupHost> hosts) {
        return hosts.stream().map(GroupHost::id).collect(Collectors.toSet());
    }

    private static void awaitVoters(String round, List<GroupHost> all, List<GroupHost> wanted) {
        Set<HostId> ids = ids(wanted);
        await(round)
                .untilAsserted(() -> assertThat(all)
                        .as(() -> round + ": " + all)
                        .allMatch(host -> host.view().voters().equals(ids)));
    }

    private static GroupHost leader(List<GroupHost> all) {
        return await().until(() -> all.stream().filter(GroupHost::leads).findFirst(), Optional::isPresent)
                .orElseThrow();
    }

    private static List<GroupHost> some(List<GroupHost> all, Random random) {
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
