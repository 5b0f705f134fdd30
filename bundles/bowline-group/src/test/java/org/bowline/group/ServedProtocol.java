package org.bowline.group;

import java.io.IOException;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.transport.Channel;

/** A protocol handler with behaviour that the test supplies. */
record ServedProtocol(String protocol, Server server) implements ProtocolHandler {
    interface Server {
        void serve(Channel channel) throws IOException;
    }

    @Override
    public void handle(Channel channel) throws IOException {
        server.serve(channel);
    }
}
