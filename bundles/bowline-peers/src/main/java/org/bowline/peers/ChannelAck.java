package org.bowline.peers;

import java.io.IOException;
import java.net.SocketTimeoutException;
import org.bowline.api.transport.Channel;
import org.jspecify.annotations.Nullable;

/**
 * The first byte on every channel, sent by the accepting side. It confirms that the connecting side is trusted and that
 * the requested protocol is available.
 */
enum ChannelAck {
    ACCEPTED(0),
    /** The channel is closed after this byte. */
    NO_SUCH_PROTOCOL(1);

    private final int code;

    ChannelAck(int code) {
        this.code = code;
    }

    void write(Channel channel) throws IOException {
        channel.output().write(code);
        channel.output().flush();
    }

    /** Waits for the acknowledgement, and throws unless the channel was accepted. */
    static void expect(WatchedChannel channel) throws IOException {
        int first = read(channel);
        if (first == NO_SUCH_PROTOCOL.code) {
            throw new IOException(channel.peer() + " is not currently serving " + channel.protocol());
        }
        if (first < 0) {
            throw new IOException(channel.peer() + " closed the channel; it is busy or does not trust this host");
        }
        if (first != ACCEPTED.code) {
            throw new IOException(channel.peer() + " sent acknowledgement byte " + first + ", expected 0");
        }
    }

    private static int read(WatchedChannel channel) throws IOException {
        try {
            return channel.input().read();
        } catch (IOException e) {
            if (e instanceof SocketTimeoutException || channel.outlived()) {
                throw timeoutException(channel, e);
            }
            throw e;
        }
    }

    /** Creates the exception to throw when an acknowledgement does not arrive in time. */
    static IOException timeoutException(Channel channel, @Nullable IOException cause) {
        return new IOException(channel.peer() + " connected, but did not respond in time", cause);
    }
}
