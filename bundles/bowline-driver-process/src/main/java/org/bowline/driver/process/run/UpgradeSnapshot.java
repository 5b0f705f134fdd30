package org.bowline.driver.process.run;

import java.io.Closeable;
import java.io.IOException;
import java.util.Optional;
import org.bowline.base.thread.Backoff;
import org.bowline.driver.process.run.OneShotCommand.Outcome;
import org.bowline.driver.process.run.ProcessStatus.Failure;

/** The command that saves the data before an upgrade ends the old process. It is tried until it succeeds. */
final class UpgradeSnapshot implements Closeable {
    private static final String NAME = "snapshot";

    private final ProcessRecords records;
    private final Backoff retries;
    private Optional<OneShotCommand> command = Optional.empty();
    private Optional<Failure> failure = Optional.empty();

    UpgradeSnapshot(ProcessRecords records, SupervisionPolicy limits) {
        this.records = records;
        this.retries = new Backoff(System::nanoTime, limits.pause(), limits.longestPause());
    }

    /** Does what is next; answers whether the snapshot is taken, or the spec asks for none. */
    boolean step(ProcessSpec spec) throws IOException {
        if (spec.snapshot().isEmpty()) {
            return true;
        }
        if (command.isEmpty()) {
            if (retries.isDue()) {
                command = Optional.of(
                        new OneShotCommand(spec.snapshot().get(), spec.folder(), records, NAME, spec.secret()));
            }
            return false;
        }
        Optional<Outcome> outcome = command.get().poll();
        if (outcome.isEmpty()) {
            return false;
        }
        command = Optional.empty();
        if (!outcome.get().success()) {
            retries.failed();
            String reason = "The old version keeps running, because the snapshot before %s %s"
                    .formatted(spec.title(), outcome.get().message());
            failure = Optional.of(new Failure(reason, records.output(NAME)));
        }
        return outcome.get().success();
    }

    /** Why the last try failed; empty if none has. */
    Optional<Failure> failure() {
        return failure;
    }

    /** Ends the command if it runs, and forgets its failures. */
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
