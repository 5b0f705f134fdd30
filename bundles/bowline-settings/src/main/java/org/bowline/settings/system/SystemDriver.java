package org.bowline.settings.system;

import java.io.IOException;
import org.bowline.settings.form.FormValues;

/**
 * Applies one setting to this host. A single thread calls the driver after every change, and also periodically in case
 * another program has modified the system files.
 */
@FunctionalInterface
public interface SystemDriver {
    /**
     * Applies the values. Has no effect if they are already applied.
     *
     * @param values the values, including defaults and plaintext secrets
     * @param force whether the previous attempt failed, in which case every step must be repeated
     * @throws PendingException if the work continues in the background
     * @throws IOException with a user-facing message; the call will be retried
     */
    void apply(FormValues values, boolean force) throws IOException;
}
