package org.bowline.spi.shell;

import java.io.InputStream;
import java.io.OutputStream;
import java.util.Map;
import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;

/**
 * The client at the other end of a session. {@code bowline-shell} implements this for the base classes; commands do not
 * use it. The defaults describe a console that Bowline does not know, such as Karaf's own.
 */
@ProviderType
public interface ShellClient {
    /** The session variable that holds the client. */
    String VARIABLE = "bowline.client";

    /** Whether the client shows colours. */
    default boolean colours() {
        return false;
    }

    /** Whether standard output is a terminal. */
    default boolean terminal() {
        return false;
    }

    /** Whether standard input is a terminal, so that somebody can answer. */
    default boolean answers() {
        return false;
    }

    /** Whether the client is on another machine, and so must not use the files of this one. */
    default boolean remote() {
        return false;
    }

    /** Standard output as a stream that changes no byte. */
    default Optional<OutputStream> binary() {
        return Optional.empty();
    }

    /** The sizes in bytes of the files that the client offers to send, by the word that names each. */
    default Map<String, Long> files() {
        return Map.of();
    }

    /** Reads one of {@link #files}. It replaces standard input, so a command can read only one. */
    default InputStream open(String word) {
        throw new IllegalArgumentException("the client does not offer " + word);
    }

    /** Turns off the echo of the client's terminal, for the rest of the command. */
    default void hideInput() {}
}
