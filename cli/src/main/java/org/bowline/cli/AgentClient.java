package org.bowline.cli;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/** A way to reach an agent's shell. */
interface AgentClient {
    /**
     * Connects, runs a command, and returns its exit code.
     *
     * @param command the command and its arguments; empty for an interactive session
     * @param out receives the standard output; not closed
     * @param resumption receives the command that continues this one after a restart of the agent
     * @throws IOException if the agent is unreachable, or if the connection was lost and the command can be resumed
     */
    int run(List<String> command, OutputStream out, Resumption resumption) throws IOException;

    /** Explains on standard error why {@link #run} has failed, and returns the exit code. */
    int report(IOException failure);
}
