package org.bowline.monitoring.alert;

import java.io.IOException;

/** A destination for alerts. */
interface AlertReceiver {
    /** {@code webhook} or {@code command}. */
    String name();

    /**
     * Delivers the message, blocking until it is accepted or a timeout expires.
     *
     * @throws IOException with a human-readable message that contains no secrets
     */
    void deliver(AlertMessage message) throws IOException;
}
