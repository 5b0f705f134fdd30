package org.bowline.spi.monitoring;

import java.util.List;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Reports problems of the site that no single host is responsible for, such as an application that is down. A module
 * registers this as a service. The problems appear on the Overview, in {@code /health} and in alerts, but do not make a
 * host unhealthy.
 */
@ConsumerType
public interface SiteCheck {
    /** Returns the current problems, most important first. Called from any thread, and must not block. */
    List<Problem> problems();

    /**
     * A problem of the site.
     *
     * @param subject identifies what is affected for as long as the problem lasts, such as {@code application/shop}
     * @param reason what is wrong and why
     * @param fix the suggested fix
     * @param page the path in the Local UI that shows the details
     * @param outage whether the subject is down or in an unknown state, rather than degraded
     */
    record Problem(String subject, String reason, String fix, String page, boolean outage) {}
}
