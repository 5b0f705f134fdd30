package org.bowline.base.supervisor;

import java.io.Closeable;
import java.io.IOException;
import java.util.Optional;
import org.bowline.base.supervisor.OneShotCommand.Outcome;
import org.bowline.base.supervisor.ProcessStatus.Failure;
import org.bowline.base.thread.Backoff;

/**
 * Runs the backup command, which backs up the data before an upgrade stops the old process. The command is retried
 * until it succeeds.
 */
final class UpgradeBackup implements Closeable {
    private static final String NAME = "backup";

    private final ProcessRecords records;
    private final Backoff retries;
    private Optional<OneShotCommand> command = Optional.empty();
    private Optional<Failure> failure = Optional.empty();

    UpgradeBackup(ProcessRecords records, SupervisionPolicy limits) {
        this.records = records;
        this.retries = new Backoff(System::nanoTime, limits.pause(), limits.maxPause());
    }

    /** Performs the next step. Returns true once the backup has been taken, or if the spec needs none. */
    boolean step(ProcessSpec spec) throws IOException {
        if (spec.backup().isEmpty()) {
            return true;
        }
        if (command.isEmpty()) {
            if (retries.isDue()) {
                command = Optional.of(
                        new OneShotCommand(spec.backup().get(), spec.folder(), records, NAME, spec.secret()));
            }
            return false;
        }
        Optional<Outcome> outcome = command.get().poll();
        if (outcome.isEmpty()) {
            return false;
        }
        command = Optional.empty();
        if (!outcome.get().success()) {
            retries.recordFailure();
            String reason = "The old version is still running because the backup command of %s %s"
                    .formatted(spec.title(), outcome.get().message());
            failure = Optional.of(new Failure(reason, records.output(NAME)));
        }
        return outcome.get().success();
    }

    /** Returns the failure of the last attempt, if any. */
    Optional<Failure> failure() {
        return failure;
    }

    /** Kills the command if it is running, and clears its failures. */
    @Override
    public void close() throws IOException {
        if (command.isPresent()) {
            command.get().close();
            command = Optional.empty();
        }
        failure = Optional.empty();
        retries.reset();
    }
}
