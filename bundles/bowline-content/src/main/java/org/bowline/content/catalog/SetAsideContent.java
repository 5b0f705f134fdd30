package org.bowline.content.catalog;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.group.SetAsideChanges;
import org.bowline.base.json.Json;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Content that was listed only in this host's catalog at the time of a takeover and has not yet been discarded.
 *
 * @param ids the ids of all set-aside changes, whether or not they include content
 * @param complete false if some changes are currently unreadable and may contain more items
 * @param items the readable items, by digest
 */
public record SetAsideContent(Set<String> ids, boolean complete, Map<Digest, Item> items) {
    /** The value used when nothing was set aside. */
    public static final SetAsideContent NONE = new SetAsideContent(Set.of(), true, Map.of());

    private static final Logger LOG = LoggerFactory.getLogger(SetAsideContent.class);

    /** An item and the id of the {@link SetAsideChanges} it belongs to. */
    public record Item(String id, CatalogItem item) {}

    public SetAsideContent {
        ids = Set.copyOf(ids);
        items = Map.copyOf(items);
    }

    /** @param all the set-aside changes, newest first */
    static SetAsideContent of(List<SetAsideChanges> all) {
        Set<String> ids = new HashSet<>();
        boolean complete = true;
        Map<Digest, Item> items = new HashMap<>();
        for (SetAsideChanges changes : all) {
            ids.add(changes.id());
            complete &= !changes.items().isEmpty(); // an empty list means that the changes could not be read
            for (SetAsideChanges.Item change : changes.items()) {
                if (change.slice().equals(ContentSlice.SLICE) && change.what() == SetAsideChanges.Type.PUT) {
                    read(change).ifPresent(item -> items.putIfAbsent(item.digest(), new Item(changes.id(), item)));
                }
            }
        }
        return new SetAsideContent(ids, complete, items);
    }

    private static Optional<CatalogItem> read(SetAsideChanges.Item put) {
        byte[] value = put.value();
        if (value == null) {
            return Optional.empty();
        }
        try {
            return Optional.of(Json.read(value, CatalogItem.class))
                    .filter(item -> item.digest() != null && item.name() != null);
        } catch (IOException e) {
            LOG.debug("Cannot read the set-aside content item {}", put.key(), e);
            return Optional.empty();
        }
    }
}
