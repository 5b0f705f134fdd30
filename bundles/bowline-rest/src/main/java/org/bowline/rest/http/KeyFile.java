package org.bowline.rest.http;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.bowline.api.identity.HostId;
import org.bowline.base.file.StateFile;

/**
 * A {@link ServerKey} stored in a PKCS #12 file, as Jetty requires. The password exists only because the format
 * requires one, and is stored next to the file. Both files are protected by owner-only permissions.
 *
 * @param path the path of the file
 * @param password the password for both the file and the key that it contains
 */
record KeyFile(Path path, String password) {
    private static final String ALIAS = "host";
    private static final int PASSWORD_BYTES = 16;

    /**
     * Returns a host's key file, rewriting it if the key has changed. The path and password stay the same, so that
     * Jetty can reload the file.
     */
    static KeyFile of(HostId host, ServerKey key, Path directory) throws IOException {
        StateFile keys = new StateFile(directory.resolve(host + ".p12"));
        StateFile secret = new StateFile(directory.resolve(host + ".password"));
        Optional<String> stored = secret.readOrDelete(KeyFile::password);
        String password = stored.orElseGet(KeyFile::newPassword);
        if (stored.isEmpty()) {
            secret.write(password.getBytes(StandardCharsets.US_ASCII));
        }
        if (!keys.readOrDelete(bytes -> chain(bytes, password)).equals(Optional.of(key.chain()))) {
            keys.write(pkcs12(key, password.toCharArray()));
        }
        return new KeyFile(keys.path(), password);
    }

    /**
     * Creates a file with a temporary key. This lets a host that has lost its own key report the problem over HTTPS.
     * Runs keytool, because the JDK has no public API for creating certificates.
     */
    static KeyFile temporary(Path directory) throws IOException {
        Path file = directory.resolve("nobody.p12");
        Files.createDirectories(directory);
        Files.deleteIfExists(file);
        String password = newPassword();
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
        command.addAll(List.of("-genkeypair", "-alias", ALIAS, "-dname", "CN=bowline"));
        command.addAll(List.of("-keyalg", "EC", "-groupname", "secp256r1", "-validity", "9999"));
        command.addAll(List.of("-storetype", "PKCS12", "-keystore", file.toString()));
        command.addAll(List.of("-storepass:env", "BOWLINE_STORE"));
        ProcessBuilder tool = new ProcessBuilder(command).redirectErrorStream(true);
        tool.redirectOutput(ProcessBuilder.Redirect.DISCARD);
        tool.environment().put("BOWLINE_STORE", password);
        try {
            if (tool.start().waitFor() != 0) {
                throw new IOException("keytool failed to generate a key");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while generating a key", e);
        }
        return new KeyFile(file, password);
    }

    private static String newPassword() {
        byte[] random = new byte[PASSWORD_BYTES];
        new SecureRandom().nextBytes(random);
        return HexFormat.of().formatHex(random);
    }

    private static String password(byte[] stored) throws IOException {
        String password = new String(stored, StandardCharsets.US_ASCII);
        if (HexFormat.of().parseHex(password).length != PASSWORD_BYTES) {
            throw new IOException("the key file's password has the wrong length: " + password.length());
        }
        return password;
    }

    /** Returns the certificate chain in a PKCS #12 file, after checking that its key is readable. */
    private static List<Certificate> chain(byte[] pkcs12, String password)
            throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(new ByteArrayInputStream(pkcs12), password.toCharArray());
        if (store.getKey(ALIAS, password.toCharArray()) == null) {
            throw new IOException("the PKCS #12 file contains no key");
        }
        return List.of(store.getCertificateChain(ALIAS));
    }

    private static byte[] pkcs12(ServerKey key, char[] password) throws IOException {
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            store.setKeyEntry(ALIAS, key.key(), password, key.chain().toArray(Certificate[]::new));
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            store.store(out, password);
            return out.toByteArray();
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot store the key in a PKCS #12 file", e);
        }
    }

    /** Omits the password. */
    @Override
    public String toString() {
        return "key file " + path;
    }
}
