package org.bowline.shell.server;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.nio.channels.Channel;
import java.util.concurrent.CancellationException;
import org.apache.karaf.shell.api.console.Session;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces the channels that gogo wraps around a session's streams. An interrupt closes those channels, so a badly
 * timed Ctrl-C would cut off the session's output or end the session. gogo has no setter for the channels, so this
 * class uses reflection.
 */
final class SessionStreams {
    private static final Logger LOG = LoggerFactory.getLogger(SessionStreams.class);

    private SessionStreams() {}

    static void install(Session session, InputStream in, OutputStream out) {
        Object shell = session.get(".commandSession");
        Channel channel = new SessionChannel(in, out);
        try {
            Field field = shell.getClass().getDeclaredField("channels");
            field.setAccessible(true);
            field.set(shell, new Channel[] {channel, channel, channel});
        } catch (ReflectiveOperationException e) {
            LOG.warn("Could not replace the shell's channels, so Ctrl-C may end a session", e);
        }
    }

    private static final class SessionChannel extends StreamChannel {
        SessionChannel(InputStream in, OutputStream out) {
            super(in, out);
        }

        @Override
        @SuppressWarnings("UnsynchronizedOverridesSynchronized") // an interrupted command must not wait for the lock
        public int write(ByteBuffer from) throws IOException {
            // Otherwise a command that only prints would never notice that it was interrupted.
            if (Thread.currentThread().isInterrupted()) {
                throw new CancellationException("interrupted");
            }
            return super.write(from);
        }

        @Override
        public void close() {
            // The streams belong to the session, not to a command.
        }
    }
}
