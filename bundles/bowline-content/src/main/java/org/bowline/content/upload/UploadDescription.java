package org.bowline.content.upload;

import java.time.Instant;
import org.bowline.api.Actor;
import org.bowline.api.content.Digest;
import org.jspecify.annotations.Nullable;

/**
 * The metadata that is known before an upload starts. It is stored as JSON in the upload's directory.
 *
 * @param name the content name
 * @param length the size in bytes, or -1 if unknown
 * @param actor the user who is uploading
 * @param begunAt the start time, according to this host's clock
 * @param whole whether the file is sent in a single request. The client then does not know the upload id, and resumes
 *     by describing the file again
 * @param digest the expected digest, if the client specified one
 */
record UploadDescription(
        String name,
        long length,
        Actor actor,
        Instant begunAt,
        boolean whole,
        @Nullable Digest digest) {
    static final long UNKNOWN = -1;

    /** Returns whether the other upload is for the same file, based on the metadata. */
    boolean isRepeatedBy(UploadDescription next) {
        return whole
                && next.whole
                && name.equals(next.name)
                && length == next.length
                && actor.equals(next.actor)
                && (digest == null || next.digest == null || digest.equals(next.digest));
    }
}
