package org.bowline.transport.ssh;

import java.io.IOException;
import java.util.Objects;
import org.apache.sshd.client.channel.AbstractClientChannel;
import org.apache.sshd.client.future.DefaultOpenFuture;
import org.apache.sshd.client.future.OpenFuture;
import org.apache.sshd.common.SshConstants;
import org.apache.sshd.common.channel.LocalWindow;
import org.apache.sshd.common.util.buffer.Buffer;
import org.jspecify.annotations.Nullable;

/** The only channel of an outgoing connection. Carries one protocol's stream. */
final class DialledStream extends AbstractClientChannel {
    private static final int REQUEST_SIZE = 96; // initial buffer size in bytes

    private final String protocol;
    private final SshThreads threads;
    private volatile @Nullable SshChannel channel;

    DialledStream(String protocol, SshThreads threads) {
        super(SshProfile.CHANNEL);
        this.protocol = protocol;
        this.threads = threads;
    }

    /** Returns the stream, which must already be open. */
    SshChannel channel() {
        return Objects.requireNonNull(channel, "the channel is not open yet");
    }

    @Override
    public synchronized OpenFuture open() throws IOException {
        openFuture = new DefaultOpenFuture(protocol, futureLock);
        LocalWindow window = getLocalWindow();
        Buffer request = getSession().createBuffer(SshConstants.SSH_MSG_CHANNEL_OPEN, REQUEST_SIZE);
        request.putString(SshProfile.CHANNEL);
        request.putUInt(getChannelId());
        request.putUInt(window.getSize());
        request.putUInt(window.getPacketSize());
        request.putString(SshProfile.targetHost(protocol));
        request.putUInt(SshProfile.targetPort(protocol));
        request.putString(SshProfile.SOFTWARE); // the originator, which the server ignores
        request.putUInt(0);
        writePacket(request);
        return openFuture;
    }

    @Override
    protected void doOpen() throws IOException {
        DialledSession session = (DialledSession) getSession();
        channel = new SshChannel(this, protocol, Objects.requireNonNull(session.getServerKey()), threads);
    }

    @Override
    protected void doWriteData(byte[] data, int offset, long length) throws IOException {
        channel().input().receive(data, offset, (int) length);
    }

    @Override
    protected void doWriteExtendedData(byte[] data, int offset, long length) throws IOException {
        throw new IOException("this channel type does not support extended data");
    }

    @Override
    public void handleEof() throws IOException {
        super.handleEof();
        channel().input().end();
    }

    @Override
    public void handleClose() throws IOException {
        super.handleClose();
        getSession().close(true);
    }
}
