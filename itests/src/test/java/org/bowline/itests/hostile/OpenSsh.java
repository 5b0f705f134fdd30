package org.bowline.itests.hostile;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.bowline.itests.Agent;

/**
 * Runs Debian's {@code ssh} against an agent's SSH port with a given key and user name. It never prompts, and it
 * ignores configuration files and other keys.
 */
final class OpenSsh {
    /** The exit code of {@code ssh} when the connection or the request fails. */
    static final int FAILED = 255;

    private static final int TIMEOUT = 60; // seconds
    private static final String LETTERS = "abcdefghijklmnopqrstuvwxyz234567";
    private static final int ID_LENGTH = 26; // characters

    /** The result of an {@code ssh} run. */
    record Outcome(int code, byte[] output, String errors) {
        /** Whether the agent accepted the stream, as indicated by its first byte. */
        boolean isServed() {
            return output.length > 0 && output[0] == RawTlsConnection.SERVED;
        }

        /** Describes the failure, for assertion messages. */
        @Override
        public String toString() {
            return "exit " + code + ", " + output.length + " bytes; " + errors;
        }
    }

    private final Agent agent;
    private final String user;
    private final Path key;

    private OpenSsh(Agent agent, String user, Path key) {
        this.agent = agent;
        this.user = user;
        this.key = key;
    }

    /** Connects as the host that owns the key. */
    static OpenSsh as(HostKey owner, Agent agent) throws IOException, GeneralSecurityException {
        return new OpenSsh(agent, nameOf(owner), file(owner));
    }

    /** Connects with the key and an arbitrary user name. */
    static OpenSsh as(String user, HostKey key, Agent agent) throws IOException {
        return new OpenSsh(agent, user, file(key));
    }

    /** Connects with a new key of another type, such as {@code rsa} or {@code ed25519}. */
    static OpenSsh withNew(String kind, String user, Agent agent) throws IOException, InterruptedException {
        Path key = Files.createTempDirectory("openssh").resolve("id");
        Process made = start(List.of("ssh-keygen", "-q", "-t", kind, "-N", "", "-f", key.toString()));
        if (!made.waitFor(TIMEOUT, TimeUnit.SECONDS) || made.exitValue() != 0) {
            throw new IOException("ssh-keygen could not create a key of type " + kind);
        }
        return new OpenSsh(agent, user, key);
    }

    /** Derives the host ID from a key by truncating its base32-encoded SHA-256 hash. */
    static String nameOf(HostKey owner) throws GeneralSecurityException {
        byte[] digest = MessageDigest.getInstance("SHA-256")
                .digest(owner.certificate().getPublicKey().getEncoded());
        StringBuilder name = new StringBuilder();
        for (int bit = 0; bit < ID_LENGTH * 5; bit += 5) {
            int value = 0;
            for (int i = bit; i < bit + 5; i++) {
                value = value << 1 | digest[i / 8] >> 7 - i % 8 & 1;
            }
            name.append(LETTERS.charAt(value));
        }
        return name.toString();
    }

    private static Path file(HostKey owner) throws IOException {
        var ownerOnly = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
        Path file = Files.createTempFile("openssh", ".pem", ownerOnly);
        String body = Base64.getMimeEncoder(64, new byte[] {'\n'})
                .encodeToString(owner.key().getEncoded());
        return Files.writeString(file, "-----BEGIN PRIVATE KEY-----\n" + body + "\n-----END PRIVATE KEY-----\n");
    }

    /** Runs {@code ssh} with the given options and an optional remote command. */
    Outcome run(Optional<String> command, String... options) throws Exception {
        Process ssh = start(command, options);
        ssh.getOutputStream().close(); // closing the input ends the session
        boolean ended = ssh.waitFor(TIMEOUT, TimeUnit.SECONDS);
        if (!ended) {
            ssh.destroyForcibly().waitFor();
        }
        return new Outcome(ended ? ssh.exitValue() : 0, bytes(ssh.getInputStream()), errors(ssh));
    }

    /** Requests a stream to the target, and waits for the first response. */
    Outcome stream(String target) throws Exception {
        Process ssh = start(Optional.empty(), "-W", target);
        try {
            int first = ssh.getInputStream().read();
            byte[] output = first < 0 ? new byte[0] : new byte[] {(byte) first};
            boolean ended = ssh.waitFor(first < 0 ? TIMEOUT : 0, TimeUnit.SECONDS);
            return new Outcome(ended ? ssh.exitValue() : 0, output, ended ? errors(ssh) : "");
        } finally {
            ssh.destroyForcibly().waitFor();
        }
    }

    /** Starts {@code ssh} with the given options. The caller must stop the process. */
    Process start(Optional<String> command, String... options) throws IOException {
        List<String> line = new ArrayList<>(List.of("ssh", "-F", "none", "-i", key.toString()));
        for (String option : List.of(
                "IdentitiesOnly=yes",
                "BatchMode=yes",
                "StrictHostKeyChecking=no",
                "UserKnownHostsFile=/dev/null",
                "ConnectTimeout=60")) {
            line.addAll(List.of("-o", option));
        }
        line.addAll(List.of(options));
        line.addAll(List.of("-p", String.valueOf(agent.files().ssh(agent.base()))));
        line.add(user + "@" + agent.files().ip());
        command.ifPresent(line::add);
        return start(line);
    }

    private static Process start(List<String> line) throws IOException {
        try {
            return new ProcessBuilder(line).start();
        } catch (IOException e) {
            throw new AssertionError("install Debian's openssh-client", e);
        }
    }

    private static String errors(Process ssh) throws IOException {
        return new String(bytes(ssh.getErrorStream()), StandardCharsets.UTF_8);
    }

    private static byte[] bytes(InputStream in) throws IOException {
        return in.readAllBytes();
    }
}
