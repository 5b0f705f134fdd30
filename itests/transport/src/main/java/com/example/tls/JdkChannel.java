package com.example.tls;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.security.PublicKey;
import java.time.Duration;
import javax.net.ssl.SSLSocket;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.IpLiteral;
import org.bowline.api.transport.Channel;

/**
 * An established connection. Closing it closes the underlying TCP socket, because closing the TLS socket would block
 * behind a writer whose peer has stopped reading.
 */
final class JdkChannel implements Channel {
    private final Socket raw;
    private final SSLSocket tls;
    private final Runnable whenClosed;
    private final PublicKey peerKey;
    private final InputStream input;
    private final OutputStream output;

    JdkChannel(Socket raw, SSLSocket tls, Runnable whenClosed) throws IOException {
        this.raw = raw;
        this.tls = tls;
        this.whenClosed = whenClosed;
        peerKey = tls.getSession().getPeerCertificates()[0].getPublicKey();
        input = tls.getInputStream();
        output = tls.getOutputStream();
    }

    @Override
    public HostId peer() {
        return HostId.of(peerKey);
    }

    @Override
    public byte[] peerKey() {
        return peerKey.getEncoded();
    }

    @Override
    public String protocol() {
        return tls.getApplicationProtocol();
    }

    @Override
    public Endpoint remote() {
        return new Endpoint("tls", IpLiteral.of(raw.getInetAddress()), raw.getPort());
    }

    @Override
    public InputStream input() {
        return input;
    }

    @Override
    public OutputStream output() {
        return output;
    }

    @Override
    public void readTimeout(Duration timeout) throws IOException {
        long millis = timeout.isZero() ? 0 : Math.max(1, timeout.toMillis());
        raw.setSoTimeout((int) Math.min(Integer.MAX_VALUE, millis));
    }

    @Override
    public void close() {
        JdkListener.closeSocket(raw);
        whenClosed.run();
    }
}
