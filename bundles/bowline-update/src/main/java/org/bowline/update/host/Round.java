package org.bowline.update.host;

import java.util.List;
import java.util.Map;
import org.bowline.api.identity.HostId;
import org.bowline.base.installer.InstallerState;
import org.bowline.base.trust.Publishers;
import org.bowline.update.state.ReleaseSlice;

/** The inputs of one {@link ReleaseReconciler} round. */
record Round(ReleaseSlice.Snapshot group, HostTarget target, Publishers publishers, InstallerState installer) {
    /** Returns the versions of the installed features, by name. */
    Map<String, String> features() {
        return installer.features().versions();
    }

    UpdateAttempt attempt(
            String requestId,
            UpdateAttempt.Outcome outcome,
            String reason,
            String home,
            List<HostId> peers,
            boolean ui) {
        return new UpdateAttempt(
                requestId,
                target.set(),
                target.desired(),
                target.rollout(),
                target.attempt(),
                outcome,
                reason,
                publishers.fingerprint(),
                home,
                peers,
                ui);
    }
}
