package org.bowline.applications.state;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.content.Digest;
import org.bowline.applications.helm.Rendered;
import org.bowline.applications.model.Action;
import org.bowline.applications.model.ReleaseName;
import org.bowline.volumes.api.Volumes.Volume;

/**
 * What Bowline has done to a Helm release. Helm's own storage remains the authority on what is installed.
 *
 * @param cluster the id of the cluster that contains the release
 * @param operations the finished operations, newest first
 * @param packages the packages that were installed successfully and have not been cleaned up, most recent first
 * @param claims the claims of all versions, as in {@link Rendered.Resource#claims}, so that their volumes can still be
 *     found after uninstalling
 * @param signers the keys that signed the last installed version. They outlast an uninstallation, as the data does
 */
public record Application(
        String cluster,
        ReleaseName release,
        List<Finished> operations,
        List<Digest> packages,
        Set<String> claims,
        List<String> signers) {

    private static final int MAX_HISTORY = 40;
    private static final int MAX_RESTARTS = 10; // including stops and starts
    private static final int MAX_FAILURE_LOGS = 5;

    public Application {
        operations = List.copyOf(operations);
        packages = List.copyOf(packages);
        claims = Set.copyOf(claims);
        signers = List.copyOf(signers);
    }

    /**
     * A finished operation.
     *
     * @param revisions the Helm revisions that it created, newest first. Emptied when the release is deleted, because
     *     Helm then reuses the numbers
     * @param failure empty if the operation succeeded
     */
    public record Finished(Request request, List<Integer> revisions, Instant endedAt, String failure) {
        public boolean succeeded() {
            return failure.isEmpty();
        }

        /**
         * Returns the revision that the user requested, or 0. After a failure, the newest is the automatic rollback.
         */
        int requestedRevision() {
            if (revisions.isEmpty()) {
                return 0;
            }
            return revisions.get(succeeded() ? 0 : revisions.size() - 1);
        }

        private Finished withoutRevisions() {
            return new Finished(request, List.of(), endedAt, failure);
        }
    }

    public static Application of(String cluster, ReleaseName release) {
        return new Application(cluster, release, List.of(), List.of(), Set.of(), List.of());
    }

    /** Returns the operations that have run Helm, newest first. Only they decide what is installed. */
    public List<Finished> history() {
        return operations.stream()
                .filter(one -> one.request().action().changesRelease())
                .toList();
    }

    /** Returns why the most recent operation of any kind failed; empty if it succeeded. */
    public String lastFailure() {
        return operations.isEmpty() ? "" : operations.get(0).failure();
    }

    /** Returns the ids of the failed operations whose saved output is kept, newest first. */
    public List<String> failuresWithLog() {
        return operations.stream()
                .filter(one -> !one.succeeded())
                .limit(MAX_FAILURE_LOGS)
                .map(one -> one.request().id())
                .toList();
    }

    /** Returns the most recent operation of the {@link #history}. */
    public Optional<Finished> last() {
        return history().stream().findFirst();
    }

    /** Returns the operation that created a Helm revision. */
    public Optional<Finished> creatorOf(int revision) {
        return history().stream()
                .filter(one -> one.revisions().contains(revision))
                .findFirst();
    }

    /**
     * Returns whether a revision is left from a failure that was not rolled back; see {@link Request#stopped}. That
     * includes the revision whose data a failed rollback may have replaced before Helm ran.
     */
    public boolean isUnreverted(int revision) {
        boolean mayHaveOtherData = history().stream()
                .takeWhile(one -> !one.succeeded())
                .map(Finished::request)
                .anyMatch(request -> request.stopped() && request.restoresData() && request.base() == revision);
        return mayHaveOtherData
                || creatorOf(revision)
                        .filter(creator ->
                                !creator.succeeded() && creator.request().stopped())
                        .isPresent();
    }

    /** Returns the name of the snapshot that was taken when an upgrade replaced a revision and was not rolled back. */
    public Optional<String> lastSnapshotOf(int revision) {
        return history().stream()
                .filter(one -> one.succeeded() || one.request().stopped())
                .filter(one -> !one.revisions().isEmpty())
                .map(Finished::request)
                .filter(request -> request.base() >= revision)
                .min(Comparator.comparingInt(Request::base))
                .filter(request ->
                        request.action().isHelmUpgrade() && !request.snapshot().isEmpty())
                .map(Request::snapshot);
    }

    /** Returns the package of the last successful operation. */
    public Optional<Digest> installedPackage() {
        return history().stream()
                .filter(Finished::succeeded)
                .findFirst()
                .map(one -> one.request().source());
    }

    /** Returns the operation whose package a successful revision runs, even if an automatic rollback created it. */
    public Optional<Request> installerOf(int revision) {
        Optional<Finished> creator = creatorOf(revision);
        if (creator.isEmpty() || creator.get().requestedRevision() == revision) {
            return creator.map(Finished::request);
        }
        int restored = creator.get().request().fallback();
        return restored < revision ? installerOf(restored) : Optional.empty();
    }

    /** Returns the volumes that were created for the application's claims. */
    public List<Volume> volumes(List<Volume> all) {
        return all.stream()
                .filter(volume -> Rendered.match(claims, volume.claim()).isPresent())
                .toList();
    }

    /** Returns whether nothing is left of an application that has no Helm release: no data and no failure to report. */
    public boolean isGone(List<Volume> all) {
        return volumes(all).isEmpty() && last().map(Finished::succeeded).orElse(true);
    }

    /** Returns the namespaces of the chart's claims, and the release's own, in which an operator may create more. */
    public Set<String> claimNamespaces() {
        Stream<String> ofClaims = claims.stream().map(claim -> claim.substring(0, claim.indexOf('/')));
        return Stream.concat(Stream.of(release.namespace()), ofClaims).collect(Collectors.toSet());
    }

    public Application withClaims(Set<String> more) {
        Set<String> all = Stream.concat(claims.stream(), more.stream()).collect(Collectors.toSet());
        return new Application(cluster, release, operations, packages, all, signers);
    }

    public Application withPackages(List<Digest> next) {
        return new Application(cluster, release, operations, next, claims, signers);
    }

    /** Returns a copy with one more operation in its history. */
    public Application finish(Finished finished) {
        Request request = finished.request();
        if (!request.action().changesRelease()) {
            return new Application(cluster, release, prepend(finished, operations.stream()), packages, claims, signers);
        }
        boolean uninstalled = request.action() == Action.UNINSTALL && finished.succeeded();
        boolean renumbered = uninstalled || request.base() == 0;
        Stream<Finished> earlier = operations.stream().map(one -> renumbered ? one.withoutRevisions() : one);
        Stream<Digest> installed = finished.succeeded() ? Stream.ofNullable(request.source()) : Stream.empty();
        return new Application(
                cluster,
                release,
                prepend(finished, earlier),
                Stream.concat(installed, packages.stream()).distinct().toList(),
                claims,
                finished.succeeded() && !uninstalled ? request.signers() : signers);
    }

    /** Restarts have their own limit, so that they never displace the operation that installed a revision. */
    private static List<Finished> prepend(Finished newest, Stream<Finished> earlier) {
        boolean changesRelease = newest.request().action().changesRelease();
        List<Finished> all =
                new ArrayList<>(Stream.concat(Stream.of(newest), earlier).toList());
        List<Finished> expired = all.stream()
                .filter(one -> one.request().action().changesRelease() == changesRelease)
                .skip(changesRelease ? MAX_HISTORY : MAX_RESTARTS)
                .toList();
        expired.forEach(one -> all.remove(all.lastIndexOf(one)));
        return all;
    }
}
