package org.bowline.transport.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedTrustManager;
import org.bowline.api.identity.HostId;
import org.jspecify.annotations.Nullable;

/**
 * Accepts or rejects a peer during the handshake, based only on its key and the protocol. Certificate issuers, names
 * and dates are ignored. This is an <em>extended</em> trust manager because JSSE adds its own checks to plain ones.
 *
 * <p>Also invalidates the new session, so that JSSE issues no ticket for it. A resumed handshake would bypass this
 * class and let a removed peer reconnect.
 */
final class PeerTrustManager extends X509ExtendedTrustManager {
    private final PeerPolicy policy;

    PeerTrustManager(PeerPolicy policy) {
        this.policy = policy;
    }

    /** Decides whether a handshake may continue. */
    interface PeerPolicy {
        /**
         * Called once per handshake, before the peer has proven that it owns the key.
         *
         * @param protocol the protocol negotiated by ALPN
         * @throws CertificateException to reject the peer and abort the handshake
         */
        void check(HostId peer, String protocol) throws CertificateException;
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String kind, Socket socket) throws CertificateException {
        check(chain, socket);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String kind, Socket socket) throws CertificateException {
        check(chain, socket);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String kind, SSLEngine engine) throws CertificateException {
        check(chain, engine.getHandshakeApplicationProtocol(), engine.getHandshakeSession());
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String kind, SSLEngine engine) throws CertificateException {
        check(chain, engine.getHandshakeApplicationProtocol(), engine.getHandshakeSession());
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String kind) throws CertificateException {
        throw new CertificateException("cannot check a certificate outside a handshake");
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String kind) throws CertificateException {
        throw new CertificateException("cannot check a certificate outside a handshake");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }

    private void check(X509Certificate[] chain, Socket socket) throws CertificateException {
        SSLSocket tls = (SSLSocket) socket;
        check(chain, tls.getHandshakeApplicationProtocol(), tls.getHandshakeSession());
    }

    private void check(X509Certificate[] chain, @Nullable String protocol, SSLSession session)
            throws CertificateException {
        session.invalidate();
        if (protocol == null || protocol.isEmpty()) {
            throw new CertificateException("the peer did not specify a protocol (ALPN)");
        }
        HostId peer = HostId.ofPeerKey(chain[0].getPublicKey())
                .orElseThrow(() -> new CertificateException("the peer's key is not P-256"));
        policy.check(peer, protocol);
    }
}
