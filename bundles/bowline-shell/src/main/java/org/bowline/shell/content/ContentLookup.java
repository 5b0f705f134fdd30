package org.bowline.shell.content;

import java.util.Comparator;
import java.util.List;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.spi.shell.UsageException;

/** Finds the content bundle that somebody means. */
public final class ContentLookup {
    private static final int SHORTEST = 6; // hex digits of a shortened digest

    private ContentLookup() {}

    /**
     * The item of that digest, of a digest that begins so, or the newest of that name.
     *
     * @throws UsageException if several are meant
     */
    public static CatalogItem find(Catalog catalog, String wanted) throws RefusedException, UsageException {
        List<CatalogItem> items = catalog.items();
        List<CatalogItem> byDigest =
                items.stream().filter(item -> isDigest(item.digest(), wanted)).toList();
        if (byDigest.size() > 1) {
            throw new UsageException(byDigest.size() + " content bundles begin with " + wanted + ": use more digits.");
        }
        return byDigest.stream()
                .findFirst()
                .or(() -> items.stream()
                        .flatMap(item -> item.named().stream())
                        .filter(item -> item.name().equals(wanted))
                        .max(Comparator.comparing(CatalogItem::revision)))
                .orElseThrow(() -> unknown(catalog, wanted));
    }

    /** What is in that folder, once for each name and revision. The folder ends with a slash. */
    static List<CatalogItem> folder(Catalog catalog, String folder) throws RefusedException {
        List<CatalogItem> files = inside(catalog, folder);
        if (files.isEmpty()) {
            throw unknown(catalog, folder);
        }
        return files;
    }

    private static List<CatalogItem> inside(Catalog catalog, String folder) {
        return catalog.items().stream()
                .flatMap(item -> item.named().stream())
                .filter(item -> item.name().startsWith(folder))
                .toList();
    }

    private static RefusedException unknown(Catalog catalog, String wanted) {
        String hint = inside(catalog, wanted + "/").isEmpty() ? "" : ", but a folder " + wanted + "/";
        return new RefusedException(Refusal.CONTENT_UNKNOWN, "There is no " + wanted + " in content:list" + hint + ".");
    }

    /** Whether somebody typed that digest, or enough of its beginning. */
    public static boolean isDigest(Digest digest, String wanted) {
        String digits = wanted.startsWith(Digest.PREFIX) ? wanted.substring(Digest.PREFIX.length()) : wanted;
        return digits.length() >= SHORTEST && digest.hex().startsWith(digits);
    }
}
