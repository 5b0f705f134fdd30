package org.bowline.api.content;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/**
 * One page of the catalog, sorted by name and revision. An item with several names appears once for each name.
 *
 * @param total the number of matching items on all pages
 * @param bytes the size of the matching items on all pages; content with several names counts once
 */
public record ContentPage(List<ContentItem> items, int total, long bytes) {
    /** The number of items on a page, unless the client asks for another number. */
    public static final int DEFAULT_LIMIT = 100;

    public ContentPage {
        items = List.copyOf(items);
    }

    /**
     * Selects a page. Does not block.
     *
     * @param filter receives each item once for each of its names
     * @param offset the number of matching items to skip
     */
    public static ContentPage of(Catalog catalog, Predicate<CatalogItem> filter, int offset, int limit) {
        List<CatalogItem> matches = new ArrayList<>();
        long bytes = 0;
        for (CatalogItem item : catalog.items()) {
            int before = matches.size();
            for (CatalogItem named : item.otherNames().isEmpty() ? List.of(item) : item.splitByName()) {
                if (filter.test(named)) {
                    matches.add(named);
                }
            }
            bytes += matches.size() > before ? item.size() : 0;
        }
        matches.sort(Comparator.comparing(CatalogItem::name).thenComparingInt(CatalogItem::revision));
        return new ContentPage(
                matches.stream().skip(offset).limit(limit).map(ContentItem::of).toList(), matches.size(), bytes);
    }

    /**
     * Returns a filter for the items that have the text in their name or in the name of an image, ignoring case. Text
     * that starts with {@code sha256:} matches the start of the digest instead.
     */
    public static Predicate<CatalogItem> search(String text) {
        String wanted = text.toLowerCase(Locale.ROOT);
        if (wanted.isEmpty() || wanted.startsWith(Digest.PREFIX)) {
            return item -> item.digest().value().startsWith(wanted);
        }
        Predicate<String> contains = name -> name.toLowerCase(Locale.ROOT).contains(wanted);
        return item -> contains.test(item.name())
                || item.images().stream()
                        .anyMatch(image -> image.names().stream().anyMatch(contains));
    }
}
