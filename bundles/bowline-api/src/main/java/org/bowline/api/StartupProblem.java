package org.bowline.api;

import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Why a part of the agent is not there. The installer knows, and tells it by a service without a type of Bowline's,
 * since it has to live when this api does not.
 */
public final class StartupProblem {
    /** Selects the installer's service, a {@link Supplier}. */
    public static final String INSTALLER = "(bowline.installer=hindrance)";

    /**
     * The property of a {@link Supplier} of text by which a module that starts on a thread of its own tells the
     * installer what is in its way; the text is empty while nothing is.
     */
    public static final String OF_MODULE = "bowline.hindrance";

    private StartupProblem() {}

    /**
     * What has to be mended before the agent is whole, for people; empty if nothing has.
     *
     * @param installer its service; null while that is away
     */
    public static String trouble(@Nullable Supplier<?> installer) {
        return told(installer, "trouble");
    }

    /** Whether parts of the agent are being exchanged. */
    public static boolean isUpdate(@Nullable Supplier<?> installer) {
        return Boolean.parseBoolean(told(installer, "updating"));
    }

    /** What somebody is told who asks for a part that is not there. */
    public static RefusedException refusal(@Nullable Supplier<?> installer, String part) {
        if (isUpdate(installer)) {
            return new RefusedException(Refusal.BEING_UPDATED, part + " is being updated");
        }
        String trouble = trouble(installer);
        return trouble.isEmpty()
                ? new RefusedException(Refusal.STARTING, part + " is not available yet")
                : new RefusedException(Refusal.CANNOT_START, trouble);
    }

    private static String told(@Nullable Supplier<?> installer, String key) {
        return installer != null && installer.get() instanceof Map<?, ?> told ? String.valueOf(told.get(key)) : "";
    }
}
