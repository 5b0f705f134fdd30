package org.bowline.driver.process.run;

import java.nio.file.Path;
import java.util.Optional;
import org.bowline.api.cluster.RoleState;
import org.bowline.api.peers.HealthCheck.Complaint;

/**
 * How the process was at the last look.
 *
 * @param spec that it is to fulfil
 */
record ProcessStatus(Optional<ProcessSpec> spec, RoleState state, Optional<Complaint> complaint) {
    static final ProcessStatus NOTHING = new ProcessStatus(Optional.empty(), RoleState.starting(""), Optional.empty());

    /**
     * Something that went wrong.
     *
     * @param reason a sentence for people
     * @param where more of it can be read
     */
    record Failure(String reason, Path where) {}

    static ProcessStatus failed(ProcessSpec spec, Failure failure) {
        String fix = "Read " + failure.where() + " on this host, and mend what it names.";
        return new ProcessStatus(
                Optional.of(spec),
                RoleState.failed(failure.reason(), fix),
                Optional.of(new Complaint(failure.reason(), fix)));
    }

    static ProcessStatus starting(ProcessSpec spec, String reason) {
        return new ProcessStatus(Optional.of(spec), RoleState.starting(reason), Optional.empty());
    }

    static ProcessStatus running(ProcessSpec spec, Optional<Complaint> complaint) {
        return new ProcessStatus(Optional.of(spec), RoleState.running(spec.facts()), complaint);
    }

    /** Whether it is about that spec, or one that the same process fulfils. */
    boolean isOf(ProcessSpec wanted) {
        return spec.filter(seen -> seen.mark().equals(wanted.mark())).isPresent();
    }
}
