package org.bowline.transport.tls;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import jdk.net.ExtendedSocketOptions;
import org.bowline.api.identity.Identity;
import org.bowline.api.identity.Trust;
import org.bowline.api.transport.Channel;
import org.bowline.api.transport.ExpectedPeer;
import org.bowline.api.transport.WrongKeyException;
import org.bowline.base.connection.HostKeyManagers;
import org.bowline.transport.tls.PeerTrustManager.PeerPolicy;
import org.jspecify.annotations.Nullable;

/**
 * Bowline's TLS configuration: version 1.3 (RFC 8446), AES-GCM, mutual authentication, and protocol selection by ALPN
 * (RFC 7301).
 */
final class TlsProfile {
    private static final String VERSION = "TLSv1.3";
    private static final String[] SUITES = {"TLS_AES_256_GCM_SHA384", "TLS_AES_128_GCM_SHA256"};

    /** The idle time after which the kernel sends keep-alive probes. */
    private static final int KEEP_ALIVE_SECONDS = 60;

    private final KeyManager[] key;

    TlsProfile(Identity identity) {
        key = HostKeyManagers.of(identity.privateKey(), identity.certificate());
    }

    /** Returns a server context that admits a peer if it is trusted for the requested protocol. */
    SSLContext forMembers(Trust trust) {
        return context((peer, protocol) -> {
            if (!trust.mayOpen(peer, protocol)) {
                throw new CertificateException(peer + " is not allowed to open " + protocol);
            }
        });
    }

    /** Returns a context for a single outgoing connection, so that no earlier session can be resumed. */
    SSLContext forPeer(ExpectedPeer expected) {
        return context((peer, protocol) -> { // JSSE rejects a protocol that was not requested
            try {
                expected.check(peer);
            } catch (WrongKeyException e) {
                throw new CertificateException(e);
            }
        });
    }

    private SSLContext context(PeerPolicy policy) {
        try {
            SSLContext context = SSLContext.getInstance(VERSION);
            context.init(key, new TrustManager[] {new PeerTrustManager(policy)}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the Java runtime does not support " + VERSION, e);
        }
    }

    /** Disables Nagle's algorithm, and enables TCP keep-alive to detect dead peers. */
    static void applyTo(Socket raw) throws IOException {
        raw.setTcpNoDelay(true);
        raw.setKeepAlive(true);
        if (raw.supportedOptions().contains(ExtendedSocketOptions.TCP_KEEPIDLE)) {
            raw.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, KEEP_ALIVE_SECONDS);
        }
    }

    /** Returns the client's parameters. */
    static SSLParameters dialling(String protocol) {
        SSLParameters parameters = new SSLParameters(SUITES, new String[] {VERSION});
        parameters.setApplicationProtocols(new String[] {protocol});
        return parameters;
    }

    /** Returns the server's parameters. The protocol is selected by {@link #choose}. */
    static SSLParameters accepting() {
        SSLParameters parameters = new SSLParameters(SUITES, new String[] {VERSION});
        parameters.setNeedClientAuth(true);
        return parameters;
    }

    /** Returns the requested protocol, or null (which aborts the handshake) unless exactly one is offered. */
    static @Nullable String choose(List<String> offered) {
        return offered.size() == 1 && Channel.isProtocol(offered.get(0)) ? offered.get(0) : null;
    }
}
