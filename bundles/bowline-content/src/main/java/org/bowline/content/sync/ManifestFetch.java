package org.bowline.content.sync;

import java.io.Closeable;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.content.chunk.Manifest;
import org.bowline.content.store.ManifestFiles;
import org.bowline.content.wire.ContentClient;

/**
 * Fetches the manifests of a {@link ContentFetch}. All of them are requested from a host at once, and flushed to disk
 * together. Not thread-safe.
 */
final class ManifestFetch implements Closeable {
    private final ManifestFiles files;
    private final List<CatalogItem> items;
    private final Map<Digest, ManifestFiles.Draft> received = new HashMap<>();

    ManifestFetch(ManifestFiles files, List<CatalogItem> items) {
        this.files = files;
        this.items = items;
    }

    /** Returns the items whose manifest has not been received yet. */
    List<CatalogItem> missing() {
        return items.stream()
                .filter(item -> !received.containsKey(item.manifest()))
                .toList();
    }

    /** Requests all missing manifests from one host. Returns false if the host does not have all of them. */
    boolean request(ContentClient client) throws IOException {
        long began = System.nanoTime();
        List<CatalogItem> requested = missing();
        for (CatalogItem item : requested) {
            client.requestManifest(item.manifest());
        }
        for (CatalogItem item : requested) {
            if (System.nanoTime() - began > ChunkTransfer.MAX_TINY_TIME.toNanos()) {
                throw new SocketTimeoutException("Timed out while receiving manifests");
            }
            ManifestFiles.Draft draft = draft();
            boolean added = false;
            try {
                added = receive(client, item, draft) && received.putIfAbsent(item.manifest(), draft) == null;
            } finally {
                if (!added) {
                    draft.close();
                }
            }
        }
        return missing().isEmpty();
    }

    private ManifestFiles.Draft draft() throws ContentSources.DiskException {
        try {
            return files.draft();
        } catch (IOException e) {
            throw new ContentSources.DiskException(e);
        }
    }

    private static boolean receive(ContentClient client, CatalogItem item, ManifestFiles.Draft draft)
            throws IOException {
        boolean complete = client.take((in, length) -> {
            if (draft.length() + length > Manifest.maxLength(item.size())) {
                throw new IOException("The host sent an oversized manifest");
            }
            draft.raw(in.readNBytes(length));
        });
        if (complete && !draft.end().equals(item.manifest())) {
            throw new ContentSources.WrongBytesException("a corrupt manifest for " + item.name());
        }
        return complete;
    }

    /** Stores the received manifests; see {@link ManifestFiles#keepAll}. */
    void keep(ManifestFiles.Note note) throws IOException {
        if (!received.isEmpty()) {
            files.keepAll(received, note);
        }
    }

    @Override
    public void close() throws IOException {
        for (ManifestFiles.Draft draft : received.values()) {
            draft.close();
        }
    }
}
