package org.bowline.group;

import java.io.IOException;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.transport.Channel;

/** A protocol handler whose behaviour is supplied by the test. */
record ServedProtocol(String protocol, Server server) implements ProtocolHandler {
    interface Server {
        void serve(Channel channel) throws IOException;
    }

    @Override
    public void handle(Channel channel) throws IOException {
        server.serve(channel);
    }
}
