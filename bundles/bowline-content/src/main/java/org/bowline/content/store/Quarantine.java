package org.bowline.content.store;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.ContentStore.Parser;
import org.bowline.api.content.Digest;
import org.bowline.content.chunk.Digests;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prevents content that crashed the agent from crashing it again. The state is kept in files named by digest:
 *
 * <pre>
 * parsing/&lt;hex&gt;       exists while the content is being parsed
 * interrupted/&lt;hex&gt;   counts consecutive kills of the agent during parsing, as one byte per kill
 * quarantined/&lt;hex&gt;   the content is not parsed until an operator retries
 * </pre>
 *
 * <p>When the JVM runs out of memory or aborts, {@code bin/bowline-agent} moves the files in {@code parsing} to
 * {@code quarantined}. A SIGKILL may come from the kernel's OOM killer, but also from an operator, so content is
 * quarantined only after three consecutive kills. The files are not synced to disk, because a power failure is not the
 * content's fault. Thread-safe.
 */
public final class Quarantine {
    private static final Logger LOG = LoggerFactory.getLogger(Quarantine.class);
    private static final int MAX_INTERRUPTIONS = 3;

    private final Path parsing;
    private final Path interrupted;
    private final Path quarantined;
    private final Set<Digest> digests = ConcurrentHashMap.newKeySet();
    private final Map<Digest, Integer> parsers = new HashMap<>(); // number of running parsers; guarded by this

    Quarantine(Path root) throws IOException {
        parsing = Files.createDirectories(root.resolve("parsing"));
        interrupted = Files.createDirectories(root.resolve("interrupted"));
        quarantined = Files.createDirectories(root.resolve("quarantined"));
        for (Digest digest : list(parsing)) {
            countInterruption(digest);
        }
        digests.addAll(list(quarantined));
        digests.forEach(Quarantine::log);
    }

    private static List<Digest> list(Path directory) throws IOException {
        List<Digest> found = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "[0-9a-f]".repeat(64))) {
            files.forEach(file -> found.add(Digests.from(file)));
        }
        return found;
    }

    private void countInterruption(Digest digest) {
        Path count = interrupted.resolve(digest.hex());
        try {
            Files.deleteIfExists(parsing.resolve(digest.hex()));
            Files.write(count, new byte[1], StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            if (Files.size(count) >= MAX_INTERRUPTIONS) {
                Files.write(quarantined.resolve(digest.hex()), new byte[0]);
                Files.delete(count);
            }
        } catch (IOException e) {
            LOG.warn("Cannot record that the agent was killed while parsing {}", digest, e);
        }
    }

    private static void log(Digest digest) {
        LOG.error(
                "Content {} is quarantined, because parsing it crashed the agent. {}",
                digest,
                Refusal.CONTENT_QUARANTINED.fix());
    }

    public boolean contains(Digest content) {
        return digests.contains(content);
    }

    /** See {@link org.bowline.api.content.ContentStore#parse}. */
    <T> T parse(Digest content, Parser<T> parser) throws IOException {
        if (contains(content)) {
            throw new RefusedException(
                    Refusal.CONTENT_QUARANTINED, "Parsing " + content + " crashed this host's agent");
        }
        begin(content);
        try {
            return parser.parse();
        } catch (StackOverflowError e) { // not fatal to the JVM, so the caller would retry forever
            digests.add(content);
            log(content);
            throw new RefusedException(Refusal.CONTENT_QUARANTINED, "Parsing " + content + " overflowed the stack", e);
        } finally {
            end(content);
        }
    }

    /**
     * Marks the content as being parsed. A full disk must not prevent a cluster from starting, so the parser runs even
     * if the marker cannot be written.
     */
    private synchronized void begin(Digest content) {
        parsers.merge(content, 1, Integer::sum);
        try {
            Files.write(parsing.resolve(content.hex()), new byte[0]);
        } catch (IOException e) {
            LOG.warn("Parsing {} without crash detection: {}", content, e.toString());
        }
    }

    private synchronized void end(Digest content) throws IOException {
        if (parsers.computeIfPresent(content, (key, count) -> count > 1 ? count - 1 : null) == null) {
            Files.deleteIfExists(parsing.resolve(content.hex()));
            Files.deleteIfExists(interrupted.resolve(content.hex()));
        }
    }

    /** Allows all content to be parsed again. */
    public synchronized void release() {
        for (Digest digest : List.copyOf(digests)) {
            try {
                Files.deleteIfExists(quarantined.resolve(digest.hex()));
                digests.remove(digest);
                LOG.info("Content {} was released from quarantine", digest);
            } catch (IOException e) {
                LOG.error("Cannot release content {} from quarantine", digest, e);
            }
        }
    }

    /** Removes the markers of running parsers, because a clean shutdown is not a crash. */
    synchronized void close() throws IOException {
        for (Digest digest : parsers.keySet()) {
            Files.deleteIfExists(parsing.resolve(digest.hex()));
        }
    }
}
