package org.bowline.peers.presence;

import java.util.List;
import java.util.Optional;
import org.bowline.api.identity.Identity;
import org.bowline.api.peers.ClockDifference;
import org.bowline.api.peers.HealthCheck;
import org.bowline.api.peers.HealthCheck.Complaint;
import org.bowline.api.peers.Presence;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Complains where this host's clock is so far from the leader's that programs mind. Nothing that Bowline decides
 * depends on it.
 */
@Component
public final class ClockHealth implements HealthCheck {
    /** Many programs tolerate a minute where they check a certificate or a sign-in. */
    private static final long MINDED = 60; // seconds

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
    public Optional<Complaint> complaint() {
        return Optional.ofNullable(presence.heard().get(identity.id()))
                .flatMap(ClockDifference::of)
                .filter(difference -> Math.abs(difference.seconds()) >= MINDED)
                .map(difference -> new Complaint(
                        "Its clock is "
                                + difference.text()
                                + " of the leader's; programs may refuse"
                                + " certificates and sign-ins",
                        "Set the group's time servers on the Configuration page," + " or the clock that is wrong"));
    }
}
