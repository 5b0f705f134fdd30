package org.bowline.spi.shell;

import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.RefusedException;
import org.bowline.spi.rest.Role;
import org.osgi.annotation.versioning.ProviderType;

/**
 * The client of a session. {@code bowline-shell} implements this for the base classes; commands do not use it directly.
 * The defaults apply to other consoles, such as Karaf's own.
 */
@ProviderType
public interface ShellClient {
    /** The session variable that holds the client. */
    String VARIABLE = "bowline.client";

    /** Whether the client supports colour. */
    default boolean colours() {
        return false;
    }

    /** Whether standard output is a terminal. */
    default boolean terminal() {
        return false;
    }

    /** Whether standard input is a terminal, so that the user can answer prompts. */
    default boolean isInteractive() {
        return false;
    }

    /** Whether the client is on another machine, and therefore must not access this machine's files. */
    default boolean remote() {
        return false;
    }

    /** The client's role. A local client is an admin; a remote client has the role of its API token. */
    default Role role() {
        return Role.ADMIN;
    }

    /** Called when the client's role does not allow a command, so that the refusal can be audited. Never blocks. */
    default void onForbidden(RefusedException refusal) {}

    /** Called after a command or option passes its role check, so that the access can be audited. */
    default void onAuthorised(Role needed) {}

    /** Returns standard output as an unfiltered byte stream. */
    default Optional<OutputStream> binary() {
        return Optional.empty();
    }

    /** Returns the sizes in bytes of the files that the client can send, keyed by the argument that names each file. */
    default Map<String, Long> files() {
        return Map.of();
    }

    /** Opens one of the {@link #files}. The file replaces standard input, so a command can read only one file. */
    default InputStream open(String word) {
        throw new IllegalArgumentException("the client did not send the file " + word);
    }

    /** Turns off echo in the client's terminal for the rest of the command. */
    default void hideInput() {}

    /**
     * Names a read-only command that the client runs instead of the current one if the agent restarts. Only a client
     * that runs a single command does so.
     *
     * @since 1.1
     */
    default void resumeWith(List<String> command) {}
}
