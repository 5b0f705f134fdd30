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
 * The process of a packed agent, as its launcher started it.
 *
 * <p>For tests the system property {@code bowline.installer.halt} names a step at which the process is killed:
 * {@code before-call}, {@code in-call} (bundles are installed, none is started), {@code after-call}, {@code gate},
 * {@code installed}, {@code returning}; for another home {@code before-asking}, {@code asked}, {@code kept}.
 */
final class JvmAgentProcess implements AgentProcess {
    private static final Logger LOG = LoggerFactory.getLogger(JvmAgentProcess.class);
    private static final int KILLED = 137;
    private static final long LONGEST_STOP = 30; // seconds; a module may hang in its own

    private final Bundle framework;
    private final Optional<String> halt;
    private final Optional<Long> launcher;
    private boolean orphaned;

    /**
     * @param framework the framework: all stops with it
     * @param halt where a test wants the process to be killed
     * @param launcher process id of the launcher; none if nobody supervises
     */
    JvmAgentProcess(Bundle framework, @Nullable String halt, @Nullable String launcher) {
        this.framework = framework;
        this.halt = Optional.ofNullable(halt);
        this.launcher = Optional.ofNullable(launcher).map(Long::valueOf);
    }

    @Override
    public void killForRestart() {
        LOG.error("The agent starts again, without Karaf's cache");
        Runtime.getRuntime().halt(START_AGAIN);
    }

    @Override
    public void shutDownForRestart() {
        LOG.info("The agent ends, and starts again from another home");
        // Karaf ends the JVM with 0 as soon as its framework has stopped
        Runtime.getRuntime().addShutdownHook(new Thread(JvmAgentProcess::exitForRestart, "bowline-end"));
        NamedThreads.start("bowline-end", JvmAgentProcess::endAtLast);
        try {
            framework.stop(); // returns at once
        } catch (BundleException e) {
            throw new IllegalStateException("The agent cannot be stopped", e);
        }
    }

    private static void endAtLast() {
        try {
            TimeUnit.SECONDS.sleep(LONGEST_STOP);
        } catch (InterruptedException e) {
            LOG.debug("Nobody interrupts it; it ends all the same", e);
        }
        exitForRestart();
    }

    private static void exitForRestart() {
        Runtime.getRuntime().halt(START_AGAIN);
    }

    @Override
    public void at(String step) {
        if (haltsAt(step)) {
            Runtime.getRuntime().halt(KILLED);
        }
    }

    /** Whether a test wants the process to be killed at that step. */
    boolean haltsAt(String step) {
        return halt.filter(step::equals).isPresent();
    }

    /**
     * An agent without its launcher would not come back after an update: it ends. No module stops, as if it had been
     * killed with the launcher: what a cluster runs outlives that.
     */
    void endWithoutLauncher() {
        if (orphaned || launcher.isEmpty() || !isGone(launcher.get(), parent())) {
            return;
        }
        orphaned = true;
        LOG.warn("The launcher, process {}, is gone; the agent ends", launcher.get());
        NamedThreads.start("bowline-end", () -> System.exit(0));
    }

    /**
     * @param parent of this process; empty if it is not known, as when no file can be opened. Whose parent ended always
     *     has another.
     */
    static boolean isGone(long launcher, Optional<Long> parent) {
        return parent.isPresent() && parent.get() != launcher;
    }

    private static Optional<Long> parent() {
        return ProcessHandle.current().parent().map(ProcessHandle::pid);
    }
}
