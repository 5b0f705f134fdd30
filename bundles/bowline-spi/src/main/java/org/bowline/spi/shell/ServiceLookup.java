package org.bowline.spi.shell;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.bowline.api.StartupProblem;
import org.bowline.api.audit.Audit;
import org.bowline.api.audit.AuditEvent;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.InvalidSyntaxException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks up the current services of other modules. Commands do not use injection, because Karaf would unregister them
 * all whenever a module is missing. That could happen while a command is waiting for an update that replaces the
 * module.
 */
public record ServiceLookup(BundleContext bundles) {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceLookup.class);

    /** Returns a lookup through this bundle, which keeps working when the command's own module stops. */
    ServiceLookup independentOfCaller() {
        Bundle own = FrameworkUtil.getBundle(ServiceLookup.class);
        BundleContext context = own == null ? null : own.getBundleContext();
        return context == null ? this : new ServiceLookup(context);
    }

    /** Returns all services of the given type. */
    public <T> List<T> all(Class<T> type) {
        return all(type, null);
    }

    private <T> List<T> all(Class<T> type, @Nullable String filter) {
        try {
            return bundles.getServiceReferences(type, filter).stream()
                    .map(bundles::getService)
                    .filter(Objects::nonNull)
                    .toList();
        } catch (InvalidSyntaxException e) {
            throw new IllegalArgumentException("filter " + filter, e);
        } catch (IllegalStateException e) {
            return List.of(); // this module itself is being replaced
        }
    }

    /** Returns the service of the given type; empty while its module is unavailable. */
    public <T> Optional<T> find(Class<T> type) {
        return all(type).stream().findFirst();
    }

    /**
     * Writes an event to the audit log. While the audit module is unavailable, the event is written only to the agent's
     * log.
     */
    public void record(AuditEvent event) {
        // A disconnecting client interrupts this thread, and a pending interrupt would close the audit file.
        boolean interrupted = Thread.interrupted();
        try {
            independentOfCaller() // a session can end after its module has stopped
                    .find(Audit.class)
                    .ifPresentOrElse(
                            audit -> audit.record(event),
                            () -> LOG.warn(
                                    "The audit log is unavailable, so {} was not recorded: {}",
                                    event.action(),
                                    event.detail()));
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** The installer's service, for {@link StartupProblem}; null if there is none. */
    public @Nullable Supplier<?> installer() {
        return all(Supplier.class, StartupProblem.INSTALLER_FILTER).stream()
                .findFirst()
                .orElse(null);
    }

    /** Applies a query to all services of the given type, skipping any whose module stops during the call. */
    public <T, R> Stream<R> query(Class<T> type, Function<T, R> query) {
        return all(type).stream().flatMap(service -> {
            try {
                return Stream.of(query.apply(service));
            } catch (IllegalStateException e) {
                return Stream.empty();
            }
        });
    }
}
