package org.bowline.transport.ssh;

import java.security.PublicKey;
import java.util.Map;
import java.util.Optional;
import org.apache.sshd.common.io.IoSession;
import org.apache.sshd.common.kex.KexProposalOption;
import org.apache.sshd.common.util.buffer.Buffer;
import org.apache.sshd.server.ServerFactoryManager;
import org.apache.sshd.server.session.ServerSessionImpl;
import org.bowline.api.identity.HostId;
import org.bowline.base.connection.ConnectionDeadlines.Deadline;
import org.jspecify.annotations.Nullable;

/** An incoming connection. The SSH user name is the peer's {@link HostId}, and the key must belong to that host. */
final class ServedSession extends ServerSessionImpl {
    private final SshMessageFilter messages = new SshMessageFilter();
    private final SshListener listener;
    private final Deadline handshake;
    private volatile @Nullable PublicKey key;

    ServedSession(ServerFactoryManager server, IoSession connection, SshListener listener, Deadline handshake)
            throws Exception {
        super(server, connection);
        this.listener = listener;
        this.handshake = handshake;
    }

    SshListener listener() {
        return listener;
    }

    /** Called once the client has been notified that its channel is open. */
    void opened(SshChannel channel) {
        handshake.close();
        listener.accepted(getIoSession(), channel);
    }

    /** Whether the key belongs to the named host. If it does, MINA then requests a signature. */
    boolean isKeyOf(String name, PublicKey presented) {
        boolean fits = HostId.ofPeerKey(presented)
                .filter(owner -> owner.value().equals(name))
                .isPresent();
        if (fits) {
            key = presented;
        }
        return fits;
    }

    /** Returns the peer's key, or empty until the peer has authenticated. */
    Optional<PublicKey> provenKey() {
        PublicKey presented = key;
        return isAuthenticated() && presented != null && isKeyOf(getUsername(), presented)
                ? Optional.of(presented)
                : Optional.empty();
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
