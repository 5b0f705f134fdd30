package org.bowline.applications.state;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.bowline.applications.helm.Releases;
import org.bowline.applications.helm.Revision;
import org.bowline.applications.model.Action;
import org.bowline.applications.model.HistoryEntry;
import org.bowline.applications.model.ReleaseName;
import org.bowline.applications.values.Values;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.volumes.api.Volumes.Volume;
import org.jspecify.annotations.Nullable;

/**
 * Helm's and Bowline's records of one release, read at the same time.
 *
 * @param revisions Helm's revisions, newest first; empty if the application is not installed
 */
public record ReleaseState(Application application, List<Releases.Stored> revisions) {
    /** Blocks on the API server. */
    public static ReleaseState read(ReleaseName release, ApplicationSlice slice, Releases releases) throws IOException {
        Application application = slice.get(release); // first, so that a change in between fails the commit
        return new ReleaseState(application, releases.of(release));
    }

    public Optional<Releases.Stored> current() {
        return Releases.current(revisions);
    }

    /** Returns the number of the newest revision, or 0. */
    public int newest() {
        return revisions.isEmpty() ? 0 : revisions.get(0).number();
    }

    /** Returns the number of the deployed revision, or 0. */
    public int deployed() {
        return current()
                .filter(Releases.Stored::isDeployed)
                .map(Releases.Stored::number)
                .orElse(0);
    }

    /** Returns whether a failed change may have left objects or data that belong to different revisions. */
    public boolean isUnreverted() {
        return application.isUnreverted(newest());
    }

    /**
     * Returns the revisions that a rollback can restore, newest first. Helm's status is not sufficient, because a
     * rollback marks the failed revision as superseded.
     */
    public List<Releases.Stored> restorable() {
        // The newest successful revision, or an automatic rollback to it.
        int installed = deployed() == 0 || isUnreverted() ? 0 : 1;
        return revisions.stream().filter(this::wasSuccessful).skip(installed).toList();
    }

    private boolean wasSuccessful(Releases.Stored revision) {
        return application
                .creatorOf(revision.number())
                .map(creator -> creator.succeeded() && creator.requestedRevision() == revision.number())
                .orElseGet(revision::wasDeployed);
    }

    /** Returns false if the current revision, or the newest one, which Helm uninstalls, is corrupt or too large. */
    public boolean isReadable(Releases releases) throws IOException {
        Optional<Releases.Stored> current = current();
        return current.isEmpty() || (releases.isReadable(current.get()) && releases.isReadable(revisions.get(0)));
    }

    /** Reads the {@link #current} revision, or returns {@link Revision#NONE}. */
    public Revision currentRevision(Releases releases) throws IOException {
        Optional<Releases.Stored> current = current();
        return current.isPresent() ? releases.read(current.get()) : Revision.NONE;
    }

    /** Reads the newest revision that is neither corrupt nor too large, or returns {@link Revision#NONE}. */
    public Revision newestReadable(Releases releases) throws IOException {
        for (Releases.Stored revision : revisions) {
            if (releases.isReadable(revision)) {
                return releases.read(revision);
            }
        }
        return Revision.NONE;
    }

    /**
     * Returns the values of the current revision or, if there is none, those that were kept for the next installation.
     */
    public Values values(Releases releases, KubernetesAccess kubernetes, List<Volume> volumes) throws IOException {
        if (current().isPresent()) {
            return releases.read(current().get()).values();
        }
        return application.isGone(volumes) ? Values.NONE : lastOperationValues(kubernetes);
    }

    /** Returns the values of Bowline's last operation, without reading a revision. */
    public Values lastOperationValues(KubernetesAccess kubernetes) throws IOException {
        Optional<Application.Finished> last = application.last();
        return last.isEmpty()
                ? Values.NONE
                : OperationData.read(kubernetes.api(), last.get().request().id())
                        .map(OperationData::toValues)
                        .orElse(Values.NONE);
    }

    /** Returns Bowline's operations and the revisions that other Helm clients created, newest first. */
    public List<HistoryEntry> history(Releases releases, @Nullable Task running) throws IOException {
        List<Integer> restorable =
                restorable().stream().map(Releases.Stored::number).toList();
        List<HistoryEntry> entries = new ArrayList<>();
        for (Application.Finished one : application.operations()) {
            Request request = one.request();
            int revision = one.requestedRevision();
            entries.add(new HistoryEntry(
                    request.id(),
                    request.action(),
                    revision,
                    request.version(),
                    request.actor().name(),
                    request.startedAt(),
                    one.endedAt(),
                    one.failure(),
                    restorable.contains(revision),
                    application.failuresWithLog().contains(request.id())));
        }
        for (Releases.Stored stored : revisions) {
            if (application.creatorOf(stored.number()).isEmpty()
                    && (running == null || stored.number() <= running.request().base())) {
                entries.add(external(stored, releases.read(stored), restorable.contains(stored.number())));
            }
        }
        entries.sort(Comparator.comparing(HistoryEntry::startedAt).reversed());
        return entries;
    }

    private static HistoryEntry external(Releases.Stored stored, Revision revision, boolean restorable) {
        Action action = revision.description().startsWith("Rollback") ? Action.ROLLBACK : Action.UPGRADE;
        return new HistoryEntry(
                "",
                stored.number() == 1 ? Action.INSTALL : action,
                stored.number(),
                revision.version(),
                "helm",
                stored.createdAt(),
                stored.createdAt(),
                stored.wasDeployed() ? "" : "Helm reports the status " + stored.status(),
                restorable,
                false);
    }
}
