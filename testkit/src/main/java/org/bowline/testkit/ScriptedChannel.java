package org.bowline.testkit;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Peers;
import org.bowline.api.transport.Channel;

/** A channel that returns scripted input, regardless of what is written to it. */
public final class ScriptedChannel implements Channel {
    private static final HostId PEER = new TestIdentity().id();

    private final HostId peer;
    private final InputStream input;
    private final OutputStream output;
    private volatile boolean closed;

    public ScriptedChannel(InputStream input) {
        this(PEER, input);
    }

    /** @param output receives the bytes written to the channel */
    public ScriptedChannel(InputStream input, OutputStream output) {
        this(PEER, input, output);
    }

    /** @param input the bytes that the peer sends */
    public ScriptedChannel(HostId peer, InputStream input) {
        this(peer, input, OutputStream.nullOutputStream());
    }

    /** Creates a channel that reads from {@code input} and writes to {@code output}. */
    public ScriptedChannel(HostId peer, InputStream input, OutputStream output) {
        this.peer = peer;
        this.input = input;
        this.output = output;
    }

    /** Returns a {@link Peers} implementation whose channels all return the given bytes. */
    public static Peers peers(byte[] response) {
        return new Peers() {
            @Override
            public Channel open(HostId member, String protocol) {
                return new ScriptedChannel(member, new ByteArrayInputStream(response));
            }

            @Override
            public Channel open(Endpoint endpoint, HostId expected, String protocol, Duration timeout) {
                return open(expected, protocol);
            }
        };
    }

    public boolean isClosed() {
        return closed;
    }

    @Override
    public HostId peer() {
        return peer;
    }

    @Override
    public byte[] peerKey() {
        return new byte[0];
    }

    @Override
    public String protocol() {
        return "test/1";
    }

    @Override
    public Endpoint remote() {
        return new Endpoint("tls", "127.0.0.1", 1);
    }

    @Override
    public InputStream input() {
        return input;
    }

    @Override
    public OutputStream output() {
        return output;
    }

    @Override
    public void readTimeout(Duration timeout) {}

    @Override
    public void close() {
        closed = true;
    }
}
