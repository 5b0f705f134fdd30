package org.bowline.driver.process.run;

import java.io.IOException;
import java.util.Optional;

/** The log of the process: never longer than it may be, however much is written. */
final class ProcessLog {
    private final ProcessOutputFile output;
    private final SupervisionPolicy limits;
    private Optional<Long> cut = Optional.empty(); // when, by System.nanoTime
    private Optional<Long> flooded = Optional.empty();

    ProcessLog(ProcessOutputFile output, SupervisionPolicy limits) {
        this.output = output;
        this.limits = limits;
    }

    ProcessOutputFile output() {
        return output;
    }

    void keepShort() throws IOException {
        if (output.cut(limits.log())) {
            flooded = isRecent(cut) ? Optional.of(System.nanoTime()) : flooded;
            cut = Optional.of(System.nanoTime());
        }
    }

    /** Whether it was filled twice within a minute, not longer than a minute ago. */
    boolean floods() {
        return isRecent(flooded);
    }

    private boolean isRecent(Optional<Long> time) {
        return time.filter(at -> System.nanoTime() - at < limits.steady().toNanos())
                .isPresent();
    }
}
