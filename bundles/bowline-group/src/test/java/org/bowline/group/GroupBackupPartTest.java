package org.bowline.group;

import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bowline.api.group.Member;
import org.bowline.group.state.GroupState;
import org.bowline.testkit.Fuzz;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GroupBackupPartTest {
    private final TestIdentity identity = new TestIdentity();
    private final Member self = new Member(identity.id(), identity.key(), TestHost.linkableFacts("a"), 1);
    private final CurrentGroup current = CurrentGroup.founded(self).as(false, Set.of(self.id()));
    private final String snapshot = current.group() + "/feed/snapshot";

    @TempDir
    private Path data;

    @BeforeEach
    void unpackAValidBackup() throws IOException {
        unpack(current, current.seed());
        check();
    }

    private void unpack(CurrentGroup group, GroupState state) throws IOException {
        for (Map.Entry<String, byte[]> file : GroupStorage.backup(group, state).entrySet()) {
            write(file.getKey(), file.getValue());
        }
    }

    private void write(String path, byte[] bytes) throws IOException {
        Path file = data.resolve("group").resolve(path);
        Files.createDirectories(file.getParent());
        Files.write(file, bytes);
    }

    private void check() throws IOException {
        GroupBackupPart.check(data.resolve("group"), self.id());
    }

    @Test
    void junkAndUnexpectedFilesAreRefused() throws IOException {
        for (String path : List.of("current", snapshot, current.group() + "/raft/log")) {
            unpack(current, current.seed());
            write(path, "{}\n".getBytes(StandardCharsets.UTF_8));

            assertThatIOException().isThrownBy(this::check).withMessageContaining(path);
        }
    }

    @Test
    void aVoterAndAStateWithoutTheHostAreRefused() throws IOException {
        unpack(current.as(true, current.voters()), current.seed());
        assertThatIOException().isThrownBy(this::check).withMessageContaining("current");

        unpack(current, GroupState.EMPTY);
        assertThatIOException().isThrownBy(this::check).withMessageContaining(snapshot);
    }

    @Test
    void aSnapshotWithTooManyLinesIsRefused() throws IOException {
        String head =
                Files.readAllLines(data.resolve("group").resolve(snapshot)).get(0);
        write(snapshot, (head + "\n{}".repeat(1_000_000)).getBytes(StandardCharsets.UTF_8));

        assertThatIOException().isThrownBy(this::check).havingCause().withMessageContaining("250000");
    }

    @Test
    void anySnapshot() throws IOException {
        Fuzz.feed(
                bytes -> {
                    write(snapshot, bytes);
                    check();
                    return null;
                },
                Files.readAllBytes(data.resolve("group").resolve(snapshot)));
    }
}
