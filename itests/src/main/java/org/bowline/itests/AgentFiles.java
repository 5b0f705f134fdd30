package org.bowline.itests;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bowline.base.hash.Sha256;
import org.bowline.identity.password.Argon2idPasswords;

/**
 * Writes {@code etc/bowline.yaml} for an agent that is started by a program: linkable, on loopback, with a provisioned
 * admin and an API token.
 *
 * @param name of the host
 * @param ip loopback address to listen on
 * @param ui port of Local UI and REST
 * @param tls port of the TLS transport
 * @param adminHash of the admin's password, Argon2id; empty for none, so that first run asks
 * @param token an API token with the role admin
 * @param more lines of YAML besides
 */
public record AgentFiles(String name, String ip, int ui, int tls, String adminHash, String token, String more) {

    /** Name of the provisioned admin. */
    public static final String ADMIN = "admin";

    /** What agents prefer, unless a test says it itself: {@code -Dbowline.transport=ssh}. */
    private static final String TRANSPORT = System.getProperty("bowline.transport", "");

    private static final Pattern SSH = Pattern.compile("ssh: (\\d+)");

    private static final SecureRandom RANDOM = new SecureRandom();

    /** Default ports on that address if they are free, else others that are. */
    public static AgentFiles on(String name, String ip, String adminHash) throws IOException {
        boolean free = Ports.isFree(ip, 5080) && Ports.isFree(ip, 5082);
        return new AgentFiles(
                name, ip, free ? 5080 : Ports.free(ip), free ? 5082 : Ports.free(ip), adminHash, secret(), "");
    }

    /** The same with further lines. */
    public AgentFiles with(String lines) {
        return new AgentFiles(name, ip, ui, tls, adminHash, token, more + lines + "\n");
    }

    /** Writes the file into the base folder of an agent. */
    public void write(Path base) throws IOException {
        Path etc = Files.createDirectories(base.resolve("etc"));
        String admin = adminHash.isEmpty() ? "" : "admin: {name: " + ADMIN + ", passwordHash: \"" + adminHash + "\"}\n";
        String yaml = "name: %s\nports: {ui: %d, tls: %d, registry: %d%s}\n"
                        .formatted(name, ui, tls, ui == 5080 ? 5081 : Ports.free(ip), ssh())
                + (TRANSPORT.isEmpty() || more.contains("transport") ? "" : "transport: " + TRANSPORT + "\n")
                + (more.contains("bind") ? "" : "bind: %s\naddresses: [%s]\n".formatted(ip, ip))
                + "apiTokens: [{name: script, role: admin, sha256: \"%s\"}]\n"
                        .formatted(Sha256.hex(token.getBytes(StandardCharsets.UTF_8)))
                + admin
                + (more.contains("stylus") ? "" : "stylus: {enableMultiNode: true, installationMode: airgap}\n")
                + more;
        Files.writeString(etc.resolve("bowline.yaml"), yaml);
    }

    /** The port of the SSH transport that was written into that base folder. */
    public int ssh(Path base) throws IOException {
        Matcher port = SSH.matcher(Files.readString(base.resolve("etc/bowline.yaml")));
        if (!port.find()) {
            throw new IOException(name + " offers no SSH");
        }
        return Integer.parseInt(port.group(1));
    }

    /** Its usual port is taken by the first agent of many on one address. */
    private String ssh() throws IOException {
        boolean wanted = TRANSPORT.equals("ssh") || more.contains("ssh");
        return wanted ? ", ssh: " + Ports.free(ip) : "";
    }

    /** 32 letters that nobody guesses. */
    public static String secret() {
        byte[] bytes = new byte[24];
        RANDOM.nextBytes(bytes);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /** The Argon2id hash of a password, in the PHC string format. */
    public static String hash(String password) {
        return new Argon2idPasswords().hash(password.toCharArray());
    }
}
