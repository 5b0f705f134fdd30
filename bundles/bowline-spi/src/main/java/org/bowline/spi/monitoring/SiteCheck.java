package org.bowline.spi.monitoring;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.Reason;
import org.bowline.api.UntrustedText;
import org.bowline.api.identity.HostId;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Reports problems of the site that no single host is responsible for, such as an application that is down. A module
 * registers this as a service. All problems appear on the Overview, where those with a {@link SharedCause} form one
 * incident, and outages also appear in {@code /health} and in alerts. They never make a host unhealthy.
 *
 * <p>Checks run every two seconds on each voter (control-plane node), and all voters should report the same problems. A
 * check that throws counts as an outage. An alert is resolved when its outage is no longer reported, so report an
 * outage while the state is unknown, including during startup. While no check is registered, alerts are not resolved. A
 * host that reaches no voter also runs its checks for the site's status, and uses only
 * {@link SharedCause#SITE_RESTORE}.
 */
@ConsumerType
public interface SiteCheck {
    /** The service property of the check that returns the latest results of all other checks. Do not set it. */
    String COMBINED = "bowline.combined";

    /** Returns the current problems, most important first. Called from any thread, and must not block. */
    List<Finding> problems();

    /**
     * Summarises an area of the site, if this check is responsible for one. Called on a voter whenever someone views
     * the site's status, from any thread. It must not block.
     *
     * @since 2.1
     */
    default Optional<AreaSummary> summary() {
        return Optional.empty();
    }

    /**
     * Returns the hosts that this module has found to be down, for example with a probe. The site's status counts them
     * as unreachable without waiting for presence to time out. Called like {@link #summary}.
     *
     * @since 2.3
     */
    default Set<HostId> lostHosts() {
        return Set.of();
    }

    /**
     * A problem, with the part of the site that it affects and its severity.
     *
     * @param subject identifies what is affected for as long as the problem lasts, such as {@code application/shop}
     * @param reason what is wrong, and how to fix it
     * @param page the path in the Local UI that shows the details
     * @param outage whether the subject is down or in an unknown state, rather than degraded
     * @param alert whether to send an alert even if this is not an outage, for example because data is at risk
     * @param action the label of the button that opens the page, such as {@code Restore the volume}, if the page starts
     *     a repair; otherwise empty
     */
    record Finding(String subject, Reason reason, String page, boolean outage, boolean alert, String action) {
        /** Rejects missing values, because a finding can come from another host. */
        public Finding {
            subject = UntrustedText.wellFormed(Objects.requireNonNull(subject, "subject"));
            Objects.requireNonNull(reason, "reason");
            action = UntrustedText.wellFormed(Objects.requireNonNull(action, "action"));
            if (!UntrustedText.isWellFormed(page) || !page.matches("/(?![/\\\\])\\S*+")) {
                throw new IllegalArgumentException("not a path in the Local UI: " + page);
            }
        }

        /** Creates a finding whose page shows only details. */
        public Finding(String subject, Reason reason, String page, boolean outage, boolean alert) {
            this(subject, reason, page, outage, alert, "");
        }

        /** Creates a finding that causes an alert only if it is an outage. */
        public Finding(String subject, Reason reason, String page, boolean outage) {
            this(subject, reason, page, outage, outage);
        }
    }
}
