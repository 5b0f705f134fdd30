package org.bowline.backup;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;
import org.bowline.api.Actor;
import org.bowline.api.RefusedException;

/** Writes and verifies scheduled backups. Calls block until the backup has ended. Thread-safe. */
final class ScheduledWriter {
    private final Backups backups;
    private final BackupAttempts attempts;
    private volatile boolean closed;

    ScheduledWriter(Backups backups, BackupAttempts attempts) {
        this.backups = backups;
        this.attempts = attempts;
    }

    /** Makes a running backup fail at its next write. */
    void close() {
        closed = true;
    }

    /**
     * Adds a backup to the directory, and returns the record that follows the given one.
     *
     * @param scope {@link BackupScope#SCHEDULED_SITE} or {@link BackupScope#REPEATED_SITE}
     */
    LastBackup write(BackupScope scope, BackupDirectory directory, BackupSettings.Values values, LastBackup last)
            throws IOException {
        if (values.keys().isEmpty()) {
            throw new RefusedException(Backups.NO_KEY, "The site has no backup key");
        }
        Instant start = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        BackupDirectory.Added added = backups.parts.runSiteBackup(() -> writeVerified(scope, directory, values));
        Instant verified = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        String gaps = String.join(" ", added.gaps());
        return new LastBackup(last.destination(), last.writer(), start, added.name(), verified, gaps, "", null);
    }

    /** The agent has none of the user's private keys, so it reads the file back with a key that it then discards. */
    private BackupDirectory.Added writeVerified(
            BackupScope scope, BackupDirectory directory, BackupSettings.Values values) throws IOException {
        BackupKey temporary = Age.generate();
        List<String> keys = Stream.concat(values.keys().stream(), Stream.of(temporary.publicKey()))
                .toList();
        BackupAttempts.Work<BackupDirectory.Added> work = progress -> directory.add(
                values.keep(),
                scope == BackupScope.REPEATED_SITE,
                out -> backups.write(scope, keys, untilClosed(progress.counting(out)), Actor.SYSTEM),
                in -> {
                    progress.beginVerification();
                    return backups.verify(in, new RestoreOptions(true, temporary.privateKey(), ""));
                });
        BackupDirectory.Added added = attempts.track(scope, work, BackupDirectory.Added::gaps);
        backups.parts.notifyWritten();
        return added;
    }

    private OutputStream untilClosed(OutputStream out) {
        return new BufferedOutputStream(out) {
            @Override
            public synchronized void write(byte[] bytes, int offset, int length) throws IOException {
                if (closed) {
                    throw new InterruptedIOException("The backup module has stopped");
                }
                super.write(bytes, offset, length);
            }
        };
    }
}
