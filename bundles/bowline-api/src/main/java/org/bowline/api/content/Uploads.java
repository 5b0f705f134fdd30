package org.bowline.api.content;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.bowline.api.Actor;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Receives new content on a leader. The data is split into chunks, hashed and stored as it arrives, and is added to the
 * catalog only when it is complete. An unfinished upload survives a restart of the agent, and is discarded after it has
 * been idle for 7 days of agent uptime.
 *
 * <p>Thread-safe, but only one caller at a time can append to an upload. Calls block on the stream and on disk I/O. The
 * call that completes an upload also waits for the group's commit.
 */
@ProviderType
public interface Uploads {
    /** The maximum number of files in an archive passed to {@link #unpack}. */
    int MAX_FILES = 2000;

    /**
     * Starts an upload.
     *
     * @param name the item name: 1 to 200 printable characters; may be a relative path without {@code .} or {@code ..}
     *     segments
     * @param length the size in bytes, if known
     * @throws org.bowline.api.RefusedException {@code USE_THE_LEADER}, {@code SUPERSEDED},
     *     {@code CONTENT_NAME_INVALID}, {@code STORE_FULL}, or {@code UPLOADS_TOO_MANY} if the limit on open uploads
     *     (64 in total, 32 per user) has been reached
     */
    Upload create(String name, OptionalLong length, Actor actor) throws IOException;

    /**
     * Appends the contents of a stream to an upload. Data received before a failure is kept, and {@link Upload#offset}
     * shows where to resume.
     *
     * @param offset must equal the upload's current offset
     * @param bytes the data, which is read to the end; the caller closes the stream
     * @throws org.bowline.api.RefusedException {@code UPLOAD_UNKNOWN}, {@code UPLOAD_OFFSET}, {@code UPLOAD_TOO_LONG}
     *     (the upload is discarded), {@code STORE_FULL}, or {@code UPLOADS_TOO_MANY} if none of the 4 transfer slots
     *     becomes free within 10 s or this transfer is evicted from its slot
     */
    Upload append(String id, long offset, InputStream bytes) throws IOException;

    /**
     * Completes an upload: verifies it, syncs it to disk and commits it to the catalog.
     *
     * @param expected the digest that the sender expects, if any
     * @return the new item, or the existing item if one has the same digest and name. A compressed image archive is
     *     stored decompressed, and an update of an application package is stored as the complete package, so the name,
     *     size and digest can differ from those of the upload. The files in a site package become items of their own,
     *     and the result has only its header
     * @throws org.bowline.api.RefusedException {@code UPLOAD_TRUNCATED} (the upload can be resumed),
     *     {@code CHECKSUM_MISMATCH}, {@code IMAGE_INVALID} or {@code KUBERNETES_BUNDLE_INVALID} (the upload is
     *     discarded), or if the group refuses the commit
     */
    CatalogItem finish(String id, Optional<Digest> expected) throws IOException;

    /**
     * Uploads a file in a single request, or resumes such an upload. If the length is known and the request is
     * interrupted, the partial data is kept for a later request with the same user, name and length. The user can then
     * resume at the offset returned by {@link #findInterrupted}, or start again.
     *
     * @param from 0, or the offset at which to resume
     * @param bytes the data, which is read to the end; the caller closes the stream
     * @throws org.bowline.api.RefusedException for the same reasons as {@link #create}, {@link #append} and
     *     {@link #finish}
     */
    UploadResult upload(FileMetadata file, long from, InputStream bytes, Actor actor) throws IOException;

    /**
     * Adds each file in a tar archive as a separate item, named after its path. Nothing is added to the catalog until
     * the whole archive has been stored. If the upload is interrupted, nothing is kept.
     *
     * @param archive the archive, which is read to the end; the caller closes the stream
     * @throws org.bowline.api.RefusedException {@code ARCHIVE_INVALID}, {@code FILES_TOO_MANY}, or for the same reasons
     *     as {@link #upload}. If the group refuses one of several commits, the files from earlier commits remain in the
     *     catalog
     */
    UnpackResult unpack(InputStream archive, Actor actor) throws IOException;

    /** Returns this user's interrupted single-request upload with the given name, if it can be resumed. */
    Optional<Upload> findInterrupted(String name, Actor actor);

    /** Cancels an upload and deletes its data, even while data is still arriving. */
    void cancel(String id) throws IOException;

    /** Returns all uploads in progress. */
    List<Upload> all();

    /** Returns the upload with the given id. */
    Optional<Upload> find(String id);

    /**
     * The metadata that a client sends before the file's data.
     *
     * @param name the item name
     * @param length the total size in bytes, if known
     * @param digest the expected digest, if known
     */
    record FileMetadata(String name, OptionalLong length, Optional<Digest> digest) {}

    /**
     * The result of uploading a file.
     *
     * @param item the item, as returned by {@link #finish}
     * @param added the number of bytes that were new to this host; an estimate of what other hosts must fetch
     */
    record UploadResult(CatalogItem item, long added) {}

    /**
     * The result of unpacking an archive.
     *
     * @param items one item for each file, in archive order
     * @param added the number of bytes that were new to this host; an estimate of what other hosts must fetch
     */
    record UnpackResult(List<CatalogItem> items, long added) {
        public UnpackResult {
            items = List.copyOf(items);
        }
    }

    /**
     * An upload in progress.
     *
     * @param id the upload id, which cannot be guessed
     * @param name the item name
     * @param offset the number of bytes that are durably stored
     * @param length the total size in bytes, if known
     * @param actor who started the upload
     * @param sending the number of bytes received so far in the current request; empty if no request is active
     */
    record Upload(String id, String name, long offset, OptionalLong length, Actor actor, OptionalLong sending) {}
}
