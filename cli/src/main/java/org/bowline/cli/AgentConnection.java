package org.bowline.cli;

import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.ByteChannel;
import java.util.Arrays;
import org.bowline.base.shell.ShellFrame;
import org.jspecify.annotations.Nullable;

/** The connection to the agent. Any thread may send, but only one may read. */
final class AgentConnection {
    private final ByteChannel channel;
    private @Nullable IOException refused;

    AgentConnection(ByteChannel channel) {
        this.channel = channel;
    }

    /** Sends the first {@code length} bytes as a frame. Blocks if the agent is not reading. */
    synchronized void send(char type, byte[] bytes, int length) throws IOException {
        new ShellFrame(type, Arrays.copyOf(bytes, length)).write(channel);
    }

    /**
     * Sends the first frame. A write failure is not thrown immediately, because an agent that rejects the connection
     * has already sent its reason, which should be read first.
     */
    void hello(byte[] json) {
        try {
            send(ShellFrame.HELLO, json, json.length);
        } catch (IOException e) {
            refused = e;
        }
    }

    /** Waits for the next frame. */
    ShellFrame read() throws IOException {
        ShellFrame frame = ShellFrame.read(channel).orElse(null);
        if (frame == null) {
            throw (IOException) new EOFException("the agent closed the connection").initCause(refused);
        }
        return frame;
    }
}
