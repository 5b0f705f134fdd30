package org.bowline.identity.host;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import org.bowline.api.identity.JoinConfig;
import org.bowline.base.hash.Sha256;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the join token from {@code bowline.yaml} until it has been used to link this host. A used token is never
 * retried, so an unlinked host does not relink on restart, even if the original file is restored. Thread-safe.
 */
final class PendingJoin {
    private static final Logger LOG = LoggerFactory.getLogger(PendingJoin.class);

    /**
     * The text that overwrites the secret in place. It has the same length as the secret, so the file is never
     * truncated or recreated.
     */
    private static final String REMOVED = "removed-after-the-link";

    private final Path file;
    private final Optional<JoinConfig> config;
    private final StoredChoice used; // SHA-256 of the token

    /** @throws IOException if a disk error occurs */
    PendingJoin(Path file, Path data, Optional<JoinConfig> config) throws IOException {
        this.file = file;
        this.config = config.filter(join -> !join.secret().equals(REMOVED));
        this.used = new StoredChoice(data, "join-token", any -> {});
        this.config.filter(this::isUsed).ifPresent(this::removeSecret);
    }

    Optional<JoinConfig> get() {
        return config.filter(join -> !isUsed(join));
    }

    /** @throws IOException if the token cannot be recorded as used; a failure to edit the file is only logged */
    synchronized void done() throws IOException {
        Optional<JoinConfig> join = get();
        if (join.isPresent()) {
            used.set(hash(join.get()));
            removeSecret(join.get());
        }
    }

    private boolean isUsed(JoinConfig join) {
        return used.get().equals(hash(join));
    }

    private static String hash(JoinConfig join) {
        return Sha256.hex(join.token().getBytes(StandardCharsets.US_ASCII));
    }

    private void removeSecret(JoinConfig join) {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            String text = Files.readString(file, StandardCharsets.ISO_8859_1); // one character for each byte
            for (int at = text.indexOf(join.secret()); at >= 0; at = text.indexOf(join.secret(), at + 1)) {
                channel.write(StandardCharsets.US_ASCII.encode(REMOVED), at);
            }
            channel.force(false);
            LOG.info("Removed the secret of the {} from {}", join, file);
        } catch (IOException e) {
            LOG.warn(
                    "Cannot remove the secret of the {} from {}. Delete the join section manually. Cause: {}",
                    join,
                    file,
                    e.toString());
        }
    }
}
