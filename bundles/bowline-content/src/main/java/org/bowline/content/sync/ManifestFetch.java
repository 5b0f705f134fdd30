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
 * Fetches the manifests of a {@link ContentFetch}. A host is asked for all of them at once, and they are forced to the
 * disk together. One thread.
 */
final class ManifestFetch implements Closeable {
    private final ManifestFiles files;
    private final List<CatalogItem> items;
    private final Map<Digest, ManifestFiles.Draft> received = new HashMap<>();

    ManifestFetch(ManifestFiles files, List<CatalogItem> items) {
        this.files = files;
        this.items = items;
    }

    /** The items whose manifest has not come yet. */
    List<CatalogItem> missing() {
        return items.stream()
                .filter(item -> !received.containsKey(item.manifest()))
                .toList();
    }

    /** Asks one host for all that are missing; answers false if it lacks some. */
    boolean ask(ContentClient client) throws IOException {
        long began = System.nanoTime();
        List<CatalogItem> asked = missing();
        for (CatalogItem item : asked) {
            client.askManifest(item.manifest());
        }
        for (CatalogItem item : asked) {
            if (System.nanoTime() - began > ChunkTransfer.MAX_TINY_TIME.toNanos()) {
                throw new SocketTimeoutException("the manifests come too slowly");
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
            if (draft.length() + length > Manifest.longest(item.size())) {
                throw new IOException("a manifest that is too long");
            }
            draft.raw(in.readNBytes(length));
        });
        if (complete && !draft.end().equals(item.manifest())) {
            throw new ContentSources.WrongBytesException("a wrong manifest of " + item.name());
        }
        return complete;
    }

    /** Stores those that have come, see {@link ManifestFiles#keepAll}. */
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
