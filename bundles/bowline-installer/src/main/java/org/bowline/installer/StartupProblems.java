package org.bowline.installer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;
import org.osgi.service.cm.ManagedService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes the problems that prevent the agent from working. Other modules read them from a service, a
 * {@link Supplier} of a map with the property {@code bowline.installer=hindrance}. {@code bin/bowline} reads them from
 * the file {@code run/trouble}, because the shell may not be available yet.
 *
 * <p>A module that starts asynchronously reports its own problems by registering a text supplier with the property
 * {@code bowline.hindrance}. That service also has the property {@code bowline.starting=true} until the module and
 * those that need it have started.
 */
final class StartupProblems {
    private static final Logger LOG = LoggerFactory.getLogger(StartupProblems.class);
    private static final String MODULES = "(bowline.hindrance=*)";
    private static final String STARTING = "(bowline.starting=true)";

    private final BundleContext context;
    private final Path base;
    private final Path file;
    private String written = "";
    private boolean started;
    private volatile String problems = "";

    /**
     * @param context the installer's bundle context
     * @param base the base directory
     */
    StartupProblems(BundleContext context, Path base) {
        this.context = context;
        this.base = base;
        this.file = base.resolve("run/trouble");
    }

    /**
     * Registers the service. The framework unregisters it when the installer stops.
     *
     * @param updating whether modules are being replaced; evaluated on each call, because the installer's thread is
     *     busy during an update
     */
    void offer(BooleanSupplier updating) {
        Supplier<Map<String, String>> service =
                () -> Map.of("updating", Boolean.toString(updating.getAsBoolean()), "trouble", problems);
        context.registerService(Supplier.class, service, new Hashtable<>(Map.of("bowline.installer", "hindrance")));
    }

    /**
     * Updates the published problems.
     *
     * @param failed why components cannot start; empty if none has failed
     */
    void set(String failed) {
        List<String> all = new ArrayList<>(failed.isEmpty() ? List.of() : List.of(failed));
        all.addAll(moduleProblems());
        problems = FailureReasons.withFix(String.join("; ", all), base);
        if (!problems.equals(written)) {
            write(problems);
        }
    }

    /**
     * Called once all OSGi bundles have started. When every module has finished starting, or one has failed, creates
     * the file {@code run/started} for use by scripts. The launcher deletes the file.
     */
    void started() {
        if (!started && (any() || suppliers(STARTING).isEmpty())) {
            started = true;
            // Configuration Admin delivers configurations in order on one thread. The web server starts on that thread,
            // and fails if a script stops the agent during its start.
            context.registerService(
                    ManagedService.class,
                    _ -> writeStartedFile(),
                    new Hashtable<>(Map.of(Constants.SERVICE_PID, "bowline.installer.started")));
        }
    }

    private void writeStartedFile() {
        try {
            Files.writeString(base.resolve("run/started"), "");
        } catch (IOException e) {
            LOG.debug("Could not write run/started; the disk may be full", e);
        }
    }

    /** Returns whether there are any problems. */
    boolean any() {
        return !problems.isEmpty();
    }

    private List<String> moduleProblems() {
        List<String> reasons = new ArrayList<>();
        for (ServiceReference<?> service : suppliers(MODULES)) {
            if (context.getService(service) instanceof Supplier<?> supplier) {
                reasons.add(String.valueOf(supplier.get()));
                context.ungetService(service);
            }
        }
        reasons.removeIf(String::isEmpty);
        return reasons;
    }

    private Collection<? extends ServiceReference<?>> suppliers(String filter) {
        try {
            return context.getServiceReferences(Supplier.class, filter);
        } catch (InvalidSyntaxException e) {
            throw new IllegalStateException(filter, e);
        }
    }

    private void write(String problems) {
        try {
            if (problems.isEmpty()) {
                Files.deleteIfExists(file);
            } else {
                Files.writeString(file, problems + "\n");
            }
            written = problems;
        } catch (IOException e) {
            LOG.debug("Could not update run/trouble; the disk may be full", e);
        }
    }
}
