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
 * The one way in which Bowline speaks TLS: version 1.3 (RFC 8446), AES-GCM, both sides prove a key, the protocol is
 * named by ALPN (RFC 7301).
 */
final class TlsProfile {
    private static final String VERSION = "TLSv1.3";
    private static final String[] SUITES = {"TLS_AES_256_GCM_SHA384", "TLS_AES_128_GCM_SHA256"};

    /** After so long a silence the kernel asks whether the peer is still there. */
    private static final int PROBED_AFTER_SECONDS = 60;

    private final KeyManager[] key;

    TlsProfile(Identity identity) {
        key = HostKeyManagers.of(identity.privateKey(), identity.certificate());
    }

    /** A context that admits whom trust admits, for the protocol that it asks for. */
    SSLContext forMembers(Trust trust) {
        return context((peer, protocol) -> {
            if (!trust.mayOpen(peer, protocol)) {
                throw new CertificateException(peer + " may not open " + protocol);
            }
        });
    }

    /** A context for one dial: nothing of an earlier one can be resumed with it. */
    SSLContext forOne(ExpectedPeer expected) {
        return context((peer, protocol) -> { // JSSE refuses a protocol that was not asked for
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
            throw new IllegalStateException("every Java platform from 11 on has " + VERSION, e);
        }
    }

    /**
     * Sends small messages at once, and ends a connection whose peer went without a word, though nothing is sent to it.
     */
    static void applyTo(Socket raw) throws IOException {
        raw.setTcpNoDelay(true);
        raw.setKeepAlive(true);
        if (raw.supportedOptions().contains(ExtendedSocketOptions.TCP_KEEPIDLE)) {
            raw.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, PROBED_AFTER_SECONDS);
        }
    }

    /** Of the side that dials. */
    static SSLParameters dialling(String protocol) {
        SSLParameters parameters = new SSLParameters(SUITES, new String[] {VERSION});
        parameters.setApplicationProtocols(new String[] {protocol});
        return parameters;
    }

    /** Of the side that accepts; its protocol is chosen by {@link #choose}. */
    static SSLParameters accepting() {
        SSLParameters parameters = new SSLParameters(SUITES, new String[] {VERSION});
        parameters.setNeedClientAuth(true);
        return parameters;
    }

    /** The protocol asked for; null, which ends the handshake, unless it is exactly one. */
    static @Nullable String choose(List<String> offered) {
        return offered.size() == 1 && Channel.isProtocol(offered.get(0)) ? offered.get(0) : null;
    }
}
