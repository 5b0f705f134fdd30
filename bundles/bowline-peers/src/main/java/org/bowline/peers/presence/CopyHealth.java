package org.bowline.peers.presence;

import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.peers.HealthCheck;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Reports a problem if two machines share a key, for example after a disk was cloned. */
@Component
public final class CopyHealth implements HealthCheck {
    /** The number of copies that fit in one presence value. */
    static final int MAX_COPIES = 12;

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
    public Optional<Reason> problem() {
        return presence.copy().map(CopyHealth::complaint);
    }

    private static Reason complaint(String at) {
        String reason = at.isEmpty()
                ? "Another machine is using this host's key in the group, because a disk was copied"
                : "A copy of this host with the same key is running at " + at;
        return new Reason(reason, "Run bowline link:new-identity on the cloned machine");
    }
}
