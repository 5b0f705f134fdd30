package org.bowline.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.group.FeedState;
import org.bowline.api.identity.HostId;
import org.bowline.testkit.LoopbackNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VotersMoveTest {
    @TempDir
    Path data;

    private final LoopbackNetwork network = new LoopbackNetwork();
    private final List<GroupHost> running = new ArrayList<>();
    private GroupHost a;
    private GroupHost b;
    private GroupHost c;

    @BeforeEach
    void start() throws IOException {
        a = start("a");
        b = start("b");
        c = start("c");
        a.link(b);
        a.link(c);
    }

    private GroupHost start(String name) throws IOException {
        GroupHost host = GroupHost.start(network, name, data);
        running.add(host);
        return host;
    }

    @AfterEach
    void stop() throws IOException {
        for (GroupHost host : running) {
            host.close();
        }
    }

    @Test
    void aFollowerThatWasOfflineFindsTheNewVoter() throws IOException {
        running.remove(c);
        c.stop();
        a.requestVoters(b);
        await().until(() ->
                b.leads() && b.view().voters().size() == 1 && !a.view().voter());

        c.start();
        running.add(c);
        b.write("new");

        await().untilAsserted(() -> assertThat(c.texts()).containsExactly("new"));
        await().untilAsserted(() -> assertThat(c.view().leader()).contains(b.id()));
        awaitVoters(c, b);
    }

    @Test
    void aFollowerLearnsOfANewVoterOnlyFromItsOldVoter() throws IOException {
        running.remove(c);
        c.stop();
        a.requestVoters(b);
        await().until(() ->
                b.leads() && b.view().voters().size() == 1 && !a.view().voter());
        b.write("new");
        network.isolate(a.id());

        c.start();
        running.add(c);

        await().during(Duration.ofSeconds(8))
                .until(() -> c.view().feed() == FeedState.SEARCHING && c.texts().isEmpty());

        network.heal();

        await().untilAsserted(() -> assertThat(c.texts()).containsExactly("new"));
        await().untilAsserted(() -> assertThat(c.view().leader()).contains(b.id()));
    }

    @Test
    void aFollowerFindsAVoterThatWasLinkedWhileItWasOffline() throws IOException {
        running.remove(c);
        c.stop();
        GroupHost d = start("d");
        a.link(d);
        a.requestVoters(d);
        await().until(() ->
                d.leads() && d.view().voters().size() == 1 && !a.view().voter());

        c.start();
        running.add(c);
        d.write("new");

        await().untilAsserted(() -> assertThat(c.texts()).containsExactly("new"));
        await().untilAsserted(() -> assertThat(c.view().leader()).contains(d.id()));
    }

    @Test
    void anUnreachableNewVoterBlocksNeitherOtherVotersNorCommits() throws IOException {
        running.remove(c);
        c.stop();

        a.requestVoters(a, b, c);

        await().until(() -> b.view().voter());
        assertThat(b.view().voters()).containsExactlyInAnyOrder(a.id(), b.id());
        b.writeWithRetry("by two");
        c.start();
        running.add(c);
        await().until(() -> c.view().voter());
        await().untilAsserted(() -> assertThat(c.texts()).containsExactly("by two"));
    }

    @Test
    void anUnreachableNewVoterDoesNotBlockARemoval() throws IOException {
        a.letVote(a, b);
        running.remove(c);
        c.stop();

        a.requestVoters(b, c);

        await().until(() -> b.view().voters().equals(Set.of(b.id())));
        b.write("alone");
        c.start();
        running.add(c);
        await().until(() -> c.view().voter());
        await().untilAsserted(() -> assertThat(c.texts()).containsExactly("alone"));
    }

    @Test
    void shrinksToOneVoterWhileAnotherIsUnreachable() throws IOException {
        a.letVote(a, b, c);
        GroupHost stopped = b.id().compareTo(c.id()) > 0 ? b : c; // choose the voter that would be removed last
        running.remove(stopped);
        stopped.stop();

        a.requestVoters(a);

        await().until(() -> a.view().voters().equals(Set.of(a.id())));
        a.write("alone");
    }

    @Test
    void leadershipIsNotTransferredToAnUnreachableVoter() throws IOException {
        GroupHost d = start("d");
        a.link(d);
        a.letVote(a, b, c, d);
        List<GroupHost> successors = new ArrayList<>(List.of(b, c, d));
        successors.sort(Comparator.comparing(GroupHost::id));
        GroupHost stopped = successors.remove(0);
        running.remove(stopped);
        stopped.stop();

        a.requestVoters(b, c, d);

        await().until(() -> !a.view().voter());
        successors.get(0).writeWithRetry("still writable");
        await().untilAsserted(() -> assertThat(a.texts()).containsExactly("still writable"));
    }

    @Test
    void theGroupKeepsWorkingIfTheOnlyDesiredVoterIsDown() throws IOException {
        a.letVote(a, b, c);
        running.remove(c);
        c.stop();
        a.requestVoters(c);

        b.writeWithRetry("still writable");
        a.requestVoters(a);

        await().until(() -> a.view().voters().equals(Set.of(a.id())));
        assertThat(a.texts()).containsExactly("still writable");
    }

    @Test
    void aVoterRemovedWhileOfflineBecomesAFollower() throws IOException {
        a.letVote(a, b, c);
        running.remove(c);
        c.stop();

        a.requestVoters(a, b);
        await().until(() -> a.view().voters().equals(Set.of(a.id(), b.id())));
        a.writeWithRetry("without c");
        c.start();
        running.add(c);

        await().until(() -> !c.view().voter());
        await().untilAsserted(() -> assertThat(c.texts()).containsExactly("without c"));
        awaitVoters(c, a, b);
        a.write("later");
        await().untilAsserted(() -> assertThat(c.texts()).contains("later"));
    }

    @Test
    void anOfflineVoterBecomesAFollowerAfterAllVotersWereReplaced() throws IOException {
        GroupHost d = start("d");
        a.link(d);
        a.letVote(a, b, c);
        running.remove(c);
        c.stop();
        a.requestVoters(d);
        await().until(() -> d.leads() && !a.view().voter() && !b.view().voter());

        c.start();
        running.add(c);
        d.write("new");

        await().until(() -> !c.view().voter());
        await().untilAsserted(() -> assertThat(c.texts()).containsExactly("new"));
        awaitVoters(c, d);
    }

    @Test
    void aVoterAcceptsALeaderThatWasAddedWhileItWasOffline() throws IOException {
        GroupHost d = start("d");
        a.link(d);
        a.letVote(a, c, d);
        running.remove(d);
        d.stop();
        a.requestVoters(a, b, c, d);
        await().until(() -> b.view().voters().contains(b.id()) && b.view().voter());
        a.requestVoters(b, d);
        await().until(b::leads);

        d.start();
        running.add(d);

        await().until(() -> d.view().voters().equals(Set.of(b.id(), d.id())));
        b.writeWithRetry("by two");
        await().untilAsserted(() -> assertThat(d.texts()).containsExactly("by two"));
    }

    /** Waits until the follower has received the voter list that the leader records after the change. */
    private static void awaitVoters(GroupHost follower, GroupHost... voters) {
        Set<HostId> ids = Stream.of(voters).map(GroupHost::id).collect(Collectors.toSet());
        await().untilAsserted(() -> assertThat(follower.view().voters()).isEqualTo(ids));
    }

    @Test
    void aVoterBecomesAFollowerEvenIfItsLogCannotBeDeleted() throws IOException {
        GroupHost d = GroupHost.start(network, "d", nearPathLimit());
        running.add(d);
        a.link(d);
        a.requestVoters(a, d);
        await().until(() -> d.view().voter());
        Path group = d.host.data().resolve("group");
        Path raft = group.resolve(d.view().id()).resolve("raft");
        String name = "x".repeat(250);
        Path outside = Files.createDirectory(data.resolve(name));
        Files.createFile(outside.resolve(name));
        Files.move(outside, raft.resolve(name)); // the file's path now exceeds the limit, even for root

        try {
            a.requestVoters(a);
            await().until(() -> !d.view().voter());
            a.write("new");

            await().untilAsserted(() -> assertThat(d.texts()).containsExactly("new"));
            await().untilAsserted(() -> assertThat(raft).doesNotExist());
            assertThat(d.groupsOnDisk()).hasSize(2); // deleted at the next start
        } finally {
            for (String kept : d.groupsOnDisk()) {
                Path tooLong = group.resolve(kept).resolve(name);
                if (Files.exists(tooLong)) {
                    Files.move(tooLong, outside);
                }
            }
        }
    }

    /** Creates a directory whose path is about 400 characters shorter than Linux's limit of 4096. */
    private Path nearPathLimit() throws IOException {
        Path deep = data;
        while (deep.toString().length() < 3650) {
            deep = deep.resolve("x".repeat(50));
        }
        return Files.createDirectories(deep);
    }

    @Test
    void aNewVoterReceivesASnapshotIfTheLogWasCompacted() throws Exception {
        ExecutorService writers = Executors.newFixedThreadPool(16);
        try {
            List<Callable<Long>> notes = new ArrayList<>();
            for (int i = 0; i < 2200; i++) {
                String key = "k" + i % 100;
                notes.add(() -> a.write(key, key));
            }
            for (Future<Long> written : writers.invokeAll(notes)) {
                assertThat(written.get()).isPositive();
            }
        } finally {
            writers.shutdownNow();
        }

        a.requestVoters(a, b);

        await().until(() -> b.view().voter());
        assertThat(b.notes().all()).isEqualTo(a.notes().all()).hasSize(100);
        b.writeWithRetry("later");
        running.remove(b);
        b.kill();
        b.start();
        running.add(b);
        assertThat(b.view().voter()).isTrue();
        await().untilAsserted(() -> assertThat(b.texts()).contains("later").hasSize(101));
    }
}
