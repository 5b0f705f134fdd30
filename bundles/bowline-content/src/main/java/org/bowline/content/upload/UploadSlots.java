package org.bowline.content.upload;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;

/**
 * Limits how many uploads receive data at the same time, because each one needs memory. Additional uploads wait for a
 * few seconds, and the user with the fewest running uploads goes first. To free a slot for a waiting upload, a slow
 * upload is aborted. If none is slow, the latest upload of another user is aborted, provided that this user has at
 * least two more running uploads than the waiting user.
 */
final class UploadSlots {
    private static final int MAX_WAITING = 4; // per user, because each waiting upload occupies a thread
    private static final long CHECK_PAUSE = 1000; // ms between checks for a slow client

    private final int slots;
    private final Duration timeout;

    // Guarded by this.
    private final Map<SenderStream, String> sending = new LinkedHashMap<>(); // maps streams to user names
    private final Map<SenderStream, String> waiting = new LinkedHashMap<>();

    UploadSlots(int slots, Duration timeout) {
        this.slots = slots;
        this.timeout = timeout;
    }

    /**
     * Waits for a free slot. The caller closes the result to release the slot.
     *
     * @throws RefusedException {@code UPLOADS_TOO_MANY}
     */
    synchronized OpenUpload.Claim next(String user, SenderStream sender) throws IOException {
        if (waiting.values().stream().filter(user::equals).count() >= MAX_WAITING) {
            throw tooMany();
        }
        waiting.put(sender, user);
        try {
            await(user, sender);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("Interrupted while waiting for an upload slot");
        } finally {
            waiting.remove(sender);
            notifyAll();
        }
        sending.put(sender, user);
        return () -> end(sender);
    }

    private void await(String user, SenderStream sender) throws IOException, InterruptedException {
        long end = System.nanoTime() + timeout.toNanos();
        while (sending.size() >= slots || first() != sender) {
            sender.throwIfAborted();
            long left = (end - System.nanoTime()) / 1_000_000;
            if (left <= 0) {
                throw tooMany();
            }
            if (sending.size() >= slots && first() == sender) {
                abortAnother(user, left < timeout.toMillis() / 2);
            }
            wait(Math.min(left, CHECK_PAUSE));
        }
    }

    private RefusedException tooMany() {
        return new RefusedException(Refusal.UPLOADS_TOO_MANY, slots + " uploads are already in progress");
    }

    private SenderStream first() {
        return waiting.entrySet().stream()
                .min(Comparator.comparingLong(one -> held(one.getValue())))
                .orElseThrow()
                .getKey();
    }

    private long held(String user) {
        return sending.values().stream().filter(user::equals).count();
    }

    /**
     * @param mayPreempt whether the user has waited long enough to take a slot from someone with more uploads running
     */
    private void abortAnother(String user, boolean mayPreempt) {
        if (sending.keySet().stream().anyMatch(SenderStream::isEnded)) {
            return; // a slot is about to become free
        }
        Optional<SenderStream> slow =
                sending.keySet().stream().filter(SenderStream::isSlow).findFirst();
        slow.ifPresent(one -> one.end(ended("it was slower than 16 KiB/s")));
        if (slow.isPresent() || !mayPreempt) {
            return;
        }
        long threshold = held(user) + 2;
        sending.entrySet().stream()
                .filter(one -> held(one.getValue()) >= threshold)
                .reduce((before, after) -> after)
                .ifPresent(one -> one.getKey().end(ended("the same user has too many uploads running")));
    }

    private static RefusedException ended(String reason) {
        return new RefusedException(
                Refusal.UPLOADS_TOO_MANY, "The upload was aborted to free a slot, because " + reason);
    }

    private synchronized void end(SenderStream sender) {
        sending.remove(sender);
        notifyAll();
    }
}
