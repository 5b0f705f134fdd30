package org.bowline.base.process;

import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.nio.channels.NetworkChannel;
import java.nio.channels.ServerSocketChannel;
import java.util.Optional;

/** Finds out whether a program could open a port, by opening it for a moment. Does not wait. */
public final class LocalPorts {
    private LocalPorts() {}

    /** Why it cannot be opened, in the words of the operating system; empty if it can. */
    public static Optional<String> problem(InetSocketAddress address, boolean udp) throws IOException {
        try (NetworkChannel channel = udp ? DatagramChannel.open() : ServerSocketChannel.open()) {
            channel.setOption(StandardSocketOptions.SO_REUSEADDR, !udp); // connections that have ended do not count
            channel.bind(address);
            return Optional.empty();
        } catch (BindException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }
}
