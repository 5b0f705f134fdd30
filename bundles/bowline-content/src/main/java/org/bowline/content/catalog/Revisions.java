package org.bowline.content.catalog;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.group.Entry;

/** Assigns revision numbers per name, based on a snapshot of the catalog. Not thread-safe. */
final class Revisions {
    private record Key(Digest digest, String name) {
        static Key of(CatalogItem item) {
            return new Key(item.digest(), item.name());
        }
    }

    private final Map<Key, Integer> assigned = new HashMap<>();
    private final Map<String, Integer> newest = new HashMap<>();

    Revisions(Collection<Entry<CatalogItem>> listed) {
        listed.stream().flatMap(entry -> entry.value().splitByName().stream()).forEach(item -> {
            assigned.put(Key.of(item), item.revision());
            newest.merge(item.name(), item.revision(), Math::max);
        });
    }

    /**
     * Returns a copy of the item with its revision raised, if necessary, above all other revisions of the same name.
     */
    CatalogItem next(CatalogItem item) {
        int revision = Math.max(item.revision(), newest.getOrDefault(item.name(), 0) + 1);
        newest.put(item.name(), revision);
        assigned.put(Key.of(item), revision);
        return item.withRevision(revision);
    }

    /**
     * Returns the drafts with their final revisions. Drafts that share a name keep their relative order.
     *
     * @param promote whether a draft that matches an older revision of a name becomes the newest revision
     */
    List<CatalogItem> assign(List<CatalogItem> drafts, boolean promote) {
        List<CatalogItem> oldestFirst = new ArrayList<>();
        drafts.forEach(draft -> oldestFirst.addAll(draft.splitByName()));
        oldestFirst.sort(Comparator.comparingInt(CatalogItem::revision));
        for (CatalogItem item : oldestFirst) {
            Integer listed = assigned.get(Key.of(item));
            if (listed == null || (promote && !listed.equals(newest.get(item.name())))) {
                next(item);
            }
        }
        return drafts.stream()
                .map(draft -> CatalogItem.merge(draft.splitByName().stream()
                        .map(item -> item.withRevision(assigned.getOrDefault(Key.of(item), item.revision())))
                        .toList()))
                .toList();
    }
}
