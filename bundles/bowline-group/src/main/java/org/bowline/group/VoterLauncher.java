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
 * Starts the Raft voter of one {@link Membership} from verified files, and remembers a start that failed. One thread at
 * a time starts voters; any thread may ask for the failure.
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
     * Checks and repairs the Raft directory. If the voter has lost its vote or entries, Raft would count on promises
     * that it cannot keep. The directory is then set aside, and the host rejoins like one that was restored.
     *
     * @return whether the voter may start; if not, this host must follow the feed
     * @throws IOException also if data is lost and there is no other member to recover it from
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
            LOG.error("{}. This host stops voting until it has recovered the state from other hosts", e.getMessage());
        } catch (IOException e) {
            failed(e);
            throw e;
        }
        restored.begin(); // first: without the directory, nothing else shows that a joining voter had one
        if (storage.hasRaft(current.group())) {
            storage.keepDamaged(directory);
        }
        failure = null;
        return false;
    }

    /** As {@link RaftVoter#start}. The caller closes a voter that fails to start. */
    void start(RaftVoter voter, Set<HostId> voters, @Nullable GroupState seed) throws IOException {
        try {
            voter.start(voters, seed);
            failure = null;
        } catch (IOException | RuntimeException | Error e) { // such as that no thread can be made
            failed(e);
            throw e;
        }
    }

    private void failed(Throwable cause) {
        failure = cause;
        notBefore = System.nanoTime() + RETRY.toNanos();
    }

    /** Whether the pause after a failed start is over. */
    boolean mayStart() {
        return System.nanoTime() - notBefore >= 0;
    }

    /** Why the last start failed; empty if it succeeded. */
    Optional<Throwable> failure() {
        return Optional.ofNullable(failure);
    }
}
