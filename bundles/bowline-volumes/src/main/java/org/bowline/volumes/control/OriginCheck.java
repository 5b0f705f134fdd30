package org.bowline.volumes.control;

import java.io.IOException;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.bowline.api.RefusedException;
import org.bowline.api.plan.Plan;
import org.bowline.volumes.api.Origin;
import org.bowline.volumes.api.VolumeUser;
import org.bowline.volumes.state.Job;
import org.bowline.volumes.state.Jobs;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.SnapshotIndex;
import org.bowline.volumes.state.SnapshotRefusals;
import org.jspecify.annotations.Nullable;

/** Compares the snapshots of a restore with the applications that would run on them. Calls block on the API server. */
record OriginCheck(Jobs jobs, SnapshotIndex snapshots) {
    private static final String OTHER_VERSIONS = "with-other-versions";

    /**
     * Names the applications whose current data belongs to a revision that an etcd backup lacks. The plan has a phrase
     * if one of them returns to another version, or if a stopped module or a running operation leaves that unknown.
     *
     * @param user null while the applications module is stopped
     */
    static Plan newerThan(
            Instant takenAt,
            VolumeIndex volumes,
            Function<String, Optional<Origin>> origins,
            @Nullable VolumeUser user) {
        Plan.Builder plan = Plan.titled("Applications");
        Set<String> warnings = new LinkedHashSet<>();
        for (VolumeIndex.Volume volume : volumes.all()) {
            Origin origin = origins.apply(volume.source().volume()).orElse(null);
            if (origin == null || !volume.isCurrent()) {
                continue;
            }
            String claim = volume.source().claim();
            boolean newer = !origin.created().isBefore(takenAt);
            if (user == null) {
                warnings.add("The applications module is not running, so the versions were not compared with the data");
                if (newer) {
                    plan.phrase(OTHER_VERSIONS);
                }
            } else {
                for (String title : user.runningOperations(volume.source().namespace())) {
                    plan.phrase(OTHER_VERSIONS);
                    warnings.add(
                            "\"%s\" has not finished, so the version of its data is unknown. If you can, wait for it"
                                    .formatted(title));
                }
            }
            Optional<String> other = user == null ? Optional.empty() : user.otherVersionAt(takenAt, claim, origin);
            if (other.isPresent()) {
                plan.phrase(OTHER_VERSIONS);
                plan.change(
                        claim,
                        "keeps the data of %s, but version %s starts on it".formatted(origin.describe(), other.get()));
                warnings.add("Version %s of %s/%s may damage the data. Prefer a newer etcd backup. %s"
                        .formatted(other.get(), origin.namespace(), origin.application(), precautions(origin)));
            } else if (newer) {
                plan.basedOn(origin.id());
                warnings.add(
                        "%s/%s was deployed after the etcd backup. If the backup has an earlier revision, that starts on the newer data and may damage it or have other passwords. %s"
                                .formatted(origin.namespace(), origin.describe(), precautions(origin)));
            }
        }
        warnings.forEach(plan::warning);
        return plan.build();
    }

    private static String precautions(Origin origin) {
        return "If you can, run snapshot:create %s first. Afterwards, deploy %s again"
                .formatted(origin.namespace(), origin.version());
    }

    /** Adds the origins and their differences to a job's plan. */
    Plan describe(Job job, Plan base) throws IOException {
        Plan.Builder plan = Plan.titled(base.title()).phrase(base.phrase()).include(base);
        ClaimWarnings warnings = new ClaimWarnings();
        for (Job.Item item : job.items()) {
            String claim = item.to().claim();
            Optional<Origin> origin = restored(item).flatMap(Snapshot::origin);
            if (origin.isPresent()) {
                describe(claim, origin.get(), plan, warnings);
            } else if (restored(item).isPresent() && hasApplication(claim)) {
                warnings.add(
                        "", claim, ": The version and the passwords that the snapshot was written with are unknown");
            }
        }
        warnings.addTo(plan);
        return plan.build();
    }

    private void describe(String claim, Origin origin, Plan.Builder plan, ClaimWarnings warnings) throws IOException {
        plan.change(claim, "gets data that was written by " + origin.describe());
        List<String> mismatches = mismatches(claim, origin);
        for (String text : mismatches) {
            warnings.add("", claim, ": " + text);
            plan.basedOn(text);
        }
        if (!mismatches.isEmpty()) {
            warnings.add(
                    "To run the data of ",
                    claim,
                    " with its own version and values, uninstall %s, restore the snapshot, and install %s. While the passwords differ, that data is not restored automatically"
                            .formatted(origin.application(), origin.version()));
        }
    }

    /** Refuses a restore whose plan nobody reads. */
    void requireMatch(Job job) throws IOException {
        for (Job.Item item : job.items()) {
            Optional<Origin> origin = restored(item).flatMap(OriginCheck::originToMatch);
            List<String> mismatches = origin.isPresent() ? mismatches(item.to().claim(), origin.get()) : List.of();
            if (!mismatches.isEmpty()) {
                throw new RefusedException(
                        SnapshotRefusals.FAILED,
                        "The restore of %s needs your confirmation with volume:restore. %s"
                                .formatted(item.to().claim(), String.join(". ", mismatches)));
            }
        }
    }

    /** A site backup is exempt, because it includes the applications. */
    static Optional<Origin> originToMatch(Snapshot snapshot) {
        return snapshot.trigger() == Snapshot.Trigger.BACKUP ? Optional.empty() : snapshot.origin();
    }

    List<String> mismatches(String claim, Origin origin) throws IOException {
        Optional<VolumeUser> user = jobs.user();
        return user.isPresent()
                ? user.get().mismatches(claim, origin)
                : List.of("The applications module is not running, so the version and the passwords were not compared");
    }

    private boolean hasApplication(String claim) {
        return snapshots.ofClaim(claim).stream()
                .anyMatch(snapshot -> snapshot.origin().isPresent());
    }

    private Optional<Snapshot> restored(Job.Item item) {
        return snapshots.find(snapshot -> snapshot.number() == item.snapshot()).stream()
                .findFirst();
    }
}
