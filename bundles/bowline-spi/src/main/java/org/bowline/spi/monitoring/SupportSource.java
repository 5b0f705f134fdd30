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
         * Adds a text file, which must not contain secrets. Only the last 1 Mi characters are kept. If the path is
         * invalid or already used, or the modules have added 1000 files or 32 Mi characters, the file is skipped and
         * the bundle lists it as missing.
         *
         * @param path a relative path that starts with a directory named after the module. Its segments consist of
         *     ASCII letters, digits, {@code _}, {@code -} and {@code .}, and do not start with a dot
         */
        void add(String path, String text) throws IOException;
    }
}
