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
 * An agent on another machine. What is known of it is in a file of its name in {@code ~/.config/bowline/hosts}, which
 * only the user may read.
 *
 * @param url scheme, host and port
 * @param pin the SHA-256 of its certificate, as hex; empty before the first use
 * @param token an API token; empty if none was saved
 */
record KnownHost(Path file, URI url, String pin, String token) {
    private static final int USUAL_PORT = 5080;

    /** The host that was saved under that name; or else the name is taken as its address. */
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

    /** The same host at that address. A pin that is saved for it, or else for the address, still holds. */
    KnownHost at(String address) throws IOException {
        URI there = url(address);
        if (pin.isEmpty() && Files.isDirectory(file.getParent())) {
            try (DirectoryStream<Path> all = Files.newDirectoryStream(file.getParent(), "[!.]*")) {
                for (Path other : all) {
                    KnownHost known = read(other);
                    if (known.url.equals(there)) {
                        return new KnownHost(file, there, known.pin, token);
                    }
                }
            }
        }
        return new KnownHost(file, there, pin, token);
    }

    void save() throws IOException {
        Path folder = file.getParent();
        Files.createDirectories(folder);
        Path next = Files.createTempFile(folder, ".", null); // only the user may read it
        Files.writeString(next, "url = " + url + "\npin = " + pin + "\ntoken = " + token + "\n");
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Each way to write one address has the same file, and so the same pin. */
    private static Path fileOf(String name) throws CliException {
        URI url = url(name);
        String plain = url.getHost() + (url.getPort() == USUAL_PORT ? "" : ":" + url.getPort());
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
                        "https", null, url.getHost(), url.getPort() < 0 ? USUAL_PORT : url.getPort(), null, null, null);
            }
            throw notAHost(address, "");
        } catch (URISyntaxException e) {
            throw notAHost(address, ": " + e.getReason());
        }
    }

    private static CliException notAHost(String address, String why) {
        return new CliException(
                ExitCode.USAGE,
                address + " is not the name or address of a host" + why
                        + "\nWrite it like edge-3, 192.0.2.13 or https://[2001:db8::13]:5080.");
    }
}
