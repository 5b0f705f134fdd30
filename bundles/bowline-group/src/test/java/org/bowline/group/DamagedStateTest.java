package org.bowline.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.bowline.api.Refusal;
import org.bowline.api.group.Takeover;
import org.bowline.base.file.AtomicFiles;
import org.bowline.group.raft.RaftStorageCheck;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests recovery from state files that were damaged while the agent was stopped. */
class DamagedStateTest {
    private static final String SNAPSHOT = "snapshot\\.\\d+_\\d+";
    private static final String SEGMENT = "log_inprogress_\\d+";

    /** The kinds of damage that make a voter forget what it has acknowledged. */
    enum Loss {
        LOG,
        VOTE_AND_ITS_COPY,
        DIRECTORY
    }

    @TempDir
    private Path data;

    @ParameterizedTest
    @ValueSource(strings = {SNAPSHOT, SNAPSHOT + "\\.md5", "raft-meta", "raft-meta\\.conf"})
    void theOnlyVoterRepairsAFileThatOtherFilesCanReplace(String name) throws IOException {
        try (TestGroup hosts = new TestGroup(data)) {
            GroupHost a = hosts.get("a");
            a.stop();
            a.start();
            a.write("three");
            a.stop();
            flipBit(newest(a, name));

            a.start();

            a.writeWithRetry("four");
            assertThat(a.texts()).containsExactlyInAnyOrder("one", "two", "three", "four");
            assertThat(a.view().generation()).isOne();
            assertThat(a.group().problem()).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aVoterThatLostDataVotesOnlyAfterItWasRemovedAndAddedAgain(Loss loss) throws IOException {
        try (TestGroup hosts = new TestGroup(data, "b", "c")) {
            GroupHost a = hosts.get("a");
            GroupHost b = hosts.get("b");
            GroupHost c = hosts.get("c");
            a.letVote(a, b, c);
            c.stop();
            a.writeWithRetry("three");
            damage(c, loss);

            c.start();

            TestGroup.awaitSame(c, a);
            await().until(() -> c.presence.reports().get(c.id()).values().containsKey(RestoredHosts.NAME));
            assertThat(c.group().current().voter()).isNull();
            assertThat(c.group().problem()).isPresent();
            assertThat(files(c, "raft-meta"))
                    .hasSize(loss == Loss.DIRECTORY ? 0 : 1)
                    .allMatch(DamagedStateTest::isAside);

            a.seeRestored(c);
            b.seeRestored(c);

            await().until(() -> c.group().problem().isEmpty());
            assertThat(c.view().voter()).isTrue();
            c.writeWithRetry("four");
            assertThat(c.texts()).containsExactlyInAnyOrder("one", "two", "three", "four");
        }
    }

    @Test
    void theOnlyVoterFollowsATakeoverIfItsLogIsDamaged() throws IOException {
        try (TestGroup hosts = new TestGroup(data, "b")) {
            GroupHost a = hosts.get("a");
            GroupHost b = hosts.get("b");
            a.stop();
            damage(a, Loss.LOG);

            a.start();

            assertThat(a.group().problem()).isPresent();
            a.awaitLost();
            assertThat(TestGroup.refusal(() -> a.group().takeOver(GroupHost.ANNA)))
                    .isEqualTo(Refusal.TAKEOVER_REFUSED);
            Takeover takeover = hosts.takeOver(b);
            hosts.follow(a, takeover, b);
            await().until(() -> a.presence.reports().get(a.id()).values().containsKey(RestoredHosts.NAME));
            b.seeRestored(a);
            b.write("three");
            await().until(() -> a.group().problem().isEmpty());
            TestGroup.awaitSame(a, b);
            assertThat(a.texts()).containsExactlyInAnyOrder("one", "two", "three");
        }
    }

    @Test
    void aStandaloneHostWithADamagedLogKeepsItAndFailsToOpen() throws IOException {
        try (TestGroup hosts = new TestGroup(data)) {
            GroupHost a = hosts.get("a");
            await().until(() -> a.group().current().current().link() > 0);
            a.stop();
            Path snapshot = newest(a, SNAPSHOT);
            flipBit(snapshot);
            damage(a, Loss.LOG);

            assertThatThrownBy(a::begin)
                    .isInstanceOfSatisfying(
                            RaftStorageCheck.DataLossException.class,
                            e -> assertThat(GroupHealth.cannotOpen(e, data).fix())
                                    .contains("link it again"));

            assertThat(snapshot).exists();
            assertThat(files(a, SEGMENT)).isNotEmpty().noneMatch(DamagedStateTest::isAside);
        }
    }

    @Test
    void aFollowerIsUnhealthyUntilItHasFetchedItsStateAgain() throws IOException {
        try (TestGroup hosts = new TestGroup(data, "b")) {
            GroupHost b = hosts.get("b");
            b.stop();
            flipBit(newest(b, "snapshot"));
            hosts.network.isolate(b.id());

            b.start();

            await().until(() -> b.group().problem().isPresent());
            assertThat(files(b, "snapshot\\.damaged")).hasSize(1);
            hosts.network.heal();
            TestGroup.awaitSame(b, hosts.get("a"));
            assertThat(b.group().problem()).isEmpty();
        }
    }

    private static void damage(GroupHost host, Loss loss) throws IOException {
        switch (loss) {
            case LOG -> flipBit(newest(host, SEGMENT));
            case VOTE_AND_ITS_COPY -> {
                flipBit(newest(host, "raft-meta"));
                flipBit(newest(host, "raft-meta\\.copy"));
            }
            default -> AtomicFiles.deleteTree(newest(host, "raft"));
        }
    }

    /** Flips a bit in byte 20, which falls within a segment's first entry rather than its zero padding. */
    private static void flipBit(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[20] ^= 1;
        Files.write(file, bytes);
    }

    private static boolean isAside(Path file) {
        return file.toString().contains("/group/damaged/");
    }

    private static Path newest(GroupHost host, String name) throws IOException {
        return files(host, name).stream().max(Comparator.naturalOrder()).orElseThrow();
    }

    private static List<Path> files(GroupHost host, String name) throws IOException {
        try (Stream<Path> all = Files.walk(host.host.data().resolve("group"))) {
            return all.filter(file -> file.getFileName().toString().matches(name))
                    .toList();
        }
    }
}
