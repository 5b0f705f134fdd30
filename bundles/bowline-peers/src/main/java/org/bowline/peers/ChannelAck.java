package org.bowline.peers;

import java.io.IOException;
import java.net.SocketTimeoutException;
import org.bowline.api.transport.Channel;
import org.jspecify.annotations.Nullable;

/**
 * The first byte on every channel, from the side that accepted it: only then does the dialler know that it is trusted
 * and that somebody serves the protocol.
 */
enum ChannelAck {
    /** Byte 0. */
    ACCEPTED,
    /** Byte 1; the channel ends. */
    NO_SUCH_PROTOCOL;

    void write(Channel channel) throws IOException {
        channel.output().write(ordinal());
        channel.output().flush();
    }

    /** Waits for the byte; returns if the protocol is served. */
    static void expect(WatchedChannel channel) throws IOException {
        int first = read(channel);
        if (first == NO_SUCH_PROTOCOL.ordinal()) {
            throw new IOException(channel.peer() + " does not serve " + channel.protocol() + " now");
        }
        if (first < 0) {
            throw new IOException(channel.peer() + " closed the channel: it may not trust this host, or is busy");
        }
        if (first != ACCEPTED.ordinal()) {
            throw new IOException(channel.peer() + " greets with byte " + first + ", expected 0");
        }
    }

    private static int read(WatchedChannel channel) throws IOException {
        try {
            return channel.input().read();
        } catch (IOException e) {
            if (e instanceof SocketTimeoutException || channel.outlived()) {
                throw late(channel, e);
            }
            throw e;
        }
    }

    /** Says that the byte did not come, or was not read, in time. */
    static IOException late(Channel channel, @Nullable IOException cause) {
        return new IOException(channel.peer() + " connected, but did not answer in time", cause);
    }
}
