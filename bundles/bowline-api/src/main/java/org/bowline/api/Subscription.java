package org.bowline.api;

/**
 * A listener registration that stays active until it is closed. Closing is idempotent, and the listener is not called
 * after {@link #close} returns.
 */
public interface Subscription extends AutoCloseable {
    @Override
    void close();
}
