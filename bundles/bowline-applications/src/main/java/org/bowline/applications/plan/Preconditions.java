package org.bowline.applications.plan;

import java.util.List;
import java.util.Optional;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.applications.helm.Releases.Stored;
import org.bowline.applications.model.Action;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.applications.model.ReleaseName;
import org.bowline.applications.state.ReleaseState;

/** The rules that refuse an operation before a chart is rendered. Pure functions. */
final class Preconditions {
    private static final int DEFAULT_TIMEOUT = 300; // seconds; Helm's default
    private static final int MIN_TIMEOUT = 10;
    private static final int MAX_TIMEOUT = 7200;

    private Preconditions() {}

    /** Uninstalling is always possible, because it also erases the volumes that were kept. */
    static void checkInstalled(Action action, ReleaseState state) throws RefusedException {
        ReleaseName release = state.application().release();
        boolean installed = state.current().isPresent();
        if (action == Action.INSTALL && installed) {
            throw new RefusedException(
                    ApplicationRefusals.EXISTS,
                    "The namespace " + release.namespace() + " already has a release named " + release.name());
        }
        if (action != Action.INSTALL && action != Action.UNINSTALL && !installed) {
            throw new RefusedException(ApplicationRefusals.NOT_INSTALLED, release.name() + " is not installed");
        }
    }

    /**
     * Returns the revision that a rollback restores: the requested one, or else the previous successful one. After a
     * failure that was not rolled back, that may be the very revision that the user had tried to leave.
     */
    static Stored rollbackTarget(ReleaseState state, Optional<Integer> requested) throws RefusedException {
        List<Stored> restorable = state.restorable();
        if (requested.isEmpty() && state.isUnreverted() && restorable.size() > 1) {
            throw new RefusedException(
                    ApplicationRefusals.REVISION_REQUIRED,
                    "The last change of %s failed, and its data may not suit the last successful revision, %d"
                            .formatted(
                                    state.application().release().name(),
                                    restorable.get(0).number()));
        }
        for (Stored revision : restorable) {
            if (requested.isEmpty() || requested.get() == revision.number()) {
                return revision;
            }
        }
        String number = requested.map(one -> " " + one).orElse("");
        throw new RefusedException(
                ApplicationRefusals.NO_REVISION,
                state.application().release().name() + " has no earlier successful revision" + number);
    }

    static int timeoutSeconds(Optional<Integer> requested) throws RefusedException {
        int seconds = requested.orElse(DEFAULT_TIMEOUT);
        if (seconds < MIN_TIMEOUT || seconds > MAX_TIMEOUT) {
            throw new RefusedException(
                    Refusal.REQUEST_INVALID,
                    "The timeout must be from %d to %d seconds".formatted(MIN_TIMEOUT, MAX_TIMEOUT));
        }
        return seconds;
    }
}
