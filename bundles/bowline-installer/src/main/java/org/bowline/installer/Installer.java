package org.bowline.installer;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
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
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.runtime.ServiceComponentRuntime;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out the orders in {@code <data>/update}. The service wakes it when there is something new; it looks by itself
 * once a second, and less often after a minute in which no service came or went. Owns two threads:
 * {@code bowline-installer-watch}, which decides, and {@code bowline-installer}, on which the features service is
 * called.
 *
 * <p>Its bundle starts at level 20: after the features service (15), before every module (30), so that it is there when
 * a module hangs at the start of the agent.
 */
@Component(service = Runnable.class, immediate = true, property = "bowline.installer=wake")
public final class Installer implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(Installer.class);
    private static final Duration STOP = Duration.ofSeconds(5);
    private static final Duration AFTER_TROUBLE = Duration.ofSeconds(5);
    private static final Duration IDLE = Duration.ofSeconds(10);
    private static final int IDLE_ROUNDS = 12; // from one look at all components to the next; a look takes 5 ms

    private final BundleContext context;
    private final FeaturesService service;
    private final JvmAgentProcess jvm;
    private final Optional<ClassArchive> classes;
    private final FeatureServiceCalls calls = new FeatureServiceCalls();
    private final InstalledFeatures karaf;
    private final FeatureInstaller changes;
    private final InstallerStateMachine machine;
    private final FailedComponentRestarter failed;
    private final StartupProblems problems;
    private final Semaphore wakes = new Semaphore(0);
    private final Thread thread = new NamedThreads("bowline-installer-watch", 0).newThread(this::watch);
    private final DeploymentListener killer = this::killIfWanted;
    private final ServiceListener services = event -> endIdling();
    private final IdleDetector activity = new IdleDetector(Duration.ofMinutes(1), System::nanoTime);
    private String trouble = ""; // as it was logged last; only the watching thread uses it

    @Activate
    public Installer(
            BundleContext context, @Reference FeaturesService service, @Reference ServiceComponentRuntime components) {
        this.context = context;
        this.service = service;
        String data = context.getProperty("bowline.data");
        if (data == null) {
            throw new IllegalStateException("bowline.data is not set: the launcher sets it");
        }
        this.jvm = new JvmAgentProcess(
                context.getBundle(Constants.SYSTEM_BUNDLE_LOCATION),
                context.getProperty("bowline.installer.halt"),
                context.getProperty("bowline.launcher"));
        this.classes = Optional.ofNullable(context.getProperty("bowline.classes"))
                .map(Path::of)
                .map(ClassArchive::new);
        this.karaf = new KarafFeatures(context, service, components);
        this.changes = new FeatureInstaller(karaf, calls, jvm, InstallerClock.SYSTEM);
        this.machine = new InstallerStateMachine(
                karaf,
                changes,
                new UpdateFolder(Path.of(data).resolve("update")),
                new AgentHomes(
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
        thread.start();
    }

    @Deactivate
    void stop() throws InterruptedException {
        service.unregisterListener(killer);
        context.removeServiceListener(services);
        thread.interrupt();
        thread.join(STOP.toMillis());
        calls.close();
        if (karaf.ending() && machine.rests()) {
            classes.ifPresent(ClassArchive::write);
        }
    }

    /** There is something new in the folder. Returns at once. */
    @Override
    public void run() {
        activity.touch();
        wakes.release();
    }

    /** A component that was started or stopped may have failed. */
    private void endIdling() {
        if (activity.touch()) {
            wakes.release();
        }
    }

    private void watch() {
        try {
            for (long round = 0; !Thread.interrupted(); round++) {
                Duration pause = step();
                if (!activity.isIdle() || !machine.rests() || round % IDLE_ROUNDS == 0) {
                    problems.set(machine.phase().open() ? "" : retryFailed());
                }
                if (machine.rests()) {
                    problems.started();
                }
                jvm.endWithoutLauncher();
                if (!machine.rests() || !trouble.isEmpty() || problems.any()) {
                    activity.touch();
                }
                wakes.tryAcquire((activity.isIdle() ? IDLE : pause).toMillis(), TimeUnit.MILLISECONDS);
                wakes.drainPermits();
            }
        } catch (InterruptedException e) {
            LOG.debug("The installer ends", e);
        }
    }

    /** What fails decides about an order: until then, nothing is tried again. */
    private String retryFailed() {
        return karaf.ending() ? "" : failed.retry(karaf.look(Set.of()));
    }

    /** Does what there is to do now; answers how long to wait after it. */
    private Duration step() throws InterruptedException {
        try {
            machine.step();
            trouble = "";
            return machine.pause();
        } catch (RuntimeException e) {
            String reason = FailureReasons.of(e);
            if (!reason.equals(trouble)) { // a full disk is full for hours
                LOG.error("The installer could not go on, and tries again", e);
            }
            trouble = reason;
            return AFTER_TROUBLE;
        }
    }

    /** Only while an order is installed: at the start of the agent the product's own features are installed too. */
    private void killIfWanted(DeploymentEvent event) {
        if (event == DeploymentEvent.BUNDLES_INSTALLED && changes.calling()) {
            jvm.at("in-call");
        }
    }
}
