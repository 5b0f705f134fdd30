package org.bowline.api.content;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import org.bowline.api.identity.HostId;

/**
 * A content item under one of its names, as shown by REST and the shell.
 *
 * @param note see {@link CatalogItem#note}; omitted from JSON if empty
 */
public record ContentItem(
        Digest digest,
        String name,
        int revision,
        long size,
        Kind kind,
        String addedBy,
        HostId addedOn,
        Instant addedAt,
        List<Image> images,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String note) {
    /** Returns the given item under its first name. */
    public static ContentItem of(CatalogItem item) {
        return new ContentItem(
                item.digest(),
                item.name(),
                item.revision(),
                item.size(),
                item.kind(),
                item.addedBy().name(),
                item.addedOn(),
                item.addedAt(),
                item.images(),
                item.note());
    }
}
