package org.bowline.installer;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.bowline.base.thread.NamedThreads;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The process of a packaged agent that was started by the launcher.
 *
 * <p>Tests can set the system property {@code bowline.installer.halt} to the step at which the process is killed:
 * {@code before-call}, {@code in-call} (OSGi bundles are installed but not started), {@code after-call}, {@code gate},
 * {@code installed} or {@code returning}. Agent updates add {@code before-asking}, {@code asked} and {@code kept}.
 */
final class JvmAgentProcess implements AgentProcess {
    private static final Logger LOG = LoggerFactory.getLogger(JvmAgentProcess.class);
    private static final int KILLED = 137;
    private static final long STOP_TIMEOUT = 30; // seconds; a module may hang while stopping

    private final Bundle framework;
    private final Optional<String> halt;
    private final Optional<Long> launcher;
    private boolean orphaned;

    /**
     * @param framework the system bundle; stopping it stops the agent
     * @param halt the step at which a test kills the process
     * @param launcher the launcher's process ID; null if the agent is not supervised
     */
    JvmAgentProcess(Bundle framework, @Nullable String halt, @Nullable String launcher) {
        this.framework = framework;
        this.halt = Optional.ofNullable(halt);
        this.launcher = Optional.ofNullable(launcher).map(Long::valueOf);
    }

    @Override
    public void killForRestart() {
        LOG.error("Restarting the agent without Karaf's cache");
        Runtime.getRuntime().halt(RESTART_EXIT_CODE);
    }

    @Override
    public void shutDownForRestart() {
        LOG.info("Restarting the agent from another installation directory");
        // Karaf exits with code 0 when the framework stops, so override the exit code
        Runtime.getRuntime().addShutdownHook(new Thread(JvmAgentProcess::exitForRestart, "bowline-end"));
        NamedThreads.start("bowline-end", JvmAgentProcess::exitAfterTimeout);
        try {
            framework.stop(); // does not block
        } catch (BundleException e) {
            throw new IllegalStateException("The agent cannot be stopped", e);
        }
    }

    private static void exitAfterTimeout() {
        try {
            TimeUnit.SECONDS.sleep(STOP_TIMEOUT);
        } catch (InterruptedException e) {
            LOG.debug("Interrupted while waiting for shutdown; exiting now", e);
        }
        exitForRestart();
    }

    private static void exitForRestart() {
        Runtime.getRuntime().halt(RESTART_EXIT_CODE);
    }

    @Override
    public void at(String step) {
        if (haltsAt(step)) {
            Runtime.getRuntime().halt(KILLED);
        }
    }

    /** Returns whether a test has requested that the process be killed at the given step. */
    boolean haltsAt(String step) {
        return halt.filter(step::equals).isPresent();
    }

    /**
     * Exits if the launcher has died, because nothing would restart the agent after an update. The modules are not
     * stopped, as if the agent had also been killed, so cluster workloads keep running.
     */
    void exitIfOrphaned() {
        if (orphaned || launcher.isEmpty() || !isGone(launcher.get(), parent())) {
            return;
        }
        orphaned = true;
        LOG.warn("The launcher (process {}) has exited; stopping the agent", launcher.get());
        NamedThreads.start("bowline-end", () -> System.exit(0));
    }

    /**
     * @param parent the ID of this process's parent; empty if unknown, for example when no file can be opened. An
     *     orphaned process always gets a new parent.
     */
    static boolean isGone(long launcher, Optional<Long> parent) {
        return parent.isPresent() && parent.get() != launcher;
    }

    private static Optional<Long> parent() {
        return ProcessHandle.current().parent().map(ProcessHandle::pid);
    }
}
