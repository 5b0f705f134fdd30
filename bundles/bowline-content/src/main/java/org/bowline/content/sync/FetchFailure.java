package org.bowline.content.sync;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.HostContentStatus;
import org.bowline.content.chunk.MalformedException;
import org.bowline.content.store.ByteSizes;
import org.jspecify.annotations.Nullable;

/**
 * Records why a content item could not be fetched, and when to retry.
 *
 * @param status the progress so far, including the reason unless the store was full
 * @param needed the bytes required if the store was full; otherwise 0
 * @param retryAt the monotonic time of the next attempt if a reachable host reports having the item
 * @param searchAt the monotonic time of the next attempt if no host has it
 * @param attempts the number of consecutive failed attempts
 */
record FetchFailure(HostContentStatus status, long needed, long retryAt, long searchAt, int attempts) {
    private static final Duration FIRST_PAUSE = Duration.ofMillis(500);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(5);
    private static final Duration MAX_SEARCH_PAUSE = Duration.ofMinutes(1);
    private static final Duration PERMANENT_FAILURE_PAUSE = Duration.ofDays(1); // for failures that need an operator
    private static final int MAX_REASON = 160; // characters; must fit into a presence value

    /**
     * Classifies a failed attempt and schedules the retry.
     *
     * @param progress the progress of this attempt
     * @param needed the free space required to continue, in bytes
     */
    static FetchFailure of(Exception failure, FetchProgress progress, long needed, @Nullable FetchFailure before) {
        int attempts = before == null ? 1 : before.attempts + 1;
        long soon = later(attempts, MAX_PAUSE);
        long muchLater = System.nanoTime() + PERMANENT_FAILURE_PAUSE.toNanos();
        HostContentStatus status = progress.status();
        Throwable cause = failure instanceof ContentSources.DiskException ? failure.getCause() : failure;
        if (cause instanceof RefusedException refused && refused.refusal() == Refusal.STORE_FULL) {
            return new FetchFailure(status, needed, soon, soon, attempts);
        }
        if (cause instanceof ContentFetch.NoSourceException) {
            String fix = "Start a host that has the content, or upload the content again.";
            long search = progress.isMoving() ? soon : later(attempts, MAX_SEARCH_PAUSE);
            return new FetchFailure(
                    failed(status, "No reachable host has this content", fix), 0, soon, search, attempts);
        }
        if (cause instanceof ContentFetch.WrongContentException) {
            String fix = "Retire the content item and upload the correct file.";
            HostContentStatus wrong = failed(status, "The content does not match its digest", fix);
            return new FetchFailure(wrong, 0, muchLater, muchLater, attempts);
        }
        if (cause instanceof MalformedException) {
            String fix = "Retire the content item and upload it again.";
            HostContentStatus malformed = failed(status, "The content's manifest is invalid", fix);
            return new FetchFailure(malformed, 0, muchLater, muchLater, attempts);
        }
        String fix = "Check the agent's log and the disk.";
        return new FetchFailure(failed(status, "Cannot store the content: " + cause, fix), 0, soon, soon, attempts);
    }

    private static long later(int attempts, Duration max) {
        long pause = FIRST_PAUSE.toNanos() << Math.min(attempts - 1, 7);
        return System.nanoTime() + Math.min(pause, max.toNanos());
    }

    private static HostContentStatus failed(HostContentStatus progress, String reason, String fix) {
        return new HostContentStatus(
                HostContentStatus.State.NOT_SYNCED,
                progress.percent(),
                progress.bytesLeft(),
                "",
                0,
                reason.substring(0, Math.min(reason.length(), MAX_REASON)),
                fix);
    }

    /** Returns a copy with a different status. */
    FetchFailure with(HostContentStatus other) {
        return new FetchFailure(other, needed, retryAt, searchAt, attempts);
    }

    /** Returns the status, taking the store's current free space into account. */
    HostContentStatus status(LongSupplier freeBytes) {
        long free = needed == 0 ? 0 : freeBytes.getAsLong();
        return free >= needed
                ? status
                : failed(
                        status,
                        "The store is full: " + ByteSizes.text(needed) + " needed, " + ByteSizes.text(free) + " free",
                        Refusal.STORE_FULL.fix());
    }

    /**
     * Returns whether a retry is due.
     *
     * @param found whether a reachable host reports having the item
     */
    boolean isDue(LongSupplier freeBytes, boolean found) {
        return System.nanoTime() - (found ? retryAt : searchAt) >= 0
                && (needed == 0 || freeBytes.getAsLong() >= needed);
    }

    /** Returns whether a retry is waiting only for a reachable host to report that it has the item. */
    boolean isWaitingForHolder() {
        long now = System.nanoTime();
        return now - retryAt >= 0 && now - searchAt < 0;
    }
}
