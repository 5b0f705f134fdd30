package org.bowline.cli;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a command waiting while its agent restarts, as it does during its own update. The agent names a command that
 * continues the wait, and the client runs that command once it can connect again. Not thread-safe.
 */
final class Resumption {
    /** Covers the trial of a new agent that does not start, and the return to the old one. */
    static final Duration RESTART_TIMEOUT = Duration.ofMinutes(10);

    private static final long RETRY_MILLIS = 500;

    private final Duration timeout;
    private List<String> command = List.of();
    private @Nullable Long lostAt; // a nanoTime value; null while the agent answers

    /** @param timeout how long the agent may be unreachable */
    Resumption(Duration timeout) {
        this.timeout = timeout;
    }

    /** Remembers the agent's choice, unless it names a local file, which the user has not chosen to send. */
    void offer(List<String> words) {
        if (NamedFiles.of(words).isEmpty()) {
            command = words;
            lostAt = null;
        }
    }

    /** Returns whether a lost connection leads to another attempt. */
    boolean isPossible() {
        return !command.isEmpty();
    }

    /** Runs a command, resumes it as often as necessary, and returns the exit code. */
    int run(AgentClient agent, List<String> requested, OutputStream out) {
        while (true) {
            try {
                return agent.run(isPossible() ? command : requested, out, this);
            } catch (IOException e) {
                if (!isPossible() || isRefusal(e) || !awaitRetry()) {
                    return agent.report(e);
                }
            }
        }
    }

    private static boolean isRefusal(IOException failure) {
        return failure instanceof CliException known && known.code() != ExitCode.NO_AGENT;
    }

    /** Pauses before the next attempt. Returns false if the agent has been unreachable for too long. */
    private boolean awaitRetry() {
        if (lostAt == null) {
            System.err.println("The agent is restarting. Waiting for it to come back.");
            lostAt = System.nanoTime();
        }
        try {
            Thread.sleep(RETRY_MILLIS);
            return System.nanoTime() - lostAt < timeout.toNanos();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
