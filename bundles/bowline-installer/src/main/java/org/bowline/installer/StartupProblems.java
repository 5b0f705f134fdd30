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
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes why the agent does not work: to the other modules by a service, a {@link Supplier} of a map with the
 * property {@code bowline.installer=hindrance}, and to {@code bin/bowline}, for which no shell may be open yet, by the
 * file {@code run/trouble}. A module that starts on a thread of its own says what is in its way by a supplier of text
 * with the property {@code bowline.hindrance}. That has {@code bowline.starting=true} until the module has started.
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
    private volatile String trouble = "";

    /**
     * @param context of this bundle
     * @param base the agent's folder
     */
    StartupProblems(BundleContext context, Path base) {
        this.context = context;
        this.base = base;
        this.file = base.resolve("run/trouble");
    }

    /**
     * Offers the service; the framework unregisters it when this bundle stops.
     *
     * @param updating whether modules are being replaced; asked at each call, because the installer's thread is busy
     *     then
     */
    void offer(BooleanSupplier updating) {
        Supplier<Map<String, String>> service =
                () -> Map.of("updating", Boolean.toString(updating.getAsBoolean()), "trouble", trouble);
        context.registerService(Supplier.class, service, new Hashtable<>(Map.of("bowline.installer", "hindrance")));
    }

    /**
     * Takes what is true now.
     *
     * @param failed why components cannot start; empty if all can
     */
    void set(String failed) {
        List<String> all = new ArrayList<>(failed.isEmpty() ? List.of() : List.of(failed));
        all.addAll(ofModules());
        trouble = FailureReasons.withFix(String.join("; ", all), base);
        if (!trouble.equals(written)) {
            write(trouble);
        }
    }

    /**
     * All bundles have started. Once their modules have too, or one of them cannot, it tells scripts so by the file
     * {@code run/started}. The launcher deletes that.
     */
    void started() {
        if (!started && (any() || suppliers(STARTING).isEmpty())) {
            started = true;
            try {
                Files.writeString(base.resolve("run/started"), "");
            } catch (IOException e) {
                LOG.debug("Scripts do not learn of the start: the disk may be full", e);
            }
        }
    }

    /** Whether something is in the agent's way. */
    boolean any() {
        return !trouble.isEmpty();
    }

    private List<String> ofModules() {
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

    private void write(String trouble) {
        try {
            if (trouble.isEmpty()) {
                Files.deleteIfExists(file);
            } else {
                Files.writeString(file, trouble + "\n");
            }
            written = trouble;
        } catch (IOException e) {
            LOG.debug("bin/bowline does not learn of it: the disk may be full", e);
        }
    }
}
