package org.bowline.shell.content;

import java.util.Comparator;
import java.util.List;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.base.trust.TrustRule;
import org.bowline.spi.shell.UsageException;

/** Finds a content item by the name or digest that the user typed. */
public final class ContentLookup {
    private static final int MIN_DIGEST_PREFIX = 6; // hex digits

    private ContentLookup() {}

    /**
     * Returns the item with the given digest or digest prefix, or else the newest item with the given name.
     *
     * @throws UsageException if the digest prefix is ambiguous
     */
    public static CatalogItem find(Catalog catalog, String query) throws RefusedException, UsageException {
        List<CatalogItem> items = catalog.items();
        List<CatalogItem> byDigest =
                items.stream().filter(item -> isDigest(item.digest(), query)).toList();
        if (byDigest.size() > 1) {
            throw new UsageException(byDigest.size() + " digests begin with " + query + ". Type more digits.");
        }
        return byDigest.stream()
                .findFirst()
                .or(() -> items.stream()
                        .flatMap(item -> item.splitByName().stream())
                        .filter(item -> item.name().equals(query))
                        .max(Comparator.comparingInt(CatalogItem::revision)))
                .orElseThrow(() -> unknown(catalog, query));
    }

    /**
     * Like {@link #find}, for content that will run. Refuses a name with several revisions, because anyone who can
     * upload can add the newest.
     */
    public static CatalogItem findUnambiguous(Catalog catalog, String query) throws RefusedException, UsageException {
        CatalogItem found = find(catalog, query);
        List<String> revisions = catalog.items().stream()
                .flatMap(item -> item.splitByName().stream())
                .filter(item -> item.name().equals(query))
                .map(item -> "%s (revision %d, uploaded by %s)"
                        .formatted(
                                item.digest().hex().substring(0, 12),
                                item.revision(),
                                item.addedBy().name()))
                .toList();
        if (revisions.size() > 1 && !isDigest(found.digest(), query)) {
            throw new RefusedException(TrustRule.AMBIGUOUS, query + " can mean " + String.join(" or ", revisions));
        }
        return found;
    }

    /** Returns the items in a folder, one for each name and revision. The folder name must end with a slash. */
    static List<CatalogItem> folder(Catalog catalog, String folder) throws RefusedException {
        List<CatalogItem> files = inside(catalog, folder);
        if (files.isEmpty()) {
            throw unknown(catalog, folder);
        }
        return files;
    }

    private static List<CatalogItem> inside(Catalog catalog, String folder) {
        return catalog.items().stream()
                .flatMap(item -> item.splitByName().stream())
                .filter(item -> item.name().startsWith(folder))
                .toList();
    }

    private static RefusedException unknown(Catalog catalog, String query) {
        String hint = inside(catalog, query + "/").isEmpty() ? "" : " Did you mean the folder " + query + "/?";
        return new RefusedException(Refusal.CONTENT_UNKNOWN, query + " is not in the catalog." + hint);
    }

    /** Whether the query is the given digest or a sufficiently long prefix of it. */
    public static boolean isDigest(Digest digest, String query) {
        String digits = query.startsWith(Digest.PREFIX) ? query.substring(Digest.PREFIX.length()) : query;
        return digits.length() >= MIN_DIGEST_PREFIX && digest.hex().startsWith(digits);
    }
}
