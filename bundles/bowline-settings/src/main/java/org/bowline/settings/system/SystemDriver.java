package org.bowline.settings.system;

import java.io.IOException;
import org.bowline.settings.form.FormValues;

/**
 * Makes this host do as one setting says. Called by one thread, at every change and every now and then, as somebody
 * else may have changed what it wrote.
 */
@FunctionalInterface
public interface SystemDriver {
    /**
     * Does nothing if all is as it should be.
     *
     * @param values with defaults where nothing is set, and with the texts of secrets
     * @param again whether it failed the last time, so that it takes nothing for done
     * @throws PendingException if it goes on by itself
     * @throws IOException with a sentence for people; it is called again
     */
    void apply(FormValues values, boolean again) throws IOException;
}
