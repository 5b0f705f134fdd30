package org.bowline.rest.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.junit.jupiter.api.Test;

class JettyTuningTest {
    /** With Jetty's own stop method, about one in twenty of these connections stays open. */
    @Test
    void connectionsThatArriveWhileAConnectorStopsAreClosed() throws Exception {
        Server server = new Server();
        server.start();
        try {
            for (int round = 0; round < 100; round++) {
                ServerConnector connector = new ServerConnector(server, 0, 1);
                connector.setShutdownIdleTimeout(1);
                server.addConnector(connector);
                connector.start();
                int port = connector.getLocalPort();
                var clients = CompletableFuture.supplyAsync(() -> connect(port));

                JettyTuning.stop(connector);

                for (Socket client : clients.get()) {
                    assertThat(isClosedByServer(client)).isTrue();
                }
                server.removeConnector(connector);
            }
        } finally {
            server.stop();
        }
    }

    private static List<Socket> connect(int port) {
        List<Socket> sockets = new ArrayList<>();
        try {
            while (sockets.size() < 6) {
                sockets.add(new Socket(InetAddress.getLoopbackAddress(), port));
            }
            return sockets;
        } catch (IOException refused) {
            return sockets;
        }
    }

    private static boolean isClosedByServer(Socket client) throws IOException {
        try (client) {
            client.setSoTimeout(20_000);
            client.getOutputStream().write('G'); // triggers a reset if the kernel has dropped the connection
            return client.getInputStream().read() < 0;
        } catch (SocketException reset) {
            return true;
        }
    }
}
