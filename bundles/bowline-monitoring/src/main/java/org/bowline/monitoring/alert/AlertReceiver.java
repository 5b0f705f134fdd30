package org.bowline.monitoring.alert;

import java.io.IOException;

/** A destination for alerts. */
interface AlertReceiver {
    /** Returns the receiver's name: {@code webhook} or {@code command}. */
    String name();

    /**
     * Delivers the message, blocking until it is accepted or a timeout expires.
     *
     * @throws IOException if delivery fails; the exception's message is human-readable and contains no secrets
     */
    void deliver(AlertMessage message) throws IOException;
}
