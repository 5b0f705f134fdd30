package org.bowline.shell.server;

import org.apache.karaf.shell.api.console.Session;
import org.bowline.spi.shell.ShellClient;

/**
 * The session of a connected client. Unless noted otherwise, methods are called on the thread that reads the socket.
 */
interface ClientSession extends ShellClient {
    /** Returns the client's first message. */
    ClientHello hello();

    /**
     * Runs the session to completion on its own thread.
     *
     * @return the exit code
     */
    int run();

    /** Receives typed or piped input. An empty array marks the end of input. Never waits for a command. */
    void data(byte[] bytes);

    /** Waits until {@link #run} has prepared the session, or has ended. Never waits for a command to finish. */
    default void awaitStart() throws InterruptedException {}

    /** Called when the terminal is resized. Only interactive sessions need this. */
    default void window(int columns, int rows) {}

    /** Whether the client continues automatically once the agent is back. Called from any thread. */
    default boolean isResumable() {
        return false;
    }

    /** Makes {@link #run} return. Called when the client disconnects or the agent stops. */
    void hangUp();

    @Override
    default boolean colours() {
        return hello().colours();
    }

    @Override
    default boolean terminal() {
        return hello().output();
    }

    @Override
    default boolean isInteractive() {
        return hello().input();
    }

    /** Configures a new Karaf session for this client. */
    default void configure(Session session, ModuleCommands commands) {
        // Set the directory even if the agent cannot access it, so that a relative path is never resolved against the
        // agent's own directory.
        session.currentDir(hello().directory());
        session.put(VARIABLE, this);
        new CommandDispatcher(session, commands, this).bind();
    }
}
