package org.bowline.content.catalog;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.ContentUser.Needs;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Image;
import org.bowline.api.group.Entry;
import org.bowline.api.group.Precondition;
import org.bowline.api.group.Slice;

/** Checks whether content can be removed or is still needed by a module. */
final class ContentInUse {
    private ContentInUse() {}

    /**
     * Checks that a removal is allowed, and returns the preconditions that the commit must include.
     *
     * @param removed selects the items that are being removed entirely
     * @throws RefusedException {@code CONTENT_IN_USE}
     */
    static List<Precondition> requireUnused(
            Slice<CatalogItem> catalog, Predicate<CatalogItem> removed, List<Needs> needs) throws RefusedException {
        Map<Digest, String> users = new HashMap<>();
        List<Precondition> preconditions = new ArrayList<>();
        for (Needs module : needs) {
            users.putAll(module.users());
            preconditions.addAll(module.unchanged());
        }
        List<CatalogItem> items = catalog.all().values().stream()
                .map(Entry::value)
                .filter(removed)
                .toList();
        for (CatalogItem item : items) {
            if (users.containsKey(item.digest())) {
                throw inUse(item.name(), users.get(item.digest()));
            }
            for (Image image : item.images()) {
                if (users.containsKey(image.digest())) {
                    Entry<CatalogItem> substitute = catalog.all().values().stream()
                            .filter(other -> !removed.test(other.value()) && provides(other.value(), image))
                            .findFirst()
                            .orElseThrow(() -> inUse(describe(image, item), users.get(image.digest())));
                    preconditions.add(
                            catalog.unchanged(substitute.value().digest().value(), substitute));
                }
            }
        }
        return preconditions.stream().distinct().toList();
    }

    /**
     * Returns whether the archive can provide the image. Comparing digests is not enough, because another archive may
     * contain the same image under a different name, or may lack the layers for some platforms.
     */
    private static boolean provides(CatalogItem archive, Image image) {
        return archive.images().stream()
                .anyMatch(other -> other.digest().equals(image.digest())
                        && other.names().containsAll(image.names())
                        && other.platforms().containsAll(image.platforms()));
    }

    private static String describe(Image image, CatalogItem archive) {
        String name = image.names().stream().findFirst().orElse(image.digest().value());
        return "The image " + name + " in " + archive.name();
    }

    private static RefusedException inUse(String what, String user) {
        return new RefusedException(Refusal.CONTENT_IN_USE, what + " is needed by " + user);
    }
}
