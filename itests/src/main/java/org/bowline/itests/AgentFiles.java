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
 * Writes {@code etc/bowline.yaml} for a test agent. The agent can be linked, listens on loopback, and has a predefined
 * admin and API token.
 *
 * @param name the host name
 * @param ip the loopback address to listen on
 * @param ui the port of the Local UI and the REST API
 * @param tls the port of the TLS transport
 * @param adminHash the Argon2id hash of the admin's password; if empty, the agent asks for first-run setup
 * @param token an API token with the admin role
 * @param more additional lines of YAML
 */
public record AgentFiles(String name, String ip, int ui, int tls, String adminHash, String token, String more) {

    /** The name of the provisioned admin. */
    public static final String ADMIN = "admin";

    /** The preferred transport for tests that do not choose one. Set it with {@code -Dbowline.transport=ssh}. */
    private static final String TRANSPORT = System.getProperty("bowline.transport", "");

    private static final Pattern SSH = Pattern.compile("ssh: (\\d+)");

    private static final SecureRandom RANDOM = new SecureRandom();

    /** Uses the default ports if they are free on this address, and other free ports otherwise. */
    public static AgentFiles on(String name, String ip, String adminHash) throws IOException {
        boolean free = Ports.isFree(ip, 5080) && Ports.isFree(ip, 5082);
        return new AgentFiles(
                name, ip, free ? 5080 : Ports.free(ip), free ? 5082 : Ports.free(ip), adminHash, secret(), "");
    }

    /** Returns a copy with additional lines of YAML. */
    public AgentFiles with(String lines) {
        return new AgentFiles(name, ip, ui, tls, adminHash, token, more + lines + "\n");
    }

    /** Writes the file into an agent's base directory. */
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

    /** Reads the SSH transport port from the configuration in a base directory. */
    public int ssh(Path base) throws IOException {
        Matcher port = SSH.matcher(Files.readString(base.resolve("etc/bowline.yaml")));
        if (!port.find()) {
            throw new IOException(name + " has no SSH port");
        }
        return Integer.parseInt(port.group(1));
    }

    /** When several agents share an address, only the first can use the default port. */
    private String ssh() throws IOException {
        boolean enabled = TRANSPORT.equals("ssh") || more.contains("ssh");
        return enabled ? ", ssh: " + Ports.free(ip) : "";
    }

    /** Returns a random secret of 32 characters. */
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
