package org.bowline.monitoring.alert;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.bowline.base.connection.ConnectionDeadlines;
import org.bowline.base.json.Json;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Posts messages to a URL, without a proxy and without following redirects. It uses a socket, because
 * {@code HttpURLConnection} cannot be ended safely at a deadline, and {@code HttpClient} cannot be closed in Java 17.
 *
 * @param authorities PEM text of the certificates that the group trusts, beside those of Java; may be empty
 */
record WebhookReceiver(String url, String token, String authorities, Duration limit, ConnectionDeadlines deadlines)
        implements AlertReceiver {
    private static final Logger LOG = LoggerFactory.getLogger(WebhookReceiver.class);
    private static final Pattern STATUS = Pattern.compile("HTTP/1\\.[01] ([0-9]{3})");
    private static final String PLACEHOLDER = "{token}";

    @Override
    public String name() {
        return "webhook";
    }

    @Override
    public void deliver(AlertMessage message) throws IOException {
        URI target = target();
        boolean tls = "https".equals(target.getScheme());
        int port = target.getPort() >= 0 ? target.getPort() : tls ? 443 : 80;
        long began = System.nanoTime();
        int status;
        Socket plain = new Socket(Proxy.NO_PROXY);
        try (plain;
                ConnectionDeadlines.Deadline deadline = deadlines.closeAfter(limit, () -> close(plain))) {
            plain.connect(new InetSocketAddress(target.getHost(), port), (int) limit.toMillis());
            plain.setSoTimeout((int) limit.toMillis());
            status = post(tls ? secured(plain, target.getHost()) : plain, target, Json.bytes(message));
        } catch (IOException e) {
            String why = System.nanoTime() - began < limit.toNanos() ? e.toString() : "it is too slow";
            throw new IOException(target.getHost() + " does not answer: " + why, e);
        }
        if (status / 100 != 2) {
            throw new IOException(target.getHost() + " answers with the status " + status);
        }
    }

    private URI target() {
        String encoded = URLEncoder.encode(token, StandardCharsets.UTF_8)
                .replace("%2F", "/")
                .replace("+", "%20");
        return URI.create(URI.create(url.replace(PLACEHOLDER, encoded)).toASCIIString());
    }

    private static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.debug("The connection to a slow webhook does not close", e);
        }
    }

    /** Answers the status. */
    private int post(Socket socket, URI target, byte[] body) throws IOException {
        String path = (target.getRawPath().isEmpty() ? "/" : target.getRawPath())
                + (target.getRawQuery() == null ? "" : "?" + target.getRawQuery());
        boolean bearer = !token.isEmpty() && !url.contains(PLACEHOLDER);
        String head = "POST " + path + " HTTP/1.1\r\nHost: " + target.getRawAuthority() + "\r\n"
                + (bearer ? "Authorization: Bearer " + token + "\r\n" : "")
                + "User-Agent: Bowline\r\nConnection: close\r\n"
                + "Content-Type: application/json\r\nContent-Length: " + body.length + "\r\n\r\n";
        socket.getOutputStream().write(head.getBytes(StandardCharsets.UTF_8));
        socket.getOutputStream().write(body);
        byte[] start = socket.getInputStream().readNBytes("HTTP/1.1 200".length());
        Matcher status = STATUS.matcher(new String(start, StandardCharsets.US_ASCII));
        if (!status.matches()) {
            throw new ProtocolException("it sends no HTTP status");
        }
        return Integer.parseInt(status.group(1));
    }

    private Socket secured(Socket plain, String host) throws IOException {
        String bare = host.replaceAll("[\\[\\]]", ""); // an IPv6 address
        SSLSocket socket = (SSLSocket) trusting().getSocketFactory().createSocket(plain, bare, plain.getPort(), true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        return socket;
    }

    private SSLContext trusting() throws IOException {
        try {
            List<Certificate> all = new ArrayList<>(CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(authorities.getBytes(StandardCharsets.US_ASCII))));
            TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
            trust.init((KeyStore) null);
            all.addAll(List.of(((X509TrustManager) trust.getTrustManagers()[0]).getAcceptedIssuers()));
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            for (Certificate authority : all) {
                store.setCertificateEntry(String.valueOf(store.size()), authority);
            }
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException("The CA certificates cannot be used: " + e.getMessage(), e);
        }
    }

    /** Without the token. */
    @Override
    public String toString() {
        return name();
    }
}
