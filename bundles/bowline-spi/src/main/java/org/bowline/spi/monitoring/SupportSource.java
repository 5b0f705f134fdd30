package org.bowline.spi.monitoring;

import java.io.IOException;
import org.osgi.annotation.versioning.ConsumerType;
import org.osgi.annotation.versioning.ProviderType;

/** Adds files to support bundles. A module registers this as a service. */
@ConsumerType
public interface SupportSource {
    /**
     * Adds the module's files. Called on the host that creates the bundle, and may block for up to a minute. If this
     * method throws, the bundle keeps the files added so far and records the error.
     */
    void collect(Sink files) throws IOException;

    /** Receives the files. */
    @ProviderType
    interface Sink {
        /**
         * Adds a text file, which must not contain secrets.
         *
         * @param path a relative path that starts with a directory named after the module
         */
        void add(String path, String text) throws IOException;
    }
}
