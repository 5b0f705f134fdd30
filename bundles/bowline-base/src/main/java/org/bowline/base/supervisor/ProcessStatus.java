package org.bowline.base.supervisor;

import java.nio.file.Path;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.cluster.RoleState;

/**
 * The status of the process at the last check.
 *
 * @param spec the spec that the status refers to
 */
record ProcessStatus(Optional<ProcessSpec> spec, RoleState state, Optional<Reason> problem) {
    static final ProcessStatus NOTHING = new ProcessStatus(Optional.empty(), RoleState.starting(""), Optional.empty());

    /**
     * A failure of the process or one of its commands.
     *
     * @param reason the message for the user
     * @param logFile the log file with the details
     */
    record Failure(String reason, Path logFile) {}

    static ProcessStatus failed(ProcessSpec spec, Failure failure) {
        String fix = "Check " + failure.logFile() + " on this host and fix the reported problem.";
        return new ProcessStatus(
                Optional.of(spec),
                RoleState.failed(failure.reason(), fix),
                Optional.of(new Reason(failure.reason(), fix)));
    }

    static ProcessStatus starting(ProcessSpec spec, String reason) {
        return new ProcessStatus(Optional.of(spec), RoleState.starting(reason), Optional.empty());
    }

    static ProcessStatus running(ProcessSpec spec, Optional<Reason> complaint) {
        return new ProcessStatus(Optional.of(spec), RoleState.running(spec.facts()), complaint);
    }

    /** Whether this status refers to the given spec, or to another spec that runs an identical process. */
    boolean isOf(ProcessSpec desired) {
        return spec.filter(seen -> seen.mark().equals(desired.mark())).isPresent();
    }
}
