package org.bowline.api.content;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.bowline.api.Actor;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Takes new content in on a leader: cut into chunks, hashed and stored while it arrives; listed only once it is whole.
 * An upload survives a restart of the agent with the bytes it had; one that nobody touches for 7 days, in which the
 * agent runs, is dropped.
 *
 * <p>Safe for use by any thread; one upload takes bytes from one caller at a time. Calls wait for the stream and the
 * disk, the last append also for the group's commit.
 */
@ProviderType
public interface Uploads {
    /** Files that {@link #unpack} takes at once. */
    int MAX_FILES = 2000;

    /**
     * Begins an upload.
     *
     * @param name what people call it: 1 to 200 printable characters; it may be a relative path without {@code .} and
     *     {@code ..}
     * @param length its bytes, if known
     * @throws org.bowline.api.RefusedException {@code USE_THE_LEADER}, {@code SUPERSEDED},
     *     {@code CONTENT_NAME_INVALID}, {@code STORE_FULL}, {@code UPLOADS_TOO_MANY} beyond 64 open ones, or 32 of one
     *     user
     */
    Upload create(String name, OptionalLong length, Actor actor) throws IOException;

    /**
     * Appends bytes until the stream ends. What arrived before a failure is kept, and {@link Upload#offset} tells it.
     *
     * @param offset must be the upload's offset
     * @param bytes read to its end; the caller closes it
     * @throws org.bowline.api.RefusedException {@code UPLOAD_UNKNOWN}, {@code UPLOAD_OFFSET}, {@code UPLOAD_TOO_LONG}
     *     (dropped), {@code STORE_FULL}, {@code UPLOADS_TOO_MANY} while 4 others take bytes and none of them ends or
     *     gives way within 10 s, or if this one gave way
     */
    Upload append(String id, long offset, InputStream bytes) throws IOException;

    /**
     * Ends an upload: verified, fsynced, committed to the group.
     *
     * @param expected what the sender says the digest is, if it does
     * @return the item; content of the same digest and name that is there already is answered as it is. A compressed
     *     archive of images is listed decompressed, so with another name, size and digest
     * @throws org.bowline.api.RefusedException {@code UPLOAD_TRUNCATED} (kept, goes on), {@code CHECKSUM_MISMATCH} and
     *     {@code IMAGE_INVALID} (dropped), or as the group's commit
     */
    CatalogItem finish(String id, Optional<Digest> expected) throws IOException;

    /**
     * Takes a file that comes in one request, or the rest of one that broke off. If its length is known, what came
     * before it breaks off is kept for the same user, name and length: they go on at the offset that {@link #kept}
     * tells, or send all of it again.
     *
     * @param from 0, or the offset at which the rest begins
     * @param bytes read to its end; the caller closes it
     * @throws org.bowline.api.RefusedException as {@link #create}, {@link #append} and {@link #finish}
     */
    Taken take(Announced file, long from, InputStream bytes, Actor actor) throws IOException;

    /**
     * Takes each file of a tar archive as an item that is named by its path, all in one act. Nothing is listed before
     * the whole archive is read and on the disk; if it breaks off, nothing of it is kept.
     *
     * @param archive read to its end; the caller closes it
     * @throws org.bowline.api.RefusedException {@code ARCHIVE_INVALID}, {@code FILES_TOO_MANY}, or as {@link #take}. If
     *     the group refuses one of several commits, the files of the commits before stay listed
     */
    Unpacked unpack(InputStream archive, Actor actor) throws IOException;

    /** What is kept of a file that this user sent in one request and that broke off. */
    Optional<Upload> kept(String name, Actor actor);

    /** Drops an upload and what it stored, also while its bytes come. */
    void cancel(String id) throws IOException;

    /** Uploads under way. */
    List<Upload> all();

    /** The upload of that id. */
    Optional<Upload> find(String id);

    /**
     * What is said of a file before its first byte.
     *
     * @param name what people call it
     * @param length all of its bytes, if known
     * @param digest what they must have, if the sender knows
     */
    record Announced(String name, OptionalLong length, Optional<Digest> digest) {}

    /**
     * A file that was taken in.
     *
     * @param item as {@link #finish} answers it
     * @param added bytes of it that this host did not hold before; others may lack as many
     */
    record Taken(CatalogItem item, long added) {}

    /**
     * The files of an archive that were taken in.
     *
     * @param items one for each file, in the order of the archive
     * @param added bytes of them that this host did not hold before; others may lack as many
     */
    record Unpacked(List<CatalogItem> items, long added) {
        public Unpacked {
            items = List.copyOf(items);
        }
    }

    /**
     * An upload under way.
     *
     * @param id names it, unguessable
     * @param name of the content
     * @param offset bytes taken in and safe on disk
     * @param length its bytes, if known
     * @param actor who uploads it
     * @param sending bytes that the request under way has brought so far; empty if there is none
     */
    record Upload(String id, String name, long offset, OptionalLong length, Actor actor, OptionalLong sending) {}
}
