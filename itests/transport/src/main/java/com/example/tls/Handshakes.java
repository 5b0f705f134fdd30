package com.example.tls;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.Identity;
import org.bowline.api.identity.IpLiteral;
import org.bowline.api.transport.WrongKeyException;

/**
 * Performs mutually authenticated TLS handshakes. Each handshake uses a new context, because a resumed session would
 * skip verification of the peer's key.
 *
 * <p>Owns the thread {@code example-tls-deadline}. A socket timeout applies to each read separately, so a peer that
 * trickles bytes would otherwise never time out.
 */
final class Handshakes implements Closeable {
    private static final String VERSION = "TLSv1.3";
    private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(10); // for inbound handshakes

    private final KeyManager[] own;
    private final ScheduledThreadPoolExecutor deadlines =
            new ScheduledThreadPoolExecutor(1, work -> daemon("example-tls-deadline", work));

    Handshakes(Identity identity) {
        own = keys(identity);
        deadlines.setRemoveOnCancelPolicy(true);
    }

    static Thread daemon(String name, Runnable work) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        return thread;
    }

    private static KeyManager[] keys(Identity identity) {
        char[] password = {}; // the key store exists only in memory
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            Certificate[] chain = {identity.certificate()};
            store.setKeyEntry("host", identity.privateKey(), password, chain);
            KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
            keys.init(store, password);
            return keys.getKeyManagers();
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("this host's key cannot be used for TLS", e);
        }
    }

    /** Connects to a peer. If the wrong host responds, the handshake fails before this host reveals its identity. */
    SSLSocket dial(Socket raw, InetSocketAddress address, HostId expected, String protocol, Duration timeout)
            throws IOException {
        long begun = System.nanoTime();
        Future<?> deadline = closeAfter(timeout, raw);
        try {
            raw.connect(address);
            SSLSocket tls = wrap(raw, peer -> requireSame(expected, peer));
            SSLParameters parameters = tls.getSSLParameters();
            parameters.setApplicationProtocols(new String[] {protocol});
            tls.setSSLParameters(parameters);
            tls.startHandshake();
            return tls;
        } catch (IOException e) {
            if (System.nanoTime() - begun >= timeout.toNanos()) {
                String late = "no response within " + timeout.toMillis() + " ms";
                throw (IOException) new SocketTimeoutException(late).initCause(e);
            }
            if (e.getCause() instanceof CertificateException refusal
                    && refusal.getCause() instanceof WrongKeyException wrongKey) {
                throw wrongKey;
            }
            throw e;
        } finally {
            deadline.cancel(false);
        }
    }

    private static void requireSame(HostId expected, HostId found) throws CertificateException {
        if (!found.equals(expected)) {
            throw new CertificateException(new WrongKeyException(expected, found));
        }
    }

    /**
     * Performs an inbound handshake, in which the peer proves possession of its key and selects a protocol.
     * Authorisation happens afterwards.
     */
    SSLSocket accept(Socket raw) throws IOException {
        Future<?> deadline = closeAfter(HANDSHAKE_TIMEOUT, raw);
        try {
            SSLSocket tls = wrap(raw, peer -> {});
            tls.setUseClientMode(false);
            tls.setNeedClientAuth(true);
            tls.setHandshakeApplicationProtocolSelector(
                    (socket, offered) -> offered.size() == 1 ? offered.get(0) : null);
            tls.startHandshake();
            if (tls.getApplicationProtocol().isEmpty()) {
                throw new IOException("the peer did not select a protocol");
            }
            return tls;
        } finally {
            deadline.cancel(false);
        }
    }

    private SSLSocket wrap(Socket raw, PeerCheck check) throws IOException {
        raw.setTcpNoDelay(true);
        raw.setKeepAlive(true);
        try {
            SSLContext context = SSLContext.getInstance(VERSION);
            context.init(own, new TrustManager[] {new PeerKey(check)}, null);
            String ip = IpLiteral.of(raw.getInetAddress());
            SSLSocket tls = (SSLSocket) context.getSocketFactory().createSocket(raw, ip, raw.getPort(), true);
            tls.setEnabledProtocols(new String[] {VERSION});
            return tls;
        } catch (GeneralSecurityException e) {
            throw new IOException("this Java platform does not support " + VERSION, e);
        }
    }

    private Future<?> closeAfter(Duration time, Socket raw) throws IOException {
        try {
            return deadlines.schedule(
                    () -> {
                        raw.close();
                        return raw;
                    },
                    time.toMillis(),
                    TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            throw new IOException("this transport has stopped", e);
        }
    }

    @Override
    public void close() {
        deadlines.shutdownNow();
    }

    private interface PeerCheck {
        void check(HostId peer) throws CertificateException;
    }

    /** Only the key identifies a host; certificate issuers, names and dates are ignored. */
    private record PeerKey(PeerCheck check) implements X509TrustManager {
        @Override
        public void checkServerTrusted(X509Certificate[] chain, String kind) throws CertificateException {
            check.check(HostId.of(chain[0].getPublicKey()));
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String kind) throws CertificateException {
            check.check(HostId.of(chain[0].getPublicKey()));
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
