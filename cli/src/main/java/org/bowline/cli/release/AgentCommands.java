package org.bowline.cli.release;

import java.io.OutputStream;
import java.util.List;

/** Runs commands in the shell of an agent. */
@FunctionalInterface
public interface AgentCommands {
    /**
     * Runs one and waits for its end. Its errors, and why the agent cannot be reached, go to standard error.
     *
     * @param out gets its standard output; stays open
     * @return its exit code
     */
    int run(List<String> command, OutputStream out);
}
