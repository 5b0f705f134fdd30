package org.bowline.peers.presence;

import java.util.List;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.identity.Identity;
import org.bowline.api.peers.ClockDifference;
import org.bowline.api.peers.HealthCheck;
import org.bowline.api.peers.Presence;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Reports a problem if this host's clock differs from the leader's by enough to affect other programs. Bowline itself
 * does not depend on synchronised clocks.
 */
@Component
public final class ClockHealth implements HealthCheck {
    /** Many programs tolerate up to one minute of clock skew when they validate a certificate or a sign-in. */
    private static final long MAX_SKEW = 60; // seconds

    private final Presence presence;
    private final Identity identity;

    @Activate
    public ClockHealth(@Reference Presence presence, @Reference Identity identity) {
        this.presence = presence;
        this.identity = identity;
    }

    @Override
    public String name() {
        return "clock";
    }

    @Override
    public List<String> tags() {
        return List.of("system");
    }

    @Override
    public Optional<Reason> problem() {
        return Optional.ofNullable(presence.reports().get(identity.id()))
                .flatMap(ClockDifference::of)
                .filter(difference -> Math.abs(difference.seconds()) >= MAX_SKEW)
                .map(difference -> new Reason(
                        "This host's clock is "
                                + difference.text()
                                + " of the leader's; programs may reject"
                                + " certificates and sign-ins",
                        "Set the site's time servers on the Configuration page, let Bowline manage the host so that"
                                + " it follows the leaders' time, or correct whichever clock is wrong"));
    }
}
