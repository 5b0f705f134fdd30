package org.bowline.applications.plan;

import java.net.HttpURLConnection;
import java.util.regex.Pattern;
import org.bowline.base.application.ObjectKey;

/**
 * The API server's response to a failed dry run.
 *
 * @param message may quote secret values
 * @param oldSchema whether the cluster has checked the object against another definition than the chart's
 */
record Rejection(ObjectKey object, int status, String message, boolean hook, boolean oldSchema) {
    private static final int UNPROCESSABLE = 422;
    private static final Pattern IMMUTABLE = Pattern.compile(
            "immutable|updates to statefulset spec|(may not|cannot) change|pod updates may not|storedVersions");

    /** The server reports a field that is unknown or has the wrong type as its own error. */
    boolean isInvalid() {
        boolean malformed = status == HttpURLConnection.HTTP_BAD_REQUEST || message.contains("typed patch object");
        return (status == UNPROCESSABLE || malformed) && !message.contains("admission webhook");
    }

    boolean isImmutable() {
        return IMMUTABLE.matcher(message).find();
    }

    /**
     * Hooks may delete or migrate what cannot be changed, and may upgrade a definition. If the object is a hook itself,
     * an earlier one or an operator may do so.
     *
     * @param hasHooks whether a Job or a Pod runs before Helm changes the other objects
     */
    boolean isCertain(boolean hasHooks) {
        boolean mayBePrepared = hook || hasHooks;
        boolean mayBeRenamed = object.name().contains("1") // Helm renders .Release.Revision as 1 here
                && !object.kind().equals(ObjectKey.DEFINITION);
        boolean avoidable = isImmutable() ? mayBePrepared || mayBeRenamed : mayBePrepared && oldSchema;
        return isInvalid() && !avoidable;
    }
}
