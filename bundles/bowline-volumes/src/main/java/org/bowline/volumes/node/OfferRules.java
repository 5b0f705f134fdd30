package org.bowline.volumes.node;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bowline.api.identity.HostId;
import org.bowline.base.hash.Sha256;
import org.bowline.volumes.keys.KeyId;
import org.bowline.volumes.keys.MasterKey;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.Snapshot.Source;
import org.bowline.volumes.state.SnapshotIndex;

/** Decides whether and how a snapshot that an untrusted host offers is listed. Pure functions. */
public final class OfferRules {
    static final int MAX_RECOVERED = 1000; // for each host, because they never expire

    private static final String PREFIX = "recovered-"; // no other snapshot's name starts with this
    private static final String RESERVED = PREFIX + "pvc-"; // see SnapshotIndex.nameForUnrecorded
    private static final Pattern NAME = Pattern.compile("[\\w.-]{1,253}");
    private static final Pattern CLAIM = Pattern.compile("[a-z0-9-]{1,63}/[a-z0-9.-]{1,253}");

    private OfferRules() {}

    /**
     * Checks an offer.
     *
     * @param rootChunk proves that the host can already fetch the snapshot, which being its holder would allow
     */
    static boolean isValid(Snapshot offered, byte[] rootChunk) {
        Source source = offered.source();
        boolean wellFormed = NAME.matcher(offered.name()).matches()
                && NAME.matcher(source.volume()).matches()
                && CLAIM.matcher(source.claim()).matches()
                && offered.contents().bytes() >= 0
                && !offered.time().isBefore(Instant.EPOCH);
        return wellFormed
                && hasOwnKey(offered)
                && Sha256.hex(rootChunk).equals(offered.root().hex());
    }

    /** A restore sends the key to the host, so an offer must not name the key of another claim. */
    private static boolean hasOwnKey(Snapshot offered) {
        KeyId key = offered.key();
        return key.master().length() == MasterKey.ID_LENGTH
                && key.claim().equals(offered.source().claim());
    }

    /**
     * Returns a snapshot in the form in which its holder offers it. The first snapshot of a volume that was restored
     * into a new claim has the key and the data of the original claim, and so is offered for that one.
     */
    static Snapshot asOffered(Snapshot held) {
        Source source = new Source(
                held.key().claim(), held.source().volume(), held.source().host());
        return new Snapshot(
                held.number(), held.name(), held.trigger(), source, held.contents(), held.holders(), held.copied());
    }

    public static boolean hasReachedLimit(HostId host, SnapshotIndex index) {
        return index.assignedTo(host).stream().filter(Snapshot::isRecovered).count() >= MAX_RECOVERED;
    }

    /** Returns the catalog's entry for the same snapshot, whether it was recovered, or is listed for a new claim. */
    static Optional<Snapshot> findListed(Snapshot offered, SnapshotIndex index) {
        return index.all().stream()
                .filter(listed -> listed.root().equals(offered.root())
                        && listed.key().equals(offered.key())
                        && asOffered(listed).source().equals(offered.source()))
                .filter(listed -> isNameOf(offered, listed.name()))
                .findFirst();
    }

    /** Returns a name that hides no other snapshot of the claim. */
    static String unusedName(Snapshot offered, SnapshotIndex index) {
        Set<String> used = index.ofClaim(offered.source().claim()).stream()
                .map(Snapshot::name)
                .collect(Collectors.toSet());
        String name = preferredName(offered);
        for (int number = 1; used.contains(name); number++) {
            name = alternativePrefix(offered) + number;
        }
        return name;
    }

    private static boolean isNameOf(Snapshot offered, String name) {
        return name.equals(offered.name())
                || name.equals(preferredName(offered))
                || name.startsWith(alternativePrefix(offered));
    }

    /** This name is the same for all snapshots that were taken together. */
    private static String preferredName(Snapshot offered) {
        String name = offered.name().startsWith(PREFIX) ? offered.name() : PREFIX + offered.name();
        return name.startsWith(RESERVED) ? PREFIX + "copy-" + name.substring(PREFIX.length()) : name;
    }

    private static String alternativePrefix(Snapshot offered) {
        return preferredName(offered) + "-" + offered.root().hex().substring(0, 8) + "-";
    }
}
