package org.bowline.shell.server;

import java.io.IOException;
import org.apache.karaf.shell.api.console.Session;
import org.bowline.spi.shell.ShellClient;

/** What a client is connected to. The calls come from the thread that reads the socket. */
interface ClientSession extends ShellClient {
    /** What the client has sent first. */
    ClientHello hello();

    /**
     * Runs until it is over, on a thread of its own.
     *
     * @return the exit code
     */
    int run();

    /** Bytes typed or piped in; none of them means the end of input. Never waits for a command. */
    void data(byte[] bytes) throws IOException;

    /** The terminal has another size now; only a session that draws needs to know. */
    default void window(int columns, int rows) {}

    /** The client is gone, or the agent stops: ends {@link #run}. */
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
    default boolean answers() {
        return hello().input();
    }

    /** Prepares a new session of Karaf for this client. */
    default void introduce(Session session, ModuleCommands commands) {
        // Also if the agent may not enter it: a relative name must never mean a file in the agent's own folder.
        session.currentDir(hello().directory());
        session.put(VARIABLE, this);
        commands.explainMissing(session);
    }
}
