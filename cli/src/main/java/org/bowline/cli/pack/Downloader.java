package org.bowline.cli.pack;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.bowline.base.hash.Sha256;
import org.bowline.base.io.BulkInputStream;
import org.bowline.base.json.StrictJson;
import org.bowline.cli.CliException;
import org.bowline.cli.ExitCode;
import org.jspecify.annotations.Nullable;

/**
 * Downloads files over HTTP, and shows the progress. All calls block on the network, and report a network failure as a
 * {@link CliException} with a fix.
 *
 * <p>Uses {@link HttpURLConnection}, because the newer HTTP client has no timeout for a stalled response body.
 */
final class Downloader {
    private static final int CONNECT_TIMEOUT_MILLIS = 20_000;
    private static final int READ_TIMEOUT_MILLIS = 60_000;
    private static final long PROGRESS_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final int MAX_REDIRECTS = 10;
    private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);

    private final ProxySettings proxy;
    private final @Nullable URI mirror;
    private final PrintStream log;

    /** @param mirror serves {@code https://HOST/PATH} as {@code MIRROR/HOST/PATH}; null for the original servers */
    Downloader(Map<String, String> environment, @Nullable URI mirror, PrintStream log) {
        this.proxy = new ProxySettings(environment);
        this.mirror = mirror;
        this.log = log;
    }

    /** Returns the URL from which to download a file, given its official HTTPS URL. */
    URI locate(String official) {
        return URI.create(
                mirror == null
                        ? official
                        : mirror.toString().replaceFirst("/*$", "/") + official.substring("https://".length()));
    }

    /**
     * Sends a GET request and follows redirects. An {@code Authorization} header is not passed on to another server.
     *
     * @return the final response, whatever its status; the caller closes it
     */
    Response get(URI url, Map<String, String> headers) throws IOException {
        Map<String, String> sent = new HashMap<>(headers);
        URI next = url;
        for (int redirects = 0; redirects <= MAX_REDIRECTS; redirects++) {
            Response response = send(url, next, sent);
            if (!REDIRECTS.contains(response.status)) {
                return response;
            }
            String location = response.header("Location");
            response.close();
            next = resolve(next, location);
            if (!next.getAuthority().equals(url.getAuthority())) {
                sent.remove("Authorization");
            }
        }
        throw CliException.preconditionFailed(
                url + " redirects more than " + MAX_REDIRECTS + " times", "Check the proxy or the mirror");
    }

    /** Resolves an address that a server sent. Refuses a downgrade from HTTPS, which protects the checksums. */
    static URI resolve(URI from, String location) throws CliException {
        CliException refused = CliException.preconditionFailed(
                from.getHost() + " refers to an invalid or insecure address: " + location.replaceAll("[^ -~]", "?"),
                "Check the proxy or the mirror");
        try {
            URI target = from.resolve(location);
            boolean secure =
                    "https".equals(target.getScheme()) || from.getScheme().equals(target.getScheme());
            if (location.isEmpty() || !secure || target.getHost() == null) {
                throw refused;
            }
            return target;
        } catch (IllegalArgumentException e) {
            refused.initCause(e);
            throw refused;
        }
    }

    private Response send(URI requested, URI url, Map<String, String> headers) throws IOException {
        HttpURLConnection connection = proxy.open(url);
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout(CONNECT_TIMEOUT_MILLIS);
        connection.setReadTimeout(READ_TIMEOUT_MILLIS);
        connection.setRequestProperty("User-Agent", "bowline");
        connection.setRequestProperty("Accept", "*/*");
        headers.forEach(connection::setRequestProperty);
        try {
            return new Response(requested, url, connection, connection.getResponseCode());
        } catch (IOException e) {
            connection.disconnect();
            throw unreachable(requested, e);
        }
    }

    private static CliException unreachable(URI url, IOException cause) {
        String reason =
                cause instanceof UnknownHostException ? "unknown host " + cause.getMessage() : cause.getMessage();
        return new CliException(
                ExitCode.NO_AGENT,
                "Cannot download " + url + ": " + Objects.requireNonNullElse(reason, cause.toString()),
                cause instanceof SSLException
                        ? "Check this machine's clock. If a proxy inspects TLS, add its CA to Java's trust store"
                        : "Check the internet connection and HTTPS_PROXY, then run the command again");
    }

    /** The response to a request. Its body can be read once. */
    final class Response implements AutoCloseable {
        private final URI requested;
        private final URI url;
        private final HttpURLConnection connection;
        private final int status;

        private Response(URI requested, URI url, HttpURLConnection connection, int status) {
            this.requested = requested;
            this.url = url;
            this.connection = connection;
            this.status = status;
        }

        int status() {
            return status;
        }

        /** Returns the URL that responded, after any redirects. */
        URI url() {
            return url;
        }

        /** Returns a header's value, or an empty string. */
        String header(String name) {
            return Objects.requireNonNullElse(connection.getHeaderField(name), "");
        }

        /**
         * Returns this response if its status is 200. Otherwise closes it and throws.
         *
         * @param notFoundFix what the user should do if the file does not exist
         */
        Response requireOk(String notFoundFix) throws CliException {
            if (status == HttpURLConnection.HTTP_OK) {
                return this;
            }
            close();
            String message = "Cannot download " + requested + ": HTTP status " + status;
            throw switch (status) {
                case 404 -> CliException.notFound(message + " (not found)", notFoundFix);
                case 401, 403, 407 ->
                    new CliException(
                            ExitCode.NOT_ALLOWED,
                            message + " (access denied)",
                            "Check that your proxy and firewall allow " + url.getHost() + ", and the proxy's password");
                default -> new CliException(ExitCode.NO_AGENT, message, "Run the command again later");
            };
        }

        /** Reads a body of at most 4 MiB. */
        byte[] bytes() throws IOException {
            try (InputStream in = new Body(connection.getInputStream(), null)) {
                byte[] bytes = in.readNBytes(StrictJson.MAX_SIZE);
                if (in.read() >= 0) {
                    throw CliException.preconditionFailed(
                            requested + " is larger than the expected 4 MiB", "Check the proxy or the mirror");
                }
                return bytes;
            }
        }

        /**
         * Writes the body to a file, which must not be used if this method throws.
         *
         * @param label names the download in the progress messages
         * @param sha256 the expected hash in hex
         */
        void save(String label, String sha256, Path file) throws IOException {
            long length = connection.getContentLengthLong();
            log.println("Downloading " + label + (length < 1 << 20 ? "" : " (" + (length >> 20) + " MiB)"));
            try (InputStream in = new Body(connection.getInputStream(), label);
                    OutputStream out = Files.newOutputStream(file)) {
                requireHash(sha256, Sha256.copy(in, Long.MAX_VALUE, out));
            }
        }

        /** Throws if the body's hash is not the expected one. */
        void requireHash(String expected, String actual) throws CliException {
            if (!expected.equals(actual)) {
                throw CliException.preconditionFailed(
                        "Checksum mismatch for " + requested + ": expected SHA-256 " + expected + ", got " + actual,
                        "Run the command again. If the error persists, a proxy or a mirror is changing the file");
            }
        }

        @Override
        public void close() {
            connection.disconnect();
        }

        /** Distinguishes network failures from disk failures, detects a truncated body, and logs the progress. */
        private final class Body extends BulkInputStream {
            private final InputStream in;
            private final @Nullable String label;
            private final long length = connection.getContentLengthLong(); // -1 if unknown
            private long received;
            private long reportedAt = System.nanoTime();

            Body(InputStream in, @Nullable String label) {
                this.in = in;
                this.label = label;
            }

            @Override
            public int read(byte[] buffer, int offset, int count) throws IOException {
                int read;
                try {
                    read = in.read(buffer, offset, count);
                } catch (IOException e) {
                    throw unreachable(requested, e);
                }
                if (read < 0 && received < length) {
                    throw unreachable(
                            requested,
                            new IOException("the connection closed after " + received + " of " + length + " bytes"));
                }
                received += Math.max(0, read);
                if (label != null && System.nanoTime() - reportedAt > PROGRESS_INTERVAL_NANOS) {
                    reportedAt = System.nanoTime();
                    log.println("  " + label + ": "
                            + (length > 0 ? 100 * received / length + " %" : (received >> 20) + " MiB"));
                }
                return read;
            }

            @Override
            public void close() throws IOException {
                in.close();
            }
        }
    }
}
