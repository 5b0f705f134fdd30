package org.bowline.content.catalog;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Image;

/**
 * Limits the total size of the image names in the catalog. Every host keeps the whole catalog in memory, and a few
 * kilobytes of compressed data can contain thousands of names. All sizes are estimates of heap usage, in bytes.
 */
public final class ImageBudget {

    private static final int IMAGE = 200; // the record, its lists and its digest
    private static final int TEXT = 50; // overhead of a string, excluding its characters
    private static final int MAX_ARCHIVE = 200_000; // must fit into one log entry of 512 KiB
    private static final int MAX_CATALOG = 2 << 20; // about 6000 images with one name and one platform

    private ImageBudget() {}

    /** Returns whether these images fit into a single catalog item. */
    public static boolean fitsInItem(List<Image> images) {
        return images.size() <= Image.MAX_PER_ARCHIVE && size(images) <= MAX_ARCHIVE;
    }

    /** Returns the estimated size of the images in a catalog item. */
    public static long size(List<Image> images) {
        return (long) IMAGE * images.size()
                + images.stream()
                        .flatMap(image -> Stream.concat(image.names().stream(), image.platforms().stream()))
                        .mapToLong(text -> TEXT + text.length())
                        .sum();
    }

    /**
     * Checks that the additional items fit into the catalog. An archive counts once per name, because it appears under
     * each of them.
     *
     * @throws RefusedException {@code IMAGES_TOO_MANY}
     */
    public static void requireFits(Collection<CatalogItem> listed, Collection<CatalogItem> drafts)
            throws RefusedException {
        if (drafts.stream().allMatch(draft -> draft.images().isEmpty())) {
            return;
        }
        Map<Digest, Set<String>> names = new HashMap<>();
        Map<Digest, Long> sizes = new HashMap<>(); // a draft cannot change the images of an existing item
        Stream.concat(listed.stream(), drafts.stream())
                .filter(item -> !item.images().isEmpty())
                .forEach(item -> {
                    sizes.putIfAbsent(item.digest(), size(item.images()));
                    item.splitByName()
                            .forEach(one -> names.computeIfAbsent(item.digest(), digest -> new HashSet<>())
                                    .add(one.name()));
                });
        requireFits(sizes.entrySet().stream()
                .mapToLong(size -> size.getValue()
                        * Objects.requireNonNull(names.get(size.getKey())).size())
                .sum());
    }

    /**
     * Checks that images of this total {@link #size} fit into the catalog.
     *
     * @throws RefusedException {@code IMAGES_TOO_MANY}
     */
    public static void requireFits(long size) throws RefusedException {
        if (size > MAX_CATALOG) {
            throw new RefusedException(
                    Refusal.IMAGES_TOO_MANY,
                    "The list of all images and their names would take up %d KiB; the limit is %d KiB"
                            .formatted(size >> 10, MAX_CATALOG >> 10));
        }
    }
}
