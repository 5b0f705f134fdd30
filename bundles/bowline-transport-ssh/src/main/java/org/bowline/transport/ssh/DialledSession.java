package org.bowline.transport.ssh;

import java.io.IOException;
import java.security.PublicKey;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.apache.sshd.client.ClientFactoryManager;
import org.apache.sshd.client.session.ClientSessionImpl;
import org.apache.sshd.common.AttributeRepository.AttributeKey;
import org.apache.sshd.common.SshConstants;
import org.apache.sshd.common.SshException;
import org.apache.sshd.common.io.IoSession;
import org.apache.sshd.common.kex.KexProposalOption;
import org.apache.sshd.common.util.buffer.Buffer;
import org.bowline.api.identity.HostId;
import org.bowline.api.transport.ExpectedPeer;

/** An outgoing connection to one expected peer. */
final class DialledSession extends ClientSessionImpl {
    /** The attribute that holds the session's expected peer. */
    static final AttributeKey<ExpectedPeer> PEER = new AttributeKey<>();

    private final SshMessageFilter messages = new SshMessageFilter();
    private final long connectedAt;
    private volatile Duration connectTime = Duration.ZERO;

    /** @param connectedAt the {@code nanoTime} at which the TCP connection was established */
    DialledSession(ClientFactoryManager client, IoSession connection, long connectedAt) throws Exception {
        super(client, connection);
        this.connectedAt = connectedAt;
    }

    /** Records the {@code nanoTime} at which the connection attempt started. */
    void dialledAt(long nanoTime) {
        connectTime = Duration.ofNanos(connectedAt - nanoTime);
    }

    Duration connectTime() {
        return connectTime;
    }

    /**
     * Checks the key that the peer presents. Called both before and after the peer proves that it owns the key.
     *
     * @throws SshException if the key does not belong to the expected host
     */
    void onPeerKey(PublicKey key) throws SshException {
        try {
            ExpectedPeer expected =
                    Objects.requireNonNull(getConnectionContext().getAttribute(PEER));
            expected.check(HostId.ofPeerKey(key).orElseThrow(() -> new IOException("the peer's key is not P-256")));
        } catch (IOException e) {
            throw new SshException(SshConstants.SSH2_DISCONNECT_HOST_KEY_NOT_VERIFIABLE, e.getMessage(), e);
        }
    }

    /** Adds the session's only channel, before it is opened. */
    DialledStream add(DialledStream stream) throws IOException {
        getConnectionService().registerChannel(stream);
        return stream;
    }

    @Override
    protected void checkKeys() throws IOException {
        onPeerKey(Objects.requireNonNull(getServerKey()));
    }

    @Override
    protected void doHandleMessage(Buffer message) throws Exception {
        messages.check(message);
        super.doHandleMessage(message);
    }

    @Override
    protected Map<KexProposalOption, String> negotiate() throws Exception {
        Map<KexProposalOption, String> agreed = super.negotiate();
        SshProfile.requireStrict(strictKex);
        return agreed;
    }
}
