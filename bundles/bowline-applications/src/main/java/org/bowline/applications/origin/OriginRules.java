package org.bowline.applications.origin;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.DisplayName;
import org.bowline.applications.helm.Releases.Stored;
import org.bowline.applications.helm.Rendered;
import org.bowline.applications.helm.Revision;
import org.bowline.applications.model.Action;
import org.bowline.applications.model.ReleaseName;
import org.bowline.applications.state.Application;
import org.bowline.applications.state.Application.Finished;
import org.bowline.applications.state.Request;
import org.bowline.applications.values.Values;
import org.bowline.volumes.api.Origin;
import org.jspecify.annotations.Nullable;

/** Describes the revision that wrote some data, and whether another one suits it. Pure functions. */
final class OriginRules {
    private static final int MAX_VERSION = 100; // characters

    private OriginRules() {}

    static Origin originOf(Stored stored, Revision revision) {
        ReleaseName release = stored.release();
        String version = DisplayName.sanitise(revision.version(), MAX_VERSION);
        return new Origin(
                stored.uid(), release.namespace(), release.name(), version, stored.number(), stored.createdAt());
    }

    /** Returns the version that Bowline had installed at a time, if a claim's data has since passed to another one. */
    static Optional<String> otherVersionAt(Instant time, String claim, Origin origin, Application application) {
        boolean changedSince = !origin.created().isBefore(time)
                || application.history().stream().anyMatch(one -> one.endedAt().isAfter(time));
        if (!changedSince || Rendered.match(application.claims(), claim).isEmpty()) {
            return Optional.empty();
        }
        return application.history().stream()
                .filter(one -> one.succeeded() && !one.endedAt().isAfter(time))
                .findFirst()
                .map(Finished::request)
                .filter(request -> request.action() != Action.UNINSTALL)
                .map(Request::version)
                .filter(version -> !version.equals(origin.version()));
    }

    /**
     * Describes how a revision differs from the one that wrote the data, without quoting a secret.
     *
     * @param kept the origin's values, or null if they are lost
     */
    static List<String> mismatches(Origin origin, @Nullable KeptValues kept, Revision revision) {
        List<String> found = new ArrayList<>();
        if (!origin.version().equals(revision.version())) {
            found.add("Version %s will run on the data of version %s".formatted(revision.version(), origin.version()));
        }
        if (kept == null) {
            found.add("The values of " + origin.describe() + " are lost, so the passwords may not match the data");
            return found;
        }
        found.addAll(otherPasswords(kept, revision));
        return found;
    }

    /** Returns the {@link #mismatches} that concern passwords. */
    static List<String> otherPasswords(KeptValues kept, Revision revision) {
        List<String> found = new ArrayList<>();
        Map<String, String> next = revision.values().declaring(kept.secrets()).secrets();
        List<String> changed = kept.toValues().secrets().entrySet().stream()
                .filter(secret -> !secret.getValue().equals(next.get(secret.getKey())))
                .map(secret -> Values.path(secret.getKey()))
                .toList();
        if (!changed.isEmpty()) {
            found.add("The data was written with another value of " + String.join(", ", changed));
        } else if (!revision.rendered().secrets().containsAll(kept.credentials())) {
            found.add(
                    "The data was written with other passwords in the chart's Secrets. They are not values, so Bowline cannot set them");
        }
        return found;
    }
}
