package org.bowline.driver.kubernetes.check;

import java.util.List;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.driver.kubernetes.model.CheckReport;
import org.bowline.driver.kubernetes.model.CheckReport.State;

/**
 * The result of one check in one round.
 *
 * @param reason empty unless the check has failed
 * @param services see {@link CheckReport#services}
 */
record Finding(State state, Optional<Reason> reason, Owner owner, List<String> services) {
    static final Finding PASSED = new Finding(State.PASSED, Optional.empty(), Owner.OTHER, List.of());
    static final Finding SKIPPED = new Finding(State.SKIPPED, Optional.empty(), Owner.OTHER, List.of());
    static final Finding UNKNOWN = new Finding(State.UNKNOWN, Optional.empty(), Owner.OTHER, List.of());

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
        return new Finding(State.FAILED, Optional.of(new Reason(problem, fix)), owner, List.of());
    }

    /** Returns a copy that affects only the given Service. */
    Finding of(String name) {
        return new Finding(state, reason, owner, List.of(name));
    }

    /** Combines the failures of single Services. Only the first is explained. */
    static Finding ofServices(List<Finding> failures) {
        Finding first = failures.get(0);
        if (failures.size() == 1) {
            return first;
        }
        List<String> names = failures.stream()
                .flatMap(failure -> failure.services().stream())
                .toList();
        Reason cause = first.reason().orElseThrow();
        String subject = names.size() > CheckReport.MAX_SERVICES
                ? "Several published Services"
                : "The Services " + String.join(" and ", names);
        Reason reason = new Reason(subject + " do not work. " + cause.detail(), cause.fix());
        return new Finding(State.FAILED, Optional.of(reason), Owner.OTHER, names);
    }

    boolean hasFailed() {
        return state == State.FAILED;
    }

    boolean failsNode() {
        return hasFailed() && owner != Owner.OTHER;
    }
}
