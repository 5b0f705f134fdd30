package org.bowline.site;

import java.io.IOException;
import java.io.InputStream;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Images;
import org.bowline.api.content.Kind;
import org.bowline.base.application.ApplicationManifest;
import org.bowline.base.application.Inventory;

/** Writes the inventory of a receipt. Thread-safe. Calls block on disk I/O. */
final class SiteInventory {
    private SiteInventory() {}

    /** Writes the items that a site package can carry, and the blobs on this host. Reads all uncompressed layers. */
    static void write(List<CatalogItem> items, Images images, Appendable text) throws IOException {
        for (CatalogItem item : items) {
            if (item.kind() == Kind.AGENT || !item.images().isEmpty()) {
                Inventory.writeItem(item.digest(), text);
            }
        }
        Set<Digest> listed = new HashSet<>();
        for (CatalogItem archive : images.archives()) { // newest first, so an update names the newest base
            Inventory.writeBase(displayName(archive), text);
            for (Images.Blob blob : new TreeMap<>(images.localBlobs(archive)).values()) {
                if (blob.manifestType().isEmpty() && listed.add(blob.digest())) {
                    try (InputStream content = images.open(archive, blob, 0)) {
                        Inventory.writeBlob(blob.digest(), content, text);
                    }
                }
            }
        }
    }

    private static String displayName(CatalogItem archive) {
        return archive.images().stream()
                .flatMap(image -> image.names().stream())
                .filter(name -> name.startsWith(ApplicationManifest.APPLICATIONS))
                .map(name -> name.substring(ApplicationManifest.APPLICATIONS.length())
                        .replace(':', ' '))
                .findFirst()
                .orElse(archive.name());
    }
}
