package org.bowline.content.upload;

import java.io.IOException;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;

/**
 * Tracks uploads that are sent in a single request. Their clients never learn an upload id, so an interrupted upload is
 * identified by user, name and length. If a file was sent several times, only the longest partial upload is kept. Once
 * the file is complete, all partial uploads are deleted.
 */
final class PlainUploads {
    private final Collection<OpenUpload> open;
    private final Dropper dropper;
    private final Set<OpenUpload> running = ConcurrentHashMap.newKeySet();

    /** Deletes an upload. Called while holding its claim. */
    interface Dropper {
        void drop(OpenUpload upload) throws IOException;
    }

    PlainUploads(Collection<OpenUpload> open, Dropper dropper) {
        this.open = open;
        this.dropper = dropper;
    }

    /** Protects the upload from deletion by other requests until {@link #ended} is called. */
    void started(OpenUpload upload) {
        if (upload.description().whole()) {
            running.add(upload);
        }
    }

    /**
     * Returns the interrupted upload of the file, aborting its earlier request if it is still running.
     *
     * @throws RefusedException {@code UPLOAD_OFFSET} if the upload is at a different offset
     */
    OpenUpload resume(UploadDescription file, long from) throws IOException {
        RefusedException reason =
                new RefusedException(Refusal.UPLOAD_OFFSET, "The upload was resumed by another request");
        for (OpenUpload left : sentBefore(file).toList()) {
            left.take(reason).close();
        }
        Optional<OpenUpload> upload = longestPartial(file);
        long received = upload.map(OpenUpload::offset).orElse(0L);
        if (received != from) {
            throw new RefusedException(
                    Refusal.UPLOAD_OFFSET,
                    "%d of %d bytes of this file were received from %s; resume at byte %d"
                            .formatted(received, file.length(), file.actor().name(), received));
        }
        started(upload.orElseThrow());
        return upload.get();
    }

    private Stream<OpenUpload> sentBefore(UploadDescription file) {
        return open.stream().filter(upload -> upload.description().isRepeatedBy(file));
    }

    /** Returns the longest partial upload of the file. */
    Optional<OpenUpload> longestPartial(UploadDescription file) {
        return sentBefore(file).max(Comparator.comparingLong(OpenUpload::offset));
    }

    /** Returns the user's longest partial upload with the given name. */
    Optional<OpenUpload> longestPartial(String name, Actor actor) {
        return open.stream()
                .filter(upload -> upload.description().whole())
                .filter(upload -> upload.description().name().equals(name))
                .filter(upload -> upload.description().actor().equals(actor))
                .max(Comparator.comparingLong(OpenUpload::offset));
    }

    /**
     * Cleans up after the upload's request has ended.
     *
     * @param done whether the file was uploaded completely
     */
    void ended(OpenUpload ended, boolean done) throws IOException {
        running.remove(ended);
        UploadDescription file = ended.description();
        List<OpenUpload> left = sentBefore(file)
                .filter(upload -> !running.contains(upload))
                .sorted(Comparator.comparingLong(OpenUpload::offset).reversed())
                .toList();
        boolean keeps = !done && file.length() != UploadDescription.UNKNOWN;
        for (OpenUpload upload : left) {
            boolean retained = keeps && upload == left.get(0) && upload.offset() > 0;
            Optional<OpenUpload.Claim> claim = retained ? Optional.empty() : upload.claimIfIdle();
            if (claim.isPresent()) {
                try (OpenUpload.Claim idle = claim.get()) {
                    dropper.drop(upload);
                }
            }
        }
    }
}
