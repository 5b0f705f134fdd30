package org.bowline.group;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.identity.HostId;
import org.bowline.group.raft.RaftStorageCheck;
import org.bowline.group.raft.RaftVoter;
import org.bowline.group.state.GroupState;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies the Raft files of a {@link Membership}, starts its voter, and records any failure to start. Only one thread
 * at a time may start voters; any thread may read the failure.
 */
final class VoterLauncher {
    private static final Logger LOG = LoggerFactory.getLogger(VoterLauncher.class);
    private static final Duration RETRY = Duration.ofSeconds(10);

    private final GroupStorage storage;
    private final RestoredHosts restored;
    private volatile long notBefore = System.nanoTime();
    private volatile @Nullable Throwable failure;

    VoterLauncher(GroupStorage storage, RestoredHosts restored) {
        this.storage = storage;
        this.restored = restored;
    }

    /**
     * Checks and repairs the Raft directory. A voter that has lost its vote or log entries cannot uphold the Raft
     * safety guarantees. In that case, the directory is set aside and the host rejoins as if it had been restored.
     *
     * @return whether the voter may start; if not, this host must follow the feed
     * @throws IOException on an I/O error, or if data is lost and there is no other member to recover it from
     */
    boolean prepare(CurrentGroup current) throws IOException {
        Path directory = storage.raft(current.group());
        try {
            RaftStorageCheck.run(
                    directory, current.group(), current.voter() && current.link() > 0, storage::keepDamaged);
            return true;
        } catch (RaftStorageCheck.DataLossException e) {
            if (current.members().size() == 1) {
                failed(e);
                throw e;
            }
            LOG.error("{}. This host will not vote until it has recovered the state from other hosts", e.getMessage());
        } catch (IOException e) {
            failed(e);
            throw e;
        }
        restored.begin(); // must come first: the directory is the only evidence that a joining voter had state
        if (storage.hasRaft(current.group())) {
            storage.keepDamaged(directory);
        }
        failure = null;
        return false;
    }

    /** Calls {@link RaftVoter#start}. The caller must close a voter that fails to start. */
    void start(RaftVoter voter, Set<HostId> voters, @Nullable GroupState seed) throws IOException {
        try {
            voter.start(voters, seed);
            failure = null;
        } catch (IOException | RuntimeException | Error e) { // for example, if thread creation fails
            failed(e);
            throw e;
        }
    }

    private void failed(Throwable cause) {
        failure = cause;
        notBefore = System.nanoTime() + RETRY.toNanos();
    }

    /** Whether the retry delay after a failed start has elapsed. */
    boolean mayStart() {
        return System.nanoTime() - notBefore >= 0;
    }

    /** Returns the cause of the last failed start, or empty if the last start succeeded. */
    Optional<Throwable> failure() {
        return Optional.ofNullable(failure);
    }
}
