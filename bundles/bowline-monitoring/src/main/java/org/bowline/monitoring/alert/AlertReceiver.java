package org.bowline.monitoring.alert;

import java.io.IOException;

/** Takes messages about alerts. */
interface AlertReceiver {
    /** {@code webhook} or {@code command}. */
    String name();

    /**
     * Waits until the receiver has taken the message, for a limited time.
     *
     * @throws IOException with a sentence for people, without any secret
     */
    void deliver(AlertMessage message) throws IOException;
}
