package org.bowline.api.monitoring;

import java.io.IOException;
import java.util.List;
import org.bowline.api.Actor;
import org.osgi.annotation.versioning.ProviderType;

/** Tells the receivers in the setting {@code bowline.alerts} about events that need a person. Safe for any thread. */
@ProviderType
public interface Alerts {
    /**
     * Sends a test from this host to each receiver, once. Waits for them, 40 s at most.
     *
     * @throws org.bowline.api.RefusedException {@code NO_ALERT_RECEIVER}
     */
    List<Delivery> test(Actor actor) throws IOException;

    /**
     * Whether a receiver has taken a message.
     *
     * @param receiver {@code webhook} or {@code command}
     * @param problem why it has not, for people; empty if it has
     */
    record Delivery(String receiver, boolean delivered, String problem) {}
}
