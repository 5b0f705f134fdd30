package org.bowline.applications.status;

import org.bowline.api.Reason;
import org.bowline.applications.values.Redactor;
import org.bowline.spi.monitoring.SharedCause;
import org.jspecify.annotations.Nullable;

/**
 * A reason why an application is not healthy. The text may still contain secrets.
 *
 * @param shared null if the cause affects only this application
 */
record Cause(Rank rank, String reason, String fix, @Nullable SharedCause shared) {
    Cause(Rank rank, String reason, String fix) {
        this(rank, reason, fix, null);
    }

    /** The kinds of causes, with those that most often cause the others first. */
    enum Rank {
        HOST,
        CANNOT_START,
        NETWORK,
        CRASH,
        STARTING
    }

    static Cause hostLost(String host, String consequence) {
        return new Cause(
                Rank.HOST,
                host + " is unreachable" + consequence,
                "Check the power and the network of " + host
                        + ". If it is lost for good, replace the node, or restore its volumes and remove it.",
                SharedCause.LOST_HOST);
    }

    Reason redacted(Redactor redactor) {
        String detail = redactor.apply(reason);
        return shared == null ? new Reason(detail, fix) : shared.reason(detail, fix);
    }

    /** Returns whether the pod itself is broken, as opposed to slow or on a lost host. */
    boolean isDefect() {
        return rank == Rank.CANNOT_START || rank == Rank.CRASH;
    }
}
