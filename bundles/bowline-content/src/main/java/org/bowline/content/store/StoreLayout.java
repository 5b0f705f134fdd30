package org.bowline.content.store;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.bowline.api.content.Digest;

/**
 * The layout of the store's directory.
 *
 * <pre>
 * packs/               the chunks; see {@link Pack}
 * chunks/ab/&lt;hex&gt;     one chunk from a backup, named by its SHA-256; moved into a pack at startup
 * objects/&lt;hex&gt;       one manifest, named by its SHA-256
 * refs/&lt;hex&gt;          one complete content item (JSON, see {@link ContentReference})
 * fetches/&lt;hex&gt;       one content item that is being fetched (JSON, the catalog item)
 * uploads/&lt;id&gt;/       one upload in progress: upload.json, chunks (a list of the flushed
 *                     chunks), tail-&lt;n&gt; (the data after the first n bytes)
 * damaged/&lt;hex&gt;       a corrupt manifest. Until it has been fetched again,
 *                     the garbage collector keeps the chunks that its corrupt copy lists
 * parsing/, interrupted/, quarantined/   see {@link Quarantine}
 * swept                exists while the store is closed, if no garbage collection was pending
 * restored             created when a backup is restored; all content is checked for missing chunks
 * tmp/                 files that are being written; emptied at startup
 * </pre>
 *
 * <p>Files other than packs are moved into place only by atomic rename. A reference is written only after everything it
 * needs has been flushed. Files that no reference, fetch or upload needs are garbage-collected.
 */
public record StoreLayout(Path root) {
    Path chunks() {
        return root.resolve("chunks");
    }

    Path packs() {
        return root.resolve("packs");
    }

    Path swept() {
        return root.resolve("swept");
    }

    Path objects() {
        return root.resolve("objects");
    }

    Path refs() {
        return root.resolve("refs");
    }

    Path fetches() {
        return root.resolve("fetches");
    }

    /** Returns the directory that contains one subdirectory per upload. */
    public Path uploads() {
        return root.resolve("uploads");
    }

    /** Returns the file that lists an upload's chunks. */
    public Path uploadChunks(Path upload) {
        return upload.resolve("chunks");
    }

    private Path damaged() {
        return root.resolve("damaged");
    }

    Path damaged(Digest digest) {
        return damaged().resolve(digest.hex());
    }

    Path restored() {
        return root.resolve("restored");
    }

    Path tmp() {
        return root.resolve("tmp");
    }

    /** Returns a new temporary path on the same file system as the store. */
    Path newTemporary() {
        return tmp().resolve(UUID.randomUUID().toString());
    }

    Path object(Digest digest) {
        return objects().resolve(digest.hex());
    }

    /** Creates the directories and deletes leftover temporary files. */
    void prepare() throws IOException {
        for (Path directory : List.of(packs(), objects(), refs(), fetches(), uploads(), damaged(), tmp())) {
            Files.createDirectories(directory);
        }
        try (DirectoryStream<Path> leftovers = Files.newDirectoryStream(tmp())) {
            for (Path leftover : leftovers) {
                Files.delete(leftover);
            }
        }
    }
}
