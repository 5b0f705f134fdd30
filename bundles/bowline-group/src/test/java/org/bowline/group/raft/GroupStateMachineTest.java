package org.bowline.group.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.SizeInBytes;
import org.bowline.group.state.GroupState;
import org.bowline.group.state.ReplicatedState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GroupStateMachineTest {
    @TempDir
    Path directory;

    private static RaftServer server() {
        return (RaftServer) Proxy.newProxyInstance(
                RaftServer.class.getClassLoader(),
                new Class<?>[] {RaftServer.class},
                (self, method, arguments) -> RaftPeerId.valueOf("self"));
    }

    @Test
    void doesNotInstallASnapshotThatCannotBeSynced() throws IOException {
        GroupStateMachine machine = new GroupStateMachine(new ReplicatedState(GroupState.EMPTY, () -> {}), () -> {});
        try (RaftStorage raft = RaftStorage.newBuilder()
                .setDirectory(directory.resolve("division").toFile())
                .setOption(RaftStorage.StartupOption.RECOVER)
                .setStorageFreeSpaceMin(SizeInBytes.valueOf(0))
                .build()) {
            raft.initialize();
            machine.initialize(server(), RaftGroupId.randomId(), raft);
            Path received = raft.getStorageDir().getTmpDir().toPath().resolve("snapshot-1");
            Files.createDirectories(received);
            Path gone = Files.createSymbolicLink(received.resolve("snapshot.1_7"), Path.of("gone"));

            assertThatThrownBy(machine::pause).isInstanceOf(UncheckedIOException.class);

            assertThat(machine.getLifeCycleState()).isEqualTo(LifeCycle.State.RUNNING);
            Files.delete(gone);
            machine.pause();
            assertThat(machine.getLifeCycleState()).isEqualTo(LifeCycle.State.PAUSED);
        }
    }
}
