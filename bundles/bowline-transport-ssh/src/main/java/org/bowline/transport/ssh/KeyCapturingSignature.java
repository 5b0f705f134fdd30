package org.bowline.transport.ssh;

import java.security.PublicKey;
import org.apache.sshd.common.NamedFactory;
import org.apache.sshd.common.keyprovider.KeyPairProvider;
import org.apache.sshd.common.session.SessionContext;
import org.apache.sshd.common.signature.Signature;
import org.apache.sshd.common.signature.SignatureECDSA;

/**
 * An ECDSA P-256 signature that reports the peer's key to the client session before verification. This lets the session
 * tell whether a peer is presenting its own key or another host's.
 */
final class KeyCapturingSignature extends SignatureECDSA.SignatureECDSA256 {
    static final NamedFactory<Signature> FACTORY = new NamedFactory<>() {
        @Override
        public String getName() {
            return KeyPairProvider.ECDSA_SHA2_NISTP256;
        }

        @Override
        public Signature create() {
            return new KeyCapturingSignature();
        }
    };

    @Override
    public void initVerifier(SessionContext session, PublicKey key) throws Exception {
        if (session instanceof DialledSession dialled) {
            dialled.onPeerKey(key);
        }
        super.initVerifier(session, key);
    }
}
