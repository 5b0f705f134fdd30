package org.bowline.cli;

import java.io.IOException;
import java.io.Reader;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Locale;
import java.util.Objects;
import java.util.Properties;

/**
 * A remote agent. Its details are stored in {@code ~/.config/bowline/hosts}, in a file that is named after the host and
 * readable only by the user.
 *
 * @param url the scheme, host and port
 * @param pin the SHA-256 fingerprint of the agent's certificate, in hex; empty before the first connection
 * @param token an API token; empty if none was saved
 */
record KnownHost(Path file, URI url, String pin, String token) {
    private static final int DEFAULT_PORT = 5080;

    /** Returns the host saved under the given name. If there is none, the name is treated as an address. */
    static KnownHost named(String name) throws IOException {
        Path file = fileOf(name);
        return Files.exists(file) ? read(file) : new KnownHost(file, url(name), "", "").at(name);
    }

    private static KnownHost read(Path file) throws IOException {
        Properties saved = new Properties();
        try (Reader reader = Files.newBufferedReader(file)) {
            saved.load(reader);
        }
        return new KnownHost(
                file, url(saved.getProperty("url", "")), saved.getProperty("pin", ""), saved.getProperty("token", ""));
    }

    /**
     * Returns a copy of this host with a new address. If the host has no pin yet, uses any pin that was saved for that
     * address.
     */
    KnownHost at(String address) throws IOException {
        URI target = url(address);
        Path directory = file.getParent();
        if (pin.isEmpty() && directory != null && Files.isDirectory(directory)) {
            try (DirectoryStream<Path> all = Files.newDirectoryStream(directory, "[!.]*")) {
                for (Path other : all) {
                    KnownHost known = read(other);
                    if (known.url.equals(target)) {
                        return new KnownHost(file, target, known.pin, token);
                    }
                }
            }
        }
        return new KnownHost(file, target, pin, token);
    }

    void save() throws IOException {
        Path directory = file.getParent();
        Files.createDirectories(directory);
        Path next = Files.createTempFile(directory, ".", null); // readable only by the user
        Files.writeString(next, "url = " + url + "\npin = " + pin + "\ntoken = " + token + "\n");
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Normalises the name, so that all spellings of an address share one file and one pin. */
    private static Path fileOf(String name) throws CliException {
        URI url = url(name);
        String plain = url.getHost() + (url.getPort() == DEFAULT_PORT ? "" : ":" + url.getPort());
        String home = Objects.requireNonNullElse(System.getenv("HOME"), System.getProperty("user.home"));
        String config = Objects.requireNonNullElse(System.getenv("XDG_CONFIG_HOME"), "");
        return Path.of(
                config.isEmpty() ? home + "/.config" : config, "bowline", "hosts", plain.toLowerCase(Locale.ROOT));
    }

    private static URI url(String address) throws CliException {
        try {
            URI url = new URI(address.contains("://") ? address : "https://" + address);
            if ("https".equals(url.getScheme()) && url.getHost() != null && url.getPort() <= 65535) {
                return new URI(
                        "https",
                        null,
                        url.getHost(),
                        url.getPort() < 0 ? DEFAULT_PORT : url.getPort(),
                        null,
                        null,
                        null);
            }
            throw notAHost(address, "");
        } catch (URISyntaxException e) {
            throw notAHost(address, ": " + e.getReason());
        }
    }

    private static CliException notAHost(String address, String reason) {
        return new CliException(
                ExitCode.USAGE,
                address + " is not a valid host name or address" + reason
                        + "\nUse a form such as edge-3, 192.0.2.13 or https://[2001:db8::13]:5080.");
    }
}
