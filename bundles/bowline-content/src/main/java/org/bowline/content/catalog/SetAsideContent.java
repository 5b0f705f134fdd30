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
 * The content that only this host had listed when it followed a takeover, and that nobody has dropped yet.
 *
 * @param ids of all changes that were set aside, with or without content
 * @param complete false if some of them cannot be read now: they may contain more items
 * @param items that can be read, by digest
 */
public record SetAsideContent(Set<String> ids, boolean complete, Map<Digest, Item> items) {
    /** Nothing was set aside. */
    public static final SetAsideContent NONE = new SetAsideContent(Set.of(), true, Map.of());

    private static final Logger LOG = LoggerFactory.getLogger(SetAsideContent.class);

    /** One item, and the id of the {@link SetAsideChanges} it is part of. */
    public record Item(String id, CatalogItem item) {}

    public SetAsideContent {
        ids = Set.copyOf(ids);
        items = Map.copyOf(items);
    }

    /** @param all what was set aside, the newest first */
    static SetAsideContent of(List<SetAsideChanges> all) {
        Set<String> ids = new HashSet<>();
        boolean complete = true;
        Map<Digest, Item> items = new HashMap<>();
        for (SetAsideChanges changes : all) {
            ids.add(changes.id());
            complete &= !changes.items().isEmpty(); // nothing is set aside without items
            for (SetAsideChanges.Item change : changes.items()) {
                if (change.slice().equals(ContentSlice.SLICE) && change.what() == SetAsideChanges.What.PUT) {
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
            return Optional.ofNullable(Json.MAPPER.readValue(value, CatalogItem.class))
                    .filter(item -> item.digest() != null && item.name() != null);
        } catch (IOException e) {
            LOG.debug("{} was set aside and cannot be read", put.key(), e);
            return Optional.empty();
        }
    }
}
