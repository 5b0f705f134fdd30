package org.bowline.group.raft;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.LifeCycle;
import org.bowline.group.state.GroupState;
import org.bowline.group.state.ReplicatedState;
import org.bowline.group.state.SnapshotCodec;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies committed entries in log order and publishes each new state. It starts empty or from a takeover's snapshot.
 * All later changes arrive as entries, so that every voter has the same history.
 */
final class GroupStateMachine extends BaseStateMachine {
    private static final Logger LOG = LoggerFactory.getLogger(GroupStateMachine.class);

    private final SimpleStateMachineStorage storage = new SimpleStateMachineStorage();
    private final ReplicatedState replicated;
    private final Runnable changed;
    private volatile GroupState state = GroupState.EMPTY; // written only by the Ratis updater thread
    private boolean halted; // Ratis updater thread only
    private volatile boolean logFailed;
    private @Nullable RaftStorage raftStorage; // set once, before Ratis calls any other method

    /** @param changed called when the leader or the voters may have changed; must not block */
    GroupStateMachine(ReplicatedState replicated, Runnable changed) {
        this.replicated = replicated;
        this.changed = changed;
    }

    GroupState state() {
        return state;
    }

    /** Whether a write to the log has failed. After such a failure, Ratis stops writing to the log. */
    boolean logFailed() {
        return logFailed;
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId group, RaftStorage opened) throws IOException {
        super.initialize(server, group, opened);
        raftStorage = opened;
        RaftSnapshots.recover(opened);
        storage.init(opened);
        getLifeCycle().startAndTransition(this::load, IOException.class);
    }

    /** Called by Ratis just before it installs a received snapshot. */
    @Override
    public void pause() {
        try {
            RaftSnapshots.syncReceived(Objects.requireNonNull(raftStorage));
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot store the leader's snapshot; the leader will resend it", e);
        }
        getLifeCycle().transition(LifeCycle.State.PAUSING);
        getLifeCycle().transition(LifeCycle.State.PAUSED);
    }

    @Override
    public void reinitialize() throws IOException {
        if (getLifeCycleState() == LifeCycle.State.PAUSED) {
            getLifeCycle().startAndTransition(this::load, IOException.class);
        }
    }

    private void load() throws IOException {
        SingleFileSnapshotInfo newest = storage.loadLatestSnapshot();
        if (newest == null) {
            return;
        }
        Path file = newest.getFile().getPath();
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            state = SnapshotCodec.read(in);
        }
        setLastAppliedTermIndex(newest.getTermIndex());
        replicated.publish(state);
    }

    @Override
    public SimpleStateMachineStorage getStateMachineStorage() {
        return storage;
    }

    @Override
    public long takeSnapshot() throws IOException {
        TermIndex applied = getLastAppliedTermIndex();
        storage.updateLatestSnapshot(RaftSnapshots.write(storage, applied, state));
        return applied.getIndex();
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext context) {
        var logged = context.getLogEntry();
        if (halted) {
            return CompletableFuture.failedFuture(new IOException("the state machine has halted"));
        }
        byte[] entry = logged.getStateMachineLogEntry().getLogData().toByteArray();
        try {
            Optional<GroupState> next = state.apply(entry);
            next.ifPresent(made -> state = made);
            updateLastAppliedTermIndex(logged.getTerm(), logged.getIndex());
            next.ifPresent(made -> replicated.publish(made, entry));
            return CompletableFuture.completedFuture(
                    outcome(next.map(GroupState::revision).orElse(-state.revision())));
        } catch (IOException e) {
            halted = true; // skipping the entry would make this host's state diverge
            LOG.error("This release cannot read an entry in the group's log; update this agent", e);
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Encodes the reply to a commit. {@link RaftCommit#attempt} returns this value. */
    private static Message outcome(long revision) {
        byte[] bytes = ByteBuffer.allocate(Long.BYTES).putLong(revision).array();
        return Message.valueOf(ByteString.copyFrom(bytes));
    }

    @Override
    public void notifyTermIndexUpdated(long term, long index) {
        if (!halted) { // otherwise a snapshot would claim to include unapplied entries
            updateLastAppliedTermIndex(term, index);
        }
    }

    @Override
    public void notifyLeaderChanged(RaftGroupMemberId member, RaftPeerId leader) {
        changed.run();
    }

    @Override
    public void notifyLogFailed(Throwable cause, LogEntryProto entry) {
        if (!logFailed) {
            LOG.error("Cannot write the group's log; check whether the disk is full", cause);
        }
        logFailed = true;
        changed.run();
    }

    @Override
    public void notifyLeaderReady() {
        changed.run();
    }

    @Override
    public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto voters) {
        changed.run();
    }
}
