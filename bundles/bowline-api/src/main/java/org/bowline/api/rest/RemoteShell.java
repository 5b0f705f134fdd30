package org.bowline.api.rest;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Runs one of Bowline's commands for {@code bin/bowline --host}. The caller checks that it acts for an admin. Safe for
 * use by any thread.
 *
 * @since 1.1
 */
@ProviderType
public interface RemoteShell {
    /**
     * Serves a client until it has gone or {@code in} fails. It closes neither stream, and uses neither afterwards.
     *
     * @param in the frames of the client
     * @param out for the frames to the client; it is flushed after each
     * @param user the name of the API token, for the audit log
     * @param source the client's IP address, for the audit log
     */
    void serve(InputStream in, OutputStream out, String user, String source) throws IOException;
}
