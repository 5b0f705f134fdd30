package org.bowline.base.process;

import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.nio.channels.NetworkChannel;
import java.nio.channels.ServerSocketChannel;
import java.util.Optional;

/** Checks whether a local port is available by briefly binding it. Does not block. */
public final class LocalPorts {
    private LocalPorts() {}

    /** Returns the operating system's error message if the port cannot be bound, or empty if it is available. */
    public static Optional<String> problem(InetSocketAddress address, boolean udp) throws IOException {
        try (NetworkChannel channel = udp ? DatagramChannel.open() : ServerSocketChannel.open()) {
            channel.setOption(StandardSocketOptions.SO_REUSEADDR, !udp); // ignores connections in TIME_WAIT
            channel.bind(address);
            return Optional.empty();
        } catch (BindException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }
}
