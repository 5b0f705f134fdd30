package org.bowline.installer;

/** Controls the agent's process. */
interface AgentProcess {
    /** The exit code that makes the launcher restart the agent. */
    int RESTART_EXIT_CODE = 75;

    /**
     * Halts the process immediately, so that the launcher restarts it. Modules are not stopped, because one of them may
     * be stuck.
     */
    void killForRestart();

    /** Starts an orderly shutdown. The launcher then selects an installation and restarts the agent from it. */
    void shutDownForRestart();

    /** Simulates a power failure by halting the process, if a test has requested a halt at this step. */
    void at(String step);
}
