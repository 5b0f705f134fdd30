package org.bowline.content.catalog;

import java.util.Map;
import java.util.Optional;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.group.Entry;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Takeover;

/**
 * A snapshot of the content that every host of the group should have.
 *
 * @param view the group that the entries belong to
 * @param entries the group's catalog
 */
public record DesiredContent(GroupView view, Map<Digest, Entry<CatalogItem>> entries) {
    /**
     * Returns the ancestor with the given id, if this group descends from it through a takeover. Revision numbers
     * continue across a takeover.
     */
    public Optional<Takeover.Ancestor> ancestor(String group) {
        return view.origin().stream()
                .flatMap(takeover -> takeover.ancestors().stream())
                .filter(ancestor -> ancestor.group().equals(group))
                .findFirst();
    }

    /** Returns the highest revision of any entry. */
    public long newest() {
        return entries.values().stream().mapToLong(Entry::revision).max().orElse(0);
    }
}
