package org.bowline.content.store;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.bowline.api.content.Digest;
import org.bowline.base.file.AtomicFiles;

/**
 * The layout of the store's directory.
 *
 * <pre>
 * chunks/ab/&lt;hex&gt;     one chunk, named by its SHA-256
 * objects/&lt;hex&gt;       one manifest, named by its SHA-256
 * refs/&lt;hex&gt;          one complete content item (JSON, see {@link ContentReference})
 * fetches/&lt;hex&gt;       one content item that is being fetched (JSON, the catalog item)
 * uploads/&lt;id&gt;/       one upload in progress: upload.json, chunks (a list of the flushed
 *                     chunks), tail-&lt;n&gt; (the data after the first n bytes)
 * damaged/&lt;hex&gt;       a corrupt chunk or manifest. Until a manifest has been fetched again,
 *                     the garbage collector keeps the chunks that its corrupt copy lists
 * parsing/, interrupted/, quarantined/   see {@link Quarantine}
 * usage                bytes used, in decimal; exists only while the store is closed
 * restored             created when a backup is restored; all content is checked for missing chunks
 * tmp/                 files that are being written; emptied at startup
 * </pre>
 *
 * <p>Files are moved into place only by atomic rename. A reference is written only after everything it needs has been
 * flushed. Files that no reference, fetch or upload needs are garbage-collected.
 */
public record StoreLayout(Path root) {
    Path chunks() {
        return root.resolve("chunks");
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

    Path chunk(Digest digest) {
        return chunks().resolve(digest.hex().substring(0, 2)).resolve(digest.hex());
    }

    Path object(Digest digest) {
        return objects().resolve(digest.hex());
    }

    /** Creates the directories and deletes leftover temporary files. */
    void prepare() throws IOException {
        for (Path directory : List.of(chunks(), objects(), refs(), fetches(), uploads(), damaged(), tmp())) {
            Files.createDirectories(directory);
        }
        try (DirectoryStream<Path> leftovers = Files.newDirectoryStream(tmp())) {
            for (Path leftover : leftovers) {
                Files.delete(leftover);
            }
        }
    }

    /** Returns the usage that was saved at a clean shutdown, and deletes the file so that it is used only once. */
    Optional<Long> takeUsage() throws IOException {
        Path file = root.resolve("usage");
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        String saved = Files.readString(file);
        Files.delete(file);
        AtomicFiles.force(root);
        try {
            return Optional.of(Long.parseLong(saved));
        } catch (NumberFormatException e) {
            return Optional.empty(); // the caller counts the files instead
        }
    }

    /** Saves the usage, so that the files do not have to be counted at the next startup. */
    void saveUsage(long bytes) throws IOException {
        AtomicFiles.replace(root.resolve("usage"), Long.toString(bytes).getBytes(StandardCharsets.US_ASCII));
    }
}
