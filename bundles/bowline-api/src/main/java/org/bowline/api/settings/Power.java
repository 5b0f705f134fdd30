package org.bowline.api.settings;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Reboots or powers off this machine, where {@code system.apply} allows it. No host can do that to another.
 *
 * <p>Safe for use by any thread.
 *
 * @since 1.1
 */
@ProviderType
public interface Power {
    /** What the machine is asked to do. */
    enum Action {
        /** It starts again. */
        REBOOT,
        /** It stays off. */
        POWEROFF
    }

    /** What to know before the machine goes down. */
    Plan plan();

    /**
     * Has the operating system do it in a few seconds, so that the audit line is on the disk and the caller can answer
     * first. Waits until the operating system has accepted it.
     *
     * @param name the name of this host, as proof that the caller means this one
     * @return the plan that is carried out
     * @throws org.bowline.api.RefusedException {@code SYSTEM_APPLY_OFF}, {@code HOST_NOT_CONFIRMED},
     *     {@code POWER_FAILED}
     */
    Plan schedule(Action action, String name, Actor actor) throws IOException;

    /**
     * What it means that this host goes down.
     *
     * @param host its name
     * @param delaySeconds from the answer until it begins to go down
     * @param warnings what its group cannot do meanwhile, a sentence each
     * @param refused why it cannot be done; empty if it can be tried
     */
    record Plan(String host, int delaySeconds, List<String> warnings, Optional<Reason> refused) {
        public Plan {
            warnings = List.copyOf(warnings);
        }
    }
}
