package org.bowline.driver.kubernetes.check;

import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.driver.kubernetes.model.CheckReport;
import org.bowline.driver.kubernetes.model.CheckReport.State;

/**
 * The result of one check in one round.
 *
 * @param reason empty unless the check has failed
 * @param service see {@link CheckReport#service}
 */
record Finding(State state, Optional<Reason> reason, Owner owner, String service) {
    static final Finding PASSED = new Finding(State.PASSED, Optional.empty(), Owner.OTHER, "");
    static final Finding SKIPPED = new Finding(State.SKIPPED, Optional.empty(), Owner.OTHER, "");
    static final Finding UNKNOWN = new Finding(State.UNKNOWN, Optional.empty(), Owner.OTHER, "");

    /** Where the cause of a failure probably is. */
    enum Owner {
        /** The pods respond directly, but not through the Service, so a restart of kube-proxy may help. */
        PROXY,
        /** This node does not work for applications. */
        NODE,
        /** An application, another node or another machine. This node still counts as running. */
        OTHER
    }

    static Finding failed(Owner owner, String problem, String fix) {
        return new Finding(State.FAILED, Optional.of(new Reason(problem, fix)), owner, "");
    }

    /** Returns a copy that affects only the given Service. */
    Finding of(String name) {
        return new Finding(state, reason, owner, name);
    }

    boolean hasFailed() {
        return state == State.FAILED;
    }

    boolean failsNode() {
        return hasFailed() && owner != Owner.OTHER;
    }
}
