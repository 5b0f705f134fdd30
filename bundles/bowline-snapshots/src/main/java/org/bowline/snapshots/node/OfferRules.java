package org.bowline.snapshots.node;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.bowline.api.identity.HostId;
import org.bowline.base.hash.Sha256;
import org.bowline.snapshots.state.Snapshot;
import org.bowline.snapshots.state.Snapshot.Source;
import org.bowline.snapshots.state.SnapshotIndex;

/** Decides whether and how a snapshot that an untrusted host offers is listed. Pure functions. */
final class OfferRules {
    static final int MAX_RECOVERED = 1000; // for each host, because they never expire

    private static final String PREFIX = "recovered-"; // no other snapshot's name starts with this
    private static final Pattern NAME = Pattern.compile("[\\w.-]{1,253}");
    private static final Pattern CLAIM = Pattern.compile("[a-z0-9-]{1,63}/[a-z0-9.-]{1,253}");

    private OfferRules() {}

    /**
     * Checks an offer.
     *
     * @param rootChunk proves that the host can already read the snapshot, which being its holder would allow
     */
    static boolean isValid(Snapshot offered, byte[] rootChunk, SnapshotIndex index) {
        Source source = offered.source();
        boolean wellFormed = NAME.matcher(offered.name()).matches()
                && NAME.matcher(source.volume()).matches()
                && CLAIM.matcher(source.claim()).matches()
                && offered.contents().bytes() >= 0
                && !offered.time().isBefore(Instant.EPOCH);
        boolean ofAnotherClaim = index.all().stream()
                .anyMatch(other -> other.root().equals(offered.root())
                        && !other.source().claim().equals(source.claim()));
        return wellFormed
                && !ofAnotherClaim
                && Sha256.hex(rootChunk).equals(offered.root().hex());
    }

    static boolean hasReachedLimit(HostId host, SnapshotIndex index) {
        return index.assignedTo(host).stream().filter(Snapshot::isRecovered).count() >= MAX_RECOVERED;
    }

    /** Returns the catalog's entry for the same snapshot, whether or not it was recovered. */
    static Optional<Snapshot> findListed(Snapshot offered, SnapshotIndex index) {
        return index.ofClaim(offered.source().claim()).stream()
                .filter(listed ->
                        listed.root().equals(offered.root()) && listed.source().equals(offered.source()))
                .filter(listed ->
                        listed.name().equals(offered.name()) || names(offered).contains(listed.name()))
                .findFirst();
    }

    /** Returns a name that hides no other snapshot of the claim, or empty if there is none. */
    static Optional<String> unusedName(Snapshot offered, SnapshotIndex index) {
        List<String> used = index.ofClaim(offered.source().claim()).stream()
                .map(Snapshot::name)
                .toList();
        return names(offered).stream().filter(name -> !used.contains(name)).findFirst();
    }

    /** The first name is the same for all snapshots that were taken together. */
    private static List<String> names(Snapshot offered) {
        String name = offered.name().startsWith(PREFIX) ? offered.name() : PREFIX + offered.name();
        return List.of(name, name + "-" + offered.root().hex().substring(0, 8));
    }
}
