package org.bowline.transport.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.bowline.api.identity.Identity;
import org.bowline.api.transport.Channel;
import org.bowline.base.connection.AcceptAnyCertificate;
import org.bowline.base.connection.HostKeyManagers;
import org.bowline.testkit.BorrowedIdentity;
import org.bowline.testkit.MemoryTrust;
import org.bowline.testkit.TestIdentity;
import org.bowline.testkit.transport.HostileDiallerContract;
import org.bowline.testkit.transport.TransportHost;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HostileDiallerTest extends HostileDiallerContract {
    HostileDiallerTest() {
        super(new TlsFactory());
    }

    @Override
    protected byte[] partialHandshake() {
        return new byte[] {22, 3, 1, 1, 0, 1}; // the start of a ClientHello
    }

    @Override
    protected boolean isGreeting(byte[] received) {
        return received.length == 0;
    }

    @Test
    @Override
    protected void idleConnectionsDoNotLockOutOtherHosts() throws Exception {
        super.idleConnectionsDoNotLockOutOtherHosts();
        assertThat(threads("bowline-tls-handshake")).isLessThanOrEqualTo(64);
    }

    @Test
    void tls12IsRefused() throws Exception {
        assertRefused(context("TLSv1.2", keyManagers(honest.identity)), asking("feed/1"));
    }

    @Test
    void aDiallerWithoutACertificateIsRefused() throws Exception {
        assertRefused(context("TLSv1.3"), asking("feed/1"));
    }

    @Test
    void aDiallerWithoutAProtocolIsRefused() throws Exception {
        assertRefused(
                context("TLSv1.3", keyManagers(honest.identity)),
                SSLContext.getDefault().getDefaultSSLParameters());
    }

    @ParameterizedTest
    @ValueSource(strings = {"h2", "http/1.1", "feed/0", "FEED/1", "feed/1 ", "feed/../1"})
    void aProtocolOfAnotherFormIsRefused(String protocol) throws Exception {
        assertRefused(context("TLSv1.3", keyManagers(honest.identity)), asking(protocol));
    }

    @Test
    void severalProtocolsAtOnceAreRefused() throws Exception {
        assertRefused(context("TLSv1.3", keyManagers(honest.identity)), asking("feed/1", "raft/1"));
    }

    @Test
    void otherSuitesAreRefused() throws Exception {
        SSLParameters chacha = asking("feed/1");
        chacha.setCipherSuites(new String[] {"TLS_CHACHA20_POLY1305_SHA256"});

        assertRefused(context("TLSv1.3", keyManagers(honest.identity)), chacha);
    }

    @Test
    void anotherHostsCertificateIsRefused() throws Exception {
        Identity thief = new BorrowedIdentity(honest.identity.certificate(), new TestIdentity());

        assertRefused(context("TLSv1.3", keyManagers(thief)), asking("feed/1"));
    }

    @Test
    void aRemovedMemberCannotResumeItsSession() throws Exception {
        SSLContext one = context("TLSv1.3", keyManagers(honest.identity));
        acceptedSession(one);
        target.trust.replace(List.of(target.identity.trusted()), 3);
        try {
            assertRefused(one, asking("feed/1"));
        } finally {
            TransportHost.link(honest, target);
        }
    }

    @Test
    void everyConnectionHasANewSession() throws Exception {
        SSLContext one = context("TLSv1.3", keyManagers(honest.identity));
        long first = acceptedSession(one).getCreationTime();
        await().until(() -> System.currentTimeMillis() > first);

        assertThat(acceptedSession(one).getCreationTime())
                .isGreaterThan(first); // a resumed session would have the same time
    }

    @Test
    void certificateDatesAreIgnored() throws Exception {
        X509Certificate expired = expired(honest.identity.certificate());
        assertThatThrownBy(expired::checkValidity).isNotNull();
        TlsTransport outdated = new TlsFactory()
                .create(new BorrowedIdentity(expired, honest.identity), new MemoryTrust(), TransportHost.CONFIG);

        try (Channel dialled = outdated.open(target.endpoint(), target.id(), "feed/1", TransportHost.LIMIT);
                Channel accepted = target.accepted()) {
            assertThat(accepted.peer()).isEqualTo(honest.id());
        }
    }

    private void assertRefused(SSLContext context, SSLParameters parameters) {
        assertThatThrownBy(() -> {
                    SSLSocket socket = connect(context, parameters);
                    if (socket.getInputStream().read() < 0) {
                        throw new IOException("closed");
                    }
                })
                .isInstanceOf(IOException.class)
                .isNotInstanceOf(SocketTimeoutException.class);
    }

    private SSLSession acceptedSession(SSLContext context) throws Exception {
        SSLSocket socket = connect(context, asking("feed/1"));
        target.accepted().output().write(1);
        assertThat(socket.getInputStream().read()).isEqualTo(1); // any session ticket is processed during this read
        return socket.getSession();
    }

    private SSLSocket connect(SSLContext context, SSLParameters parameters) throws IOException {
        int port = target.transport.port();
        Socket raw = new Socket("127.0.0.1", port);
        opened.add(raw); // close the raw socket: closing an SSLSocket would wait for the peer
        SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket(raw, "127.0.0.1", port, true);
        socket.setSSLParameters(parameters);
        socket.setSoTimeout((int) TransportHost.LIMIT.toMillis());
        socket.startHandshake();
        return socket;
    }

    private static SSLParameters asking(String... protocols) {
        SSLParameters parameters = new SSLParameters();
        parameters.setApplicationProtocols(protocols);
        return parameters;
    }

    private static SSLContext context(String version, KeyManager... keys) throws Exception {
        SSLContext context = SSLContext.getInstance(version);
        context.init(keys, new TrustManager[] {new AcceptAnyCertificate()}, null);
        return context;
    }

    private static long threads(String name) {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals(name))
                .count();
    }

    /** Returns a copy of the certificate that expired in 2001. Its signature is invalid, but is never checked. */
    private static X509Certificate expired(X509Certificate certificate) throws Exception {
        String der = new String(certificate.getEncoded(), StandardCharsets.ISO_8859_1);
        byte[] changed = der.replace("99991231235959Z", "20010101000000Z").getBytes(StandardCharsets.ISO_8859_1);
        return (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(changed));
    }

    private static KeyManager[] keyManagers(Identity identity) {
        return HostKeyManagers.of(identity.privateKey(), identity.certificate());
    }
}
