package org.bowline.installer;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.karaf.features.DeploymentEvent;
import org.apache.karaf.features.DeploymentListener;
import org.apache.karaf.features.FeaturesService;
import org.bowline.base.thread.IdleDetector;
import org.bowline.base.thread.NamedThreads;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceListener;
import org.osgi.framework.SynchronousBundleListener;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.runtime.ServiceComponentRuntime;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes the install requests in {@code <data>/update}. Calling {@link #run} wakes the installer. The installer also
 * polls once a second, or less often when no service has changed for a minute. Owns two threads:
 * {@code bowline-installer-watch} runs the state machine, and {@code bowline-installer} calls the features service.
 *
 * <p>This OSGi bundle has start level 20, after the features service (15) and before all modules (30), so that it is
 * already running if a module hangs during startup.
 */
@Component(service = Runnable.class, immediate = true, property = "bowline.installer=wake")
public final class Installer implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(Installer.class);
    private static final Duration STOP = Duration.ofSeconds(5);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(5);
    private static final Duration IDLE = Duration.ofSeconds(10);
    private static final int IDLE_ROUNDS = 12; // rounds between component checks while idle; a check takes 5 ms

    private final BundleContext context;
    private final FeaturesService service;
    private final JvmAgentProcess jvm;
    private final FeatureServiceCalls calls = new FeatureServiceCalls(System::nanoTime);
    private final SynchronousBundleListener bundles = event -> calls.onProgress();
    private final InstalledFeatures karaf;
    private final FeatureInstaller changes;
    private final InstallerStateMachine machine;
    private final FailedComponentRestarter failed;
    private final StartupProblems problems;
    private final Semaphore wakes = new Semaphore(0);
    private final Thread thread = new NamedThreads("bowline-installer-watch", 0).newThread(this::watch);
    private final DeploymentListener killer = this::haltIfRequested;
    private final ServiceListener services = event -> endIdling();
    private final IdleDetector activity = new IdleDetector(Duration.ofMinutes(1), System::nanoTime);
    private String lastError = ""; // the last logged error; used only by the watch thread

    @Activate
    public Installer(
            BundleContext context, @Reference FeaturesService service, @Reference ServiceComponentRuntime components) {
        this.context = context;
        this.service = service;
        String data = context.getProperty("bowline.data");
        if (data == null) {
            throw new IllegalStateException("bowline.data is not set; start the agent with its launcher");
        }
        this.jvm = new JvmAgentProcess(
                context.getBundle(Constants.SYSTEM_BUNDLE_LOCATION),
                context.getProperty("bowline.installer.halt"),
                context.getProperty("bowline.launcher"));
        this.karaf = new KarafFeatures(context, service, components);
        this.changes = new FeatureInstaller(karaf, calls, jvm, InstallerClock.SYSTEM);
        this.machine = new InstallerStateMachine(
                karaf,
                changes,
                new UpdateFolder(Path.of(data).resolve("update")),
                new AgentInstallations(
                        Path.of(data).resolve("releases"),
                        context.getProperty("bowline.release"),
                        context.getProperty("bowline.trial")),
                jvm,
                InstallerClock.SYSTEM,
                context.getBundle().getVersion().toString());
        Path base = Path.of(String.valueOf(context.getProperty("bowline.base")));
        this.failed = new FailedComponentRestarter(karaf, InstallerClock.SYSTEM, base);
        this.problems = new StartupProblems(context, base);
    }

    @Activate
    void start() {
        if (jvm.haltsAt("in-call")) {
            service.registerListener(killer);
        }
        problems.offer(() -> machine.phase().replacesModules());
        context.addServiceListener(services);
        context.addBundleListener(bundles);
        thread.start();
    }

    @Deactivate
    void stop() throws InterruptedException {
        service.unregisterListener(killer);
        context.removeServiceListener(services);
        context.removeBundleListener(bundles);
        thread.interrupt();
        thread.join(STOP.toMillis());
        calls.close();
    }

    /** Signals that the update directory has changed. Does not block. */
    @Override
    public void run() {
        activity.touch();
        wakes.release();
    }

    /** Resumes frequent polling after a service event, because a component may have failed. */
    private void endIdling() {
        if (activity.touch()) {
            wakes.release();
        }
    }

    private void watch() {
        try {
            for (long round = 0; !Thread.interrupted(); round++) {
                Duration pause = step();
                if (!activity.isIdle() || !machine.isIdle() || round % IDLE_ROUNDS == 0) {
                    problems.set(machine.phase().isUnfinished() ? "" : retryFailed());
                }
                if (machine.isIdle()) {
                    problems.started();
                }
                jvm.exitIfOrphaned();
                if (!machine.isIdle() || !lastError.isEmpty() || problems.any()) {
                    activity.touch();
                }
                wakes.tryAcquire((activity.isIdle() ? IDLE : pause).toMillis(), TimeUnit.MILLISECONDS);
                wakes.drainPermits();
            }
        } catch (InterruptedException e) {
            LOG.debug("The installer is stopping", e);
        }
    }

    /**
     * Restarts failed components. Not called while a request is in progress, when a failure must trigger a rollback
     * instead.
     */
    private String retryFailed() {
        return karaf.ending() ? "" : failed.retry(karaf.snapshot(Set.of()));
    }

    /** Performs one step and returns the delay until the next one. */
    private Duration step() throws InterruptedException {
        try {
            machine.step();
            lastError = "";
            return machine.pause();
        } catch (RuntimeException e) {
            String reason = FailureReasons.of(e);
            if (!reason.equals(lastError)) { // log a persistent error, such as a full disk, only once
                LOG.error("An installer step failed; retrying", e);
            }
            lastError = reason;
            return RETRY_DELAY;
        }
    }

    /**
     * Halts the process if a test has asked for it. This applies only during an install request, because the same event
     * is also fired when the agent's built-in features are installed.
     */
    private void haltIfRequested(DeploymentEvent event) {
        if (event == DeploymentEvent.BUNDLES_INSTALLED && changes.calling()) {
            jvm.at("in-call");
        }
    }
}
