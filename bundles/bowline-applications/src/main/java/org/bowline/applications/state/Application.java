package org.bowline.applications.state;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.content.Digest;
import org.bowline.api.identity.HostId;
import org.bowline.applications.helm.Rendered;
import org.bowline.applications.model.Action;
import org.bowline.applications.model.ReleaseName;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Volume;
import org.jspecify.annotations.Nullable;

/**
 * What Bowline has done to a Helm release. Helm's own storage remains the authority on what is installed.
 *
 * @param cluster the id of the cluster that contains the release
 * @param running the operation in progress, or null
 * @param history the finished operations, newest first
 * @param packages the packages that were installed successfully and have not been cleaned up, most recent first
 * @param claims the claims of all versions, as in {@link Rendered.Resource#claims}, so that their volumes can still be
 *     found after uninstalling
 */
public record Application(
        String cluster,
        ReleaseName release,
        @Nullable Running running,
        List<Finished> history,
        List<Digest> packages,
        Set<String> claims) {

    private static final int MAX_HISTORY = 40;

    public Application {
        history = List.copyOf(history);
        packages = List.copyOf(packages);
        claims = Set.copyOf(claims);
    }

    /**
     * An operation in progress.
     *
     * @param runner the node that runs Helm
     * @param attempts how often Helm has been started in this phase
     * @param failure why the operation is being rolled back; empty while it is being applied
     */
    public record Running(Request request, HostId runner, int attempts, String failure) {
        /** Returns a description such as "Upgrading to 1.2.0". */
        public String activity() {
            if (!failure.isEmpty()) {
                return "Rolling back after a failure";
            }
            return switch (request.action()) {
                case INSTALL -> "Installing " + request.version();
                case UPGRADE -> "Upgrading to " + request.version();
                case ROLLBACK -> "Rolling back to " + request.version();
                case UNINSTALL -> "Uninstalling";
            };
        }
    }

    /**
     * A finished operation.
     *
     * @param revisions the Helm revisions that it created, newest first. Emptied when the release is deleted, because
     *     Helm then reuses the numbers
     * @param failure empty if the operation succeeded
     */
    public record Finished(Request request, List<Integer> revisions, Instant endedAt, String failure) {}

    public static Application of(String cluster, ReleaseName release) {
        return new Application(cluster, release, null, List.of(), List.of(), Set.of());
    }

    /** Returns the most recently finished operation. */
    public Optional<Finished> last() {
        return history.stream().findFirst();
    }

    /** Returns the operation that created a Helm revision. */
    public Optional<Finished> creatorOf(int revision) {
        return history.stream()
                .filter(one -> one.revisions().contains(revision))
                .findFirst();
    }

    /** Returns the name of the snapshot that was taken when a successful upgrade replaced a revision. */
    public Optional<String> lastSnapshotOf(int revision) {
        return history.stream()
                .filter(one -> one.failure().isEmpty() && !one.revisions().isEmpty())
                .map(Finished::request)
                .filter(request -> request.base() >= revision)
                .min(Comparator.comparing(Request::base))
                .filter(request -> request.action() == Action.UPGRADE
                        && !request.snapshot().isEmpty())
                .map(Request::snapshot);
    }

    /** Returns the packages of the last successful operation and of the running one. */
    public Stream<Digest> neededPackages() {
        Stream<Request> succeeded =
                history.stream().filter(one -> one.failure().isEmpty()).limit(1).map(Finished::request);
        return Stream.concat(succeeded, Stream.ofNullable(running).map(Running::request))
                .flatMap(request -> Stream.ofNullable(request.source()));
    }

    /** Returns the volumes that were created for the application's claims. */
    public List<Volume> volumes(List<Volume> all) {
        return all.stream()
                .filter(volume -> Rendered.match(claims, volume.claim()).isPresent())
                .toList();
    }

    /** Returns whether nothing is left of an application that has no Helm release: no data and no failure to report. */
    public boolean isGone(List<Volume> all) {
        return running == null
                && volumes(all).isEmpty()
                && last().map(Finished::failure).orElse("").isEmpty();
    }

    public Application with(Running next) {
        return new Application(cluster, release, next, history, packages, claims);
    }

    public Application withClaims(Set<String> more) {
        Set<String> all = Stream.concat(claims.stream(), more.stream()).collect(Collectors.toSet());
        return new Application(cluster, release, running, history, packages, all);
    }

    public Application withPackages(List<Digest> next) {
        return new Application(cluster, release, running, history, next, claims);
    }

    /** Returns a copy without the running operation, which is added to the history. */
    public Application finish(Finished finished) {
        Request request = finished.request();
        boolean renumbered = request.base() == 0
                || request.action() == Action.UNINSTALL && finished.failure().isEmpty();
        Stream<Finished> earlier = history.stream()
                .map(one -> renumbered ? new Finished(one.request(), List.of(), one.endedAt(), one.failure()) : one);
        Stream<Digest> installed = Stream.ofNullable(finished.failure().isEmpty() ? request.source() : null);
        return new Application(
                cluster,
                release,
                null,
                Stream.concat(Stream.of(finished), earlier).limit(MAX_HISTORY).toList(),
                Stream.concat(installed, packages.stream()).distinct().toList(),
                claims);
    }
}
