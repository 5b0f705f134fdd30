package org.bowline.driver.kubernetes.node;

import java.util.Optional;
import org.bowline.api.group.GroupView;
import org.jspecify.annotations.Nullable;

/** What this host's copy of the group's state contained about a cluster's recoveries at one moment. Immutable. */
public final class RecoveryState {
    private final GroupView group;
    private final @Nullable Recovery latest;

    /** @param latest must have been read after {@code group}, so that it is at least as recent */
    public RecoveryState(GroupView group, @Nullable Recovery latest) {
        this.group = group;
        this.latest = latest;
    }

    /** Returns the latest recovery, or empty if the cluster has had none. */
    public Optional<Recovery> latest() {
        return Optional.ofNullable(latest);
    }

    /** Returns the epoch of the latest recovery, or 0 if the cluster has had none. */
    public long epoch() {
        return latest == null ? 0 : latest.epoch();
    }

    GroupView group() {
        return group;
    }

    /** Returns whether the state includes a recovery, or a takeover that may have forgotten it. */
    public boolean hasReached(long epoch) {
        // The group's id and generation are known before its state.
        return group.hasState() && (epoch() >= epoch || !Epochs.isFrom(group, epoch));
    }
}
