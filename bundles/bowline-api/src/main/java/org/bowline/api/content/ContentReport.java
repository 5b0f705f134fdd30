package org.bowline.api.content;

import java.util.Map;
import java.util.Objects;
import org.bowline.api.UntrustedText;

/**
 * A host's content sync status, published in presence as JSON under {@link #KEY}. Presence values are small, so the
 * report lists only items that are not Synced, and only as many as will fit.
 *
 * @param revision the group revision up to which the host has every item, except those in {@code missing}
 * @param state the overall sync state
 * @param percent the percentage of bytes synced, from 0 to 100
 * @param reason why the host is not Synced; empty if it is
 * @param fix the suggested fix
 * @param missing the status of the first few items that are not Synced, by digest
 * @param upTo the group revision up to which the host has every item, except those in {@code missing} and
 *     {@code others}; 0 if there are too many missing items to list
 * @param others the space-separated {@linkplain #prefix prefixes} of the remaining missing items
 */
public record ContentReport(
        long revision,
        HostContentStatus.State state,
        int percent,
        String reason,
        String fix,
        Map<String, HostContentStatus> missing,
        long upTo,
        String others) {
    /** The presence key of the report. */
    public static final String KEY = "content";

    private static final int PREFIX = 6; // hex digits

    public ContentReport {
        Objects.requireNonNull(state, "state");
        Objects.requireNonNull(missing, "missing");
        if (percent < 0 || percent > 100) {
            throw new IllegalArgumentException("percent must be between 0 and 100, but is " + percent);
        }
        reason = UntrustedText.wellFormed(reason);
        fix = UntrustedText.wellFormed(fix);
        others = UntrustedText.wellFormed(others);
    }

    /** Returns the first digits of a digest. At worst, a prefix collision makes a synced item appear to be missing. */
    public static String prefix(Digest digest) {
        return digest.hex().substring(0, PREFIX);
    }

    /**
     * Returns the status of an item on the reporting host.
     *
     * @param listed the revision of the item's entry in the catalog
     */
    public HostContentStatus status(CatalogItem item, long listed) {
        HostContentStatus named = missing.get(item.digest().value());
        if (named != null) {
            return named;
        }
        return contains(item.digest(), listed) ? HostContentStatus.SYNCED : HostContentStatus.notStarted(item.size());
    }

    /**
     * Returns whether the reporting host has the given content.
     *
     * @param listed the revision of the item's entry in the catalog
     */
    public boolean contains(Digest digest, long listed) {
        return !missing.containsKey(digest.value())
                && (listed <= revision || (listed <= upTo && !others.contains(prefix(digest))));
    }
}
