package org.bowline.driver.kubernetes.node;

import org.bowline.api.identity.HostId;
import org.bowline.driver.kubernetes.model.NodeSpec;

/** Decides what an {@link EtcdMember} does with its data. */
final class EtcdRules {
    private EtcdRules() {}

    /** How a member starts. */
    enum Start {
        /** It continues as the member that it was. */
        CONTINUE,
        /** It creates an empty cluster. */
        BOOTSTRAP,
        /** It asks another node to admit it as a learner. */
        JOIN
    }

    /** A member's part in a recovery. */
    enum Part {
        /** It keeps its data, and becomes the only member. */
        KEEP_DATA,
        /** It replaces its data with the snapshot, and becomes the only member. */
        RESTORE_SNAPSHOT,
        /** It sets its data aside, and joins the seed. */
        REJOIN
    }

    /** @param epoch the last recovery that the member has carried out, or 0 */
    static Start start(NodeSpec spec, boolean hasData, long epoch) {
        if (hasData) {
            return Start.CONTINUE;
        }
        return spec.bootstraps() && epoch == 0 ? Start.BOOTSTRAP : Start.JOIN;
    }

    /**
     * A seed that has since been removed and added again has neither data nor the snapshot, and joins like any node.
     */
    static Part part(Recovery recovery, HostId self, boolean hasData, boolean hasSnapshot) {
        if (!recovery.seed().equals(self)) {
            return Part.REJOIN;
        }
        if (recovery.snapshot().isEmpty()) {
            return hasData ? Part.KEEP_DATA : Part.REJOIN;
        }
        return hasSnapshot ? Part.RESTORE_SNAPSHOT : Part.REJOIN;
    }
}
