package org.bowline.content.store;

import java.util.Objects;
import org.bowline.api.content.CatalogItem;

/**
 * Keeps a content item on this host's disk, and records its name.
 *
 * @param item the current or last known catalog item
 * @param group the id of the group whose catalog last contained the item; empty if there is no such group
 * @param seen the revision of the catalog entry at that time. If the group has reached this revision and no longer has
 *     the entry, the item was retired
 * @param aside the id of the set-aside changes that include the item, or empty. A set-aside item is kept until those
 *     changes are discarded
 */
public record ContentReference(CatalogItem item, String group, long seen, String aside) {
    public ContentReference {
        // A damaged file can lack any field.
        Objects.requireNonNull(item.digest(), "digest");
        Objects.requireNonNull(item.name(), "name");
        Objects.requireNonNull(item.manifest(), "manifest");
        Objects.requireNonNull(group, "group");
        aside = Objects.requireNonNullElse(aside, ""); // older releases did not write this field
    }

    /** Creates a reference to an item that is in a group's catalog. */
    public static ContentReference inCatalog(CatalogItem item, String group, long seen) {
        return new ContentReference(item, group, seen, "");
    }

    /** Creates a reference to an item that has not been in any catalog yet. */
    public static ContentReference notInCatalog(CatalogItem item) {
        return new ContentReference(item, "", 0, "");
    }

    /** Returns a copy that is marked as set aside. */
    public ContentReference setAside(String id) {
        return new ContentReference(item, group, seen, id);
    }
}
