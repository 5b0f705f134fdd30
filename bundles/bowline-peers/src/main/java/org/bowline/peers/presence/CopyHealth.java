package org.bowline.peers.presence;

import java.util.Optional;
import org.bowline.api.peers.HealthCheck;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Complains where two machines have one key, as after a disk was copied. */
@Component
public final class CopyHealth implements HealthCheck {
    /** So many fit in one value. */
    static final int MOST = 12;

    private final HeartbeatPresence presence;

    @Activate
    public CopyHealth(@Reference HeartbeatPresence presence) {
        this.presence = presence;
    }

    @Override
    public String name() {
        return "identity";
    }

    @Override
    public Optional<Complaint> complaint() {
        return presence.copy().map(CopyHealth::complaint);
    }

    private static Complaint complaint(String at) {
        String reason = at.isEmpty()
                ? "Another machine with the same key has this host's place in the group: the disk of one was copied to the other"
                : "A copy of this host, with the same key, runs at " + at;
        return new Complaint(reason, "On the copy run bin/bowline link:new-identity");
    }
}
