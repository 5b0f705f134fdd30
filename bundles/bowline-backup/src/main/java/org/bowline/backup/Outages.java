package org.bowline.backup;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.Audit;
import org.bowline.api.identity.BackupPart;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets a site backup outlast a brief outage of the cluster or of another host. */
final class Outages {
    private static final Logger LOG = LoggerFactory.getLogger(Outages.class);
    private static final Duration FIRST_DELAY = Duration.ofSeconds(1);
    private static final int MAX_RETRIES = 7; // the delays double, and add up to two minutes
    private static final int UNAVAILABLE = 503;

    private Outages() {}

    /** Prepares the parts, and returns what the backup will lack. */
    static List<String> prepare(List<BackupPart> parts, BackupScope scope) throws IOException {
        List<String> gaps = new ArrayList<>();
        for (BackupPart part : parts) {
            try {
                retry(part, part::prepareBackup, () -> true);
            } catch (IOException e) {
                if (!scope.allowsGaps() || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                LOG.warn("Cannot back up all of {}; will try what is available: {}", part.directory(), e.getMessage());
                gaps.addAll(part.prepareIncompleteBackup());
            }
        }
        return gaps;
    }

    /**
     * Runs one step of a part. Only {@code SITE} parts are retried, because the others depend on this host alone.
     *
     * @param repeatable returns whether the failed attempt has left the backup untouched
     */
    static void retry(BackupPart part, Audit.Work step, BooleanSupplier repeatable) throws IOException {
        for (int retries = 0; ; retries++) {
            try {
                step.run();
                return;
            } catch (IOException e) {
                boolean mayRetry = part.kind() == BackupPart.Kind.SITE && retries < MAX_RETRIES;
                if (!mayRetry || !isTemporary(e) || !repeatable.getAsBoolean()) {
                    throw e;
                }
                LOG.warn("Cannot back up {}; will retry: {}", part.directory(), e.getMessage());
            }
            sleep(FIRST_DELAY.multipliedBy(1L << retries));
        }
    }

    private static boolean isTemporary(IOException e) {
        return !(e instanceof RefusedException refused) || refused.refusal().status() == UNAVAILABLE;
    }

    private static void sleep(Duration delay) throws InterruptedIOException {
        try {
            Thread.sleep(delay.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("The backup was interrupted");
        }
    }
}
