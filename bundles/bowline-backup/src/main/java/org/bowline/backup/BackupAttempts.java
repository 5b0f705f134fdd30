package org.bowline.backup;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.FileSystemException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.bowline.api.Actor;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.operation.Operation;
import org.bowline.api.operation.Operations;
import org.bowline.backup.BackupAttempt.State;
import org.bowline.base.event.ChangeListeners;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Tracks the backups that this host writes, because a browser tells a page nothing about a download. They are kept in
 * memory only; the audit log has the history. Thread-safe.
 */
@Component(service = {BackupAttempts.class, Operations.class})
public final class BackupAttempts implements Operations {
    private static final int MAX_FINISHED = 5;
    private static final RefusalType NOT_CANCELLABLE = RefusalType.of(
            "backup-not-cancellable",
            409,
            "A backup is not cancelled like other operations",
            "Stop the download or the command that started it. A scheduled backup runs to its end.");

    /** Writes a backup, and returns what is missing or outdated in it. */
    interface Writer {
        List<String> write(OutputStream out) throws IOException;
    }

    /** Writes a backup, and may then verify it. */
    interface Work<T> {
        T run(Progress progress) throws IOException;
    }

    /** Receives the progress of a backup. */
    interface Progress {
        /** Returns a stream that counts what is written to the target. */
        OutputStream counting(OutputStream target);

        void beginVerification();
    }

    private final List<Tracked> attempts = new CopyOnWriteArrayList<>();
    private final ChangeListeners listeners = new ChangeListeners();
    private final ToLongFunction<BackupScope> sizes;

    @Activate
    public BackupAttempts(@Reference Backups backups) {
        this(backups.parts::estimateSize);
    }

    /** @param sizes estimates the bytes of a backup that has been prepared; must not block */
    BackupAttempts(ToLongFunction<BackupScope> sizes) {
        this.sizes = sizes;
    }

    private final class Tracked implements Progress {
        private final String id = UUID.randomUUID().toString();
        private final Instant started = Instant.now();
        private final BackupScope scope;
        private final AtomicLong bytes = new AtomicLong();
        private volatile Instant changed = started; // when the current step began, or the backup ended
        private volatile long estimate; // bytes
        private volatile boolean verifying;
        private volatile List<String> gaps = List.of();
        private volatile @Nullable String failure; // null while running, and empty after success

        Tracked(BackupScope scope) {
            this.scope = scope;
        }

        @Override
        public void beginVerification() {
            verifying = true;
            changed = Instant.now();
            listeners.notifyListeners();
        }

        @Override
        public OutputStream counting(OutputStream target) {
            return new FilterOutputStream(target) {
                @Override
                public void write(int value) throws IOException {
                    out.write(value);
                    count(1);
                }

                @Override
                public void write(byte[] buffer, int offset, int length) throws IOException {
                    out.write(buffer, offset, length);
                    count(length);
                }
            };
        }

        private void count(int length) {
            if (bytes.getAndAdd(length) == 0) {
                estimate = sizes.applyAsLong(scope);
                changed = Instant.now();
                listeners.notifyListeners();
            }
        }

        BackupAttempt view() {
            String outcome = failure;
            long written = bytes.get();
            boolean scheduled = scope.isScheduled();
            if (outcome == null) {
                State begun = verifying ? State.VERIFYING : State.WRITING;
                State state = written == 0 ? State.PREPARING : begun;
                Optional<Long> total = Optional.of(estimate).filter(size -> size > written && !verifying);
                return new BackupAttempt(id, scope.isSite(), scheduled, state, written, total, "", List.of());
            }
            State state = outcome.isEmpty() ? State.WRITTEN : State.FAILED;
            return new BackupAttempt(id, scope.isSite(), scheduled, state, written, Optional.empty(), outcome, gaps);
        }
    }

    /** Runs a writer on the calling thread, and returns its result. Does not close the stream. */
    List<String> track(BackupScope scope, OutputStream out, Writer writer) throws IOException {
        return track(scope, progress -> writer.write(progress.counting(out)), gaps -> gaps);
    }

    /**
     * Does not keep a scheduled backup that has only been postponed.
     *
     * @param gapsOf returns what is missing or outdated in the result
     */
    <T> T track(BackupScope scope, Work<T> work, Function<T, List<String>> gapsOf) throws IOException {
        Tracked attempt = new Tracked(scope);
        attempts.add(0, attempt);
        listeners.notifyListeners();
        String failure = "An internal error occurred. See the agent's log";
        try {
            T result = work.run(attempt);
            attempt.gaps = List.copyOf(gapsOf.apply(result));
            failure = "";
            return result;
        } catch (IOException e) {
            failure = describe(e);
            if (scope.isPostponedBy(e)) {
                attempts.remove(attempt);
            }
            throw e;
        } finally {
            attempt.changed = Instant.now();
            attempt.failure = failure;
            attempts.removeAll(attempts.stream()
                    .filter(one -> one != attempt && one.failure != null)
                    .skip(MAX_FINISHED - 1L)
                    .toList());
            listeners.notifyListeners();
        }
    }

    /** Returns all running backups and the last few finished ones, newest first. Does not block. */
    List<BackupAttempt> list() {
        return attempts.stream().map(Tracked::view).toList();
    }

    /** Lists the site backups. A host backup takes only a moment. */
    @Override
    public List<Operation> operations() {
        return attempts.stream()
                .filter(attempt -> attempt.scope.isSite())
                .map(attempt -> attempt.view().toOperation(attempt.started, attempt.changed))
                .toList();
    }

    @Override
    public void cancel(String id, Actor actor) throws RefusedException {
        throw new RefusedException(NOT_CANCELLABLE, "The backup " + id + " cannot be cancelled here");
    }

    @Override
    public Subscription watch(Runnable changed) {
        return listeners.watch(changed);
    }

    /** Returns the cause of a failure for the user. It is never empty. */
    static String describe(IOException e) {
        if (e instanceof ClosedByInterruptException) {
            return "The backup was interrupted";
        }
        String message = e instanceof RefusedException refused ? refused.detail() : e.getMessage();
        return message == null || message.isEmpty() || e instanceof FileSystemException ? e.toString() : message;
    }
}
