package org.bowline.applications.state;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.bowline.api.Actor;
import org.bowline.api.content.Digest;
import org.bowline.api.identity.HostId;
import org.bowline.applications.model.Action;
import org.jspecify.annotations.Nullable;

/**
 * An operation that a user has requested. Every host can read it, so its values are stored in an {@link OperationData}.
 *
 * @param version the chart version that the operation installs or uninstalls
 * @param source the id of the package, or null when uninstalling or for a revision that Bowline did not install
 * @param chart the digest of the chart archive that an installation or upgrade applies; otherwise null
 * @param signers the ids of the keys that signed the package
 * @param base the release's newest Helm revision before the operation, or 0
 * @param fallback the revision to roll back to if the operation fails, or 0 if no revision was deployed
 * @param target the revision that a rollback applies, or 0
 * @param hooks whether an uninstallation runs the chart's hooks
 * @param stopped whether an upgrade or a rollback starts a stopped application. If it fails, the application is stopped
 *     again and not rolled back, which would run the earlier revision
 * @param erase the ids of the volumes to erase after uninstalling
 * @param snapshot the snapshot of the volumes that an upgrade takes or a rollback restores; empty if there is none
 * @param restoreTargets the confirmed host for each volume that a rollback restores, by the volume's id
 */
public record Request(
        String id,
        Action action,
        String version,
        @Nullable Digest source,
        @Nullable Digest chart,
        List<String> signers,
        int base,
        int fallback,
        int target,
        boolean hooks,
        boolean stopped,
        List<String> erase,
        String snapshot,
        Map<String, HostId> restoreTargets,
        int timeoutSeconds,
        Actor actor,
        Instant startedAt) {

    public Request {
        signers = List.copyOf(signers);
        erase = List.copyOf(erase);
        restoreTargets = Map.copyOf(restoreTargets);
    }

    public boolean restoresData() {
        return action == Action.ROLLBACK && !snapshot.isEmpty();
    }

    /** Returns whether a rollback runs the chart's hooks, which may need running pods. */
    public boolean runsRollbackHooks() {
        return !restoresData() && !stopped;
    }

    /**
     * Returns a sentence to append to the report of a failure, or an empty string if the data is not concerned.
     *
     * @param restored whether a rollback had already restored the data
     */
    public String describeDataAfterFailure(boolean restored) {
        if (restoresData()) {
            return restored ? ". The data was restored" : ". The data was not changed";
        }
        return snapshot.isEmpty()
                ? ""
                : ". The data was not reverted; its earlier state is in the snapshot " + snapshot;
    }

    public Duration timeout() {
        return Duration.ofSeconds(timeoutSeconds);
    }
}
