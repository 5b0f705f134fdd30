package org.bowline.cli.release;

import java.io.OutputStream;
import java.util.List;

/** Runs commands in the shell of an agent. */
@FunctionalInterface
public interface AgentCommands {
    /**
     * Runs a command and waits for it to finish. Command errors and connection errors go to standard error.
     *
     * @param out receives the command's standard output; not closed
     * @return the exit code
     */
    int run(List<String> command, OutputStream out);
}
