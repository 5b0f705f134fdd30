package org.bowline.peers;

import java.io.IOException;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.transport.Channel;

/** Echoes every byte that it receives. */
record Echo(String protocol) implements ProtocolHandler {
    @Override
    public void handle(Channel channel) throws IOException {
        for (int b = channel.input().read(); b >= 0; b = channel.input().read()) {
            channel.output().write(b);
        }
    }

    /** Sends a byte and returns whether the other end echoes it. */
    static boolean answers(Channel channel) throws IOException {
        channel.output().write(7);
        return channel.input().read() == 7;
    }
}
