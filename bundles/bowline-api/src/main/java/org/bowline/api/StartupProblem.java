package org.bowline.api;

import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Explains why a module is unavailable. The installer publishes this information as a service that uses only JDK types,
 * because the installer must keep working while this API is being replaced.
 */
public final class StartupProblem {
    /** The service filter that selects the installer's status service, which is a {@link Supplier}. */
    public static final String INSTALLER_FILTER = "(bowline.installer=hindrance)";

    /**
     * The service property that identifies a {@link Supplier} of startup problems. A module that starts in a background
     * thread registers such a supplier. The supplier returns an empty string if there is no problem.
     */
    public static final String MODULE_PROPERTY = "bowline.hindrance";

    /** The property of that supplier that is true until its module and the modules that need it have started. */
    public static final String STARTING_PROPERTY = "bowline.starting";

    /** The service filter that selects the suppliers of the modules that are still starting. */
    public static final String STARTING_FILTER = "(" + STARTING_PROPERTY + "=true)";

    private StartupProblem() {}

    /**
     * Returns a description of the problem that prevents a module from starting, or an empty string if there is none.
     *
     * @param installer the installer's status service, or null if it is unavailable
     */
    public static String description(@Nullable Supplier<?> installer) {
        return statusValue(installer, "trouble");
    }

    /** Returns whether modules are currently being replaced. */
    public static boolean isUpdating(@Nullable Supplier<?> installer) {
        return Boolean.parseBoolean(statusValue(installer, "updating"));
    }

    /**
     * Returns the refusal for a request that needs an unavailable module.
     *
     * @param part a description of the module or service, used as the subject of the message
     */
    public static RefusedException refusal(@Nullable Supplier<?> installer, String part) {
        if (isUpdating(installer)) {
            return new RefusedException(Refusal.BEING_UPDATED, part + " is being updated");
        }
        String problem = description(installer);
        return problem.isEmpty()
                ? new RefusedException(Refusal.STARTING, part + " is not available yet")
                : new RefusedException(Refusal.CANNOT_START, problem);
    }

    private static String statusValue(@Nullable Supplier<?> installer, String key) {
        return installer != null && installer.get() instanceof Map<?, ?> status ? String.valueOf(status.get(key)) : "";
    }
}
