package org.bowline.cli.pack;

import java.io.IOException;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import org.bowline.cli.CliException;
import org.jspecify.annotations.Nullable;

/** Applies {@code HTTPS_PROXY}, {@code HTTP_PROXY} and {@code NO_PROXY}, which Java ignores. */
record ProxySettings(Map<String, String> environment) {
    private static final int DEFAULT_PORT = 80;

    static {
        // By default, Java sends no password to a proxy for HTTPS. It reads this property only for its first
        // connection.
        System.getProperties().putIfAbsent("jdk.http.auth.tunneling.disabledSchemes", "");
    }

    /** Returns an unconnected connection to a URL, which uses the proxy if there is one. */
    HttpURLConnection open(URI url) throws IOException {
        String name = url.getScheme() + "_proxy";
        if (variable(name).isEmpty() || isExempt(url.getHost())) {
            return (HttpURLConnection) url.toURL().openConnection(Proxy.NO_PROXY);
        }
        URI proxy = parse(name);
        var address = InetSocketAddress.createUnresolved(
                proxy.getHost(), proxy.getPort() < 0 ? DEFAULT_PORT : proxy.getPort());
        var connection = (HttpURLConnection) url.toURL().openConnection(new Proxy(Proxy.Type.HTTP, address));
        if (proxy.getUserInfo() != null) {
            connection.setAuthenticator(authenticator(proxy.getUserInfo().split(":", 2)));
        }
        return connection;
    }

    private static Authenticator authenticator(String[] credentials) {
        return new Authenticator() {
            private boolean sent; // repeating a wrong password could lock the account

            @Override
            protected @Nullable PasswordAuthentication getPasswordAuthentication() {
                if (sent || getRequestorType() != RequestorType.PROXY) {
                    return null;
                }
                sent = true;
                String password = credentials.length > 1 ? credentials[1] : "";
                return new PasswordAuthentication(credentials[0], password.toCharArray());
            }
        };
    }

    private String variable(String name) {
        String lower = environment.getOrDefault(name, "");
        return (lower.isEmpty() ? environment.getOrDefault(name.toUpperCase(Locale.ROOT), "") : lower).strip();
    }

    private boolean isExempt(String host) {
        return Arrays.stream(variable("no_proxy").split("[,\\s]+"))
                .map(entry -> entry.replaceFirst("^\\*?\\.", ""))
                .anyMatch(entry -> entry.equals("*") || host.equals(entry) || host.endsWith("." + entry));
    }

    private URI parse(String name) throws CliException {
        String value = variable(name);
        CliException invalid = CliException.usage( // does not quote the value, which may contain a password
                name.toUpperCase(Locale.ROOT) + " is not the URL of an HTTP proxy",
                "Use the form http://[USER:PASSWORD@]HOST:PORT, with special characters percent-encoded");
        try {
            URI proxy = new URI(value.contains("://") ? value : "http://" + value);
            if (!"http".equals(proxy.getScheme()) || proxy.getHost() == null || proxy.getPort() > 0xffff) {
                throw invalid;
            }
            return proxy;
        } catch (URISyntaxException e) {
            throw invalid;
        }
    }
}
