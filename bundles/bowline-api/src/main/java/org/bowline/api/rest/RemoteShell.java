package org.bowline.api.rest;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;
import org.bowline.api.RefusedException;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Runs one of Bowline's commands for {@code bin/bowline --host}. The caller authenticates the client, and the shell
 * checks that the client's role allows the command. Thread-safe.
 *
 * @since 1.1
 */
@ProviderType
public interface RemoteShell {
    /**
     * Serves a client until it disconnects or {@code in} fails. The streams are not closed, and are not used after this
     * method returns.
     *
     * @param in the frames from the client
     * @param out the stream to the client, which is flushed after each frame
     * @param user the name of the API token, for the audit log
     * @param account the token's {@linkplain Accounts#hasLostRole account id}
     * @param role the role of the API token, such as {@code viewer}
     * @param source the client's IP address, for the audit log
     * @return the refusal, if the client was not allowed to run its command; the caller records it in the audit log
     */
    Optional<RefusedException> serve(
            InputStream in, OutputStream out, String user, String account, String role, String source)
            throws IOException;
}
