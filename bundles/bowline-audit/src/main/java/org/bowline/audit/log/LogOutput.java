package org.bowline.audit.log;

import java.io.Closeable;
import java.io.IOException;

/** Appends to the newest log file. Not thread-safe. */
interface LogOutput extends Closeable {
    /**
     * Appends bytes and syncs them to disk before returning.
     *
     * @throws ForeignException if the file was modified externally; nothing was appended
     * @throws IOException if the write fails; this output is then unusable, and reopening the file at its previous
     *     length discards the partial write
     */
    void append(byte[] bytes) throws IOException;

    /** Returns the length of the file in bytes. */
    long length();

    /** A factory for outputs. Tests use it to inject failures. */
    interface Opener {
        /**
         * Opens a file for appending.
         *
         * @throws ForeignException if the file is missing or shorter than the snapshot
         */
        LogOutput open(LogFileSnapshot extent) throws IOException;
    }

    /** Thrown when the file was modified externally. */
    final class ForeignException extends IOException {
        private static final long serialVersionUID = 1L;

        ForeignException(String message) {
            super(message);
        }
    }
}
