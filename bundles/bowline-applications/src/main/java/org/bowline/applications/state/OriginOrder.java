package org.bowline.applications.state;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bowline.applications.helm.Releases.Stored;
import org.bowline.applications.model.ReleaseName;
import org.bowline.applications.state.Application.Finished;
import org.bowline.volumes.api.Origin;
import org.bowline.volumes.api.Volumes.Volume;

/** Places the revision that wrote a volume's data in the history of a release. Pure functions. */
public final class OriginOrder {
    private OriginOrder() {}

    public static boolean isOf(Origin origin, ReleaseName release) {
        return origin.namespace().equals(release.namespace())
                && origin.application().equals(release.name());
    }

    /**
     * Returns whether data belongs to a later revision than any that Helm knows, as after a restore of etcd. The
     * revisions of a failed operation do not count, because it has returned to the version before it.
     */
    public static boolean isAhead(Origin origin, ReleaseState state) {
        for (Stored revision : state.revisions()) {
            // An etcd backup from the middle of an upgrade has the revision, but its predecessor is still deployed.
            boolean applied = revision.wasDeployed() || state.deployed() == 0;
            boolean later = succeeded(revision, state)
                    && revision.createdAt().isAfter(origin.created())
                    && !isRecordedBefore(revision, origin, state.application());
            if (applied && (later || revision.uid().equals(origin.id()))) {
                return false;
            }
        }
        return !state.revisions().isEmpty() && isOf(origin, state.application().release());
    }

    /**
     * Returns whether a volume got the data of another revision after the release's last successful deployment.
     *
     * @param originsInUse includes the current revision if the replaced volume or a snapshot has its data. That proves
     *     the order, so the clocks of two hosts decide only without it
     */
    public static boolean isRestored(Volume volume, ReleaseState state, Set<String> originsInUse) {
        Optional<String> current = state.current().map(Stored::uid);
        boolean recorded = current.filter(originsInUse::contains).isPresent();
        boolean deployedSince = state.revisions().stream()
                .filter(revision -> revision.wasDeployed() && succeeded(revision, state))
                .anyMatch(revision -> revision.createdAt().isAfter(volume.created()));
        Optional<String> origin = volume.origin()
                .filter(one -> isOf(one, state.application().release()))
                .map(Origin::id);
        return (recorded || !deployedSince) && origin.isPresent() && !origin.equals(current);
    }

    /** The history survives a restore of etcd, and keeps its order if a clock is set back between two operations. */
    private static boolean isRecordedBefore(Stored revision, Origin origin, Application application) {
        // Helm reuses numbers, so the operation with a revision's number may have created another revision.
        Optional<Finished> ofRevision = application
                .creatorOf(revision.number())
                .filter(one -> !revision.createdAt().isAfter(one.endedAt()));
        Optional<Finished> ofOrigin = application
                .creatorOf(origin.revision())
                .filter(one -> one.succeeded() && one.request().version().equals(origin.version()));
        List<Finished> newestFirst = application.history();
        return ofRevision.isPresent()
                && ofOrigin.isPresent()
                && newestFirst.indexOf(ofOrigin.get()) < newestFirst.indexOf(ofRevision.get());
    }

    private static boolean succeeded(Stored revision, ReleaseState state) {
        return state.application()
                .creatorOf(revision.number())
                .map(Finished::succeeded)
                .orElseGet(revision::wasDeployed);
    }
}
