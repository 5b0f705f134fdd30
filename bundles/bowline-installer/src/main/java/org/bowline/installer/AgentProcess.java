package org.bowline.installer;

/** Controls the agent's process. */
interface AgentProcess {
    /** The exit code that makes the launcher restart the agent. */
    int RESTART_EXIT_CODE = 75;

    /** Halts the process immediately, without stopping modules, since one may hang. The launcher restarts it. */
    void killForRestart();

    /** Starts an orderly shutdown. The launcher then restarts the agent from the installation that it selects. */
    void shutDownForRestart();

    /** Halts the process at this step if a test has requested it, to simulate a power failure. */
    void at(String step);
}
