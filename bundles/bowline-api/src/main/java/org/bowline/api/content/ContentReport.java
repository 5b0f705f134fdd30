package org.bowline.api.content;

import java.util.Map;
import java.util.Objects;
import org.bowline.api.UntrustedText;

/**
 * What a host reports about its content in presence, under the key {@link #KEY}, as JSON. Presence has little space, so
 * the report names only content that is not Synced, and only as much of it as fits.
 *
 * @param revision the group's revision up to which the host has everything except what {@code missing} names
 * @param state of all content together
 * @param percent of the bytes, 0 to 100
 * @param reason why it is not Synced; empty if it is
 * @param fix what to do about it
 * @param missing the first few bundles that are not Synced, by digest
 * @param upTo the group's revision up to which the host has everything except what {@code missing} and {@code others}
 *     name; 0 if there are too many others to name them
 * @param others the {@link #prefix} of each other missing bundle, separated by spaces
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
    /** The key in presence. */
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

    /** The start of a digest. If two digests start alike, one bundle too many counts as missing. */
    public static String prefix(Digest digest) {
        return digest.hex().substring(0, PREFIX);
    }

    /** The state of one item on that host. {@code listed} is the revision of the item's entry in the catalog. */
    public HostContentStatus status(CatalogItem item, long listed) {
        HostContentStatus named = missing.get(item.digest().value());
        if (named != null) {
            return named;
        }
        return holds(item.digest(), listed) ? HostContentStatus.SYNCED : HostContentStatus.notStarted(item.size());
    }

    /** Whether the host has that content; {@code listed} as for {@link #status}. */
    public boolean holds(Digest digest, long listed) {
        return !missing.containsKey(digest.value())
                && (listed <= revision || listed <= upTo && !others.contains(prefix(digest)));
    }
}
