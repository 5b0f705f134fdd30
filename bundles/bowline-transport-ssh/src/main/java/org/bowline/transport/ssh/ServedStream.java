package org.bowline.transport.ssh;

import java.io.IOException;
import java.security.PublicKey;
import java.util.List;
import java.util.Optional;
import org.apache.sshd.client.future.DefaultOpenFuture;
import org.apache.sshd.client.future.OpenFuture;
import org.apache.sshd.common.SshConstants;
import org.apache.sshd.common.channel.Channel;
import org.apache.sshd.common.channel.ChannelFactory;
import org.apache.sshd.common.channel.exception.SshChannelOpenException;
import org.apache.sshd.common.session.Session;
import org.apache.sshd.common.util.buffer.Buffer;
import org.apache.sshd.core.CoreModuleProperties;
import org.apache.sshd.server.channel.AbstractServerChannel;
import org.bowline.api.identity.HostId;
import org.jspecify.annotations.Nullable;

/** The only channel of an incoming connection. Carries one protocol's stream, unless the request is refused. */
final class ServedStream extends AbstractServerChannel {
    private final ServedSession session;
    private volatile @Nullable SshChannel channel;

    private ServedStream(ServedSession session) {
        super("", List.of(), null);
        this.session = session;
    }

    /** Returns the factory for the only supported channel type. */
    static ChannelFactory factory() {
        return new ChannelFactory() {
            @Override
            public String getName() {
                return SshProfile.CHANNEL;
            }

            @Override
            public Channel createChannel(Session session) {
                return of((ServedSession) session);
            }
        };
    }

    private static ServedStream of(ServedSession session) {
        ServedStream stream = new ServedStream(session);
        boolean member = session.provenKey()
                .filter(key -> session.listener().isMember(HostId.of(key)))
                .isPresent();
        if (!member) {
            CoreModuleProperties.WINDOW_SIZE.set(stream, SshProfile.STRANGER_WINDOW);
        }
        return stream;
    }

    @Override
    protected OpenFuture doInit(Buffer request) {
        String host = request.getString();
        long port = request.getUInt();
        Optional<String> protocol = SshProfile.protocol(host, port);
        Optional<PublicKey> key = session.provenKey();
        boolean may = protocol.isPresent()
                && key.isPresent()
                && session.listener().mayOpen(HostId.of(key.get()), protocol.get());
        if (!may) {
            return refused();
        }
        SshChannel open = session.listener().channel(this, protocol.get(), key.get());
        channel = open;
        OpenFuture future = super.doInit(request);
        if (future.isOpened()) {
            session.opened(open);
        }
        return future;
    }

    private OpenFuture refused() {
        OpenFuture refused = new DefaultOpenFuture(this, this);
        refused.setException(new SshChannelOpenException(
                getChannelId(), SshConstants.SSH_OPEN_ADMINISTRATIVELY_PROHIBITED, "unknown or forbidden protocol"));
        return refused;
    }

    @Override
    protected void doWriteData(byte[] data, int offset, long length) throws IOException {
        SshChannel open = channel;
        if (open != null) {
            open.input().receive(data, offset, (int) length);
        }
    }

    @Override
    protected void doWriteExtendedData(byte[] data, int offset, long length) throws IOException {
        throw new IOException("this channel type does not support extended data");
    }

    @Override
    public void handleEof() throws IOException {
        super.handleEof();
        SshChannel open = channel;
        if (open != null) {
            open.input().end();
        }
    }

    @Override
    public void handleClose() throws IOException {
        super.handleClose();
        getSession().close(true);
    }
}
