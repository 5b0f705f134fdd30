package org.bowline.volumes;

import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.spi.monitoring.SharedCause;
import org.bowline.volumes.VolumeStatus.State;

/** The state of a volume, with a note if that state is expected, and otherwise with a problem. */
record Verdict(State state, String note, Optional<Reason> problem) {
    static Verdict expected(State state, String note) {
        return new Verdict(state, note, Optional.empty());
    }

    static Verdict problem(State state, String detail, String fix) {
        return new Verdict(state, "", Optional.of(new Reason(detail, fix)));
    }

    Verdict causedBy(SharedCause cause) {
        return new Verdict(state, note, problem.map(reason -> cause.reason(reason.detail(), reason.fix())));
    }

    /** Replaces the advice, and keeps the problem's code, by which the site's status groups it. */
    Verdict withFix(String fix) {
        return new Verdict(state, note, problem.map(reason -> withFix(reason, fix)));
    }

    private static Reason withFix(Reason reason, String fix) {
        return SharedCause.LOST_HOST.explains(reason)
                ? SharedCause.LOST_HOST.reason(reason.detail(), fix)
                : new Reason(reason.detail(), fix);
    }
}
