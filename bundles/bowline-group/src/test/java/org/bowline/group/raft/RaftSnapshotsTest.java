package org.bowline.group.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.util.SizeInBytes;
import org.bowline.group.state.GroupState;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RaftSnapshotsTest {
    private static final TermIndex AT = TermIndex.valueOf(1, 7);

    @TempDir
    Path directory;

    private final SimpleStateMachineStorage storage = new SimpleStateMachineStorage();
    private RaftStorage raft;
    private Path snapshots;

    @BeforeEach
    void start() throws IOException {
        raft = RaftStorage.newBuilder()
                .setDirectory(directory.resolve("division").toFile())
                .setOption(RaftStorage.StartupOption.RECOVER)
                .setStorageFreeSpaceMin(SizeInBytes.valueOf(0))
                .build();
        raft.initialize();
        storage.init(raft);
        snapshots = raft.getStorageDir().getStateMachineDir().toPath();
    }

    @AfterEach
    void stop() throws IOException {
        raft.close();
    }

    @Test
    void aFailedWriteLeavesNoTemporaryFile() throws IOException {
        Path file = storage.getSnapshotFile(AT.getTerm(), AT.getIndex()).toPath();
        Files.createDirectories(file.resolve("in the way"));

        assertThatThrownBy(() -> RaftSnapshots.write(storage, AT, GroupState.EMPTY))
                .isInstanceOf(IOException.class);

        assertThat(snapshots).isDirectoryNotContaining("glob:**.tmp");
    }

    @Test
    void noSnapshotIsWrittenWithoutItsChecksum() throws IOException {
        Path file = storage.getSnapshotFile(AT.getTerm(), AT.getIndex()).toPath();
        Files.createDirectories(snapshots.resolve(file.getFileName() + ".md5/in the way"));

        assertThatThrownBy(() -> RaftSnapshots.write(storage, AT, GroupState.EMPTY))
                .isInstanceOf(IOException.class);

        assertThat(file).doesNotExist();
    }

    @Test
    void restoresTheOldSnapshotAfterAnInterruptedInstall() throws IOException {
        Path old = Files.writeString(snapshots.resolve("snapshot.1_3"), "old");
        Path received = Files.createDirectories(snapshots.resolveSibling("tmp/snapshot-1"));
        Files.move(snapshots, snapshots.resolveSibling("sm.tmp20260101-120000_000"));

        RaftSnapshots.recover(raft);

        assertThat(old).hasContent("old");
        assertThat(received).doesNotExist();
    }

    @Test
    void deletesPartialSnapshotsAfterACrash() throws IOException {
        Files.writeString(snapshots.resolve("snapshot.1_5.tmp"), "half");
        Path whole = Files.writeString(snapshots.resolve("snapshot.1_3"), "whole");

        RaftSnapshots.recover(raft);

        assertThat(snapshots).isDirectoryNotContaining("glob:**.tmp");
        assertThat(whole).exists();
    }
}
