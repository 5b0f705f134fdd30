package org.bowline.content;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.bowline.api.content.CatalogItem;
import org.bowline.content.chunk.Chunk;
import org.bowline.content.chunk.ChunkList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Prints the bytes that a leader sends to a follower for a file, and then for its next version. Both hosts run in this
 * JVM, so TLS and TCP are not counted. It runs only if it is named: {@code docs/measurements.md} has the command and
 * the figures.
 */
class UpdateMeasurement {
    private static final double MB = 1e6;

    @TempDir
    Path base;

    private Site site;
    private Site.Node leader;
    private Site.Node follower;
    private Uplink link;

    @BeforeEach
    void build() throws IOException {
        site = new Site(base);
        leader = site.host("leader");
        follower = site.host("follower");
        link = new Uplink(leader, Long.MAX_VALUE);
        follower.follow(leader);
    }

    @AfterEach
    void end() throws Exception {
        site.close();
    }

    /** {@code -Dupdates=OLD:NEW,OLD:NEW}, with absolute paths. */
    static Stream<String[]> updates() {
        return Stream.of(System.getProperty("updates").split(",")).map(pair -> pair.split(":"));
    }

    @ParameterizedTest
    @MethodSource("updates")
    void measure(Path before, Path after) throws IOException {
        Set<Chunk> held = chunks(sync(before));
        long first = link.sent();
        CatalogItem item = sync(after);
        Set<Chunk> added = chunks(item);
        added.removeAll(held);
        try (ChunkList.Opened opened = leader.store.manifests().open(item.manifest())) {
            System.out.printf(
                    Locale.ROOT,
                    "%s: %.2f MB; sent for the old one %.2f, new chunks %.2f, chunk list %.3f, sent %.2f%n",
                    after,
                    item.size() / MB,
                    first / MB,
                    added.stream().mapToLong(Chunk::length).sum() / MB,
                    opened.manifest().length() / MB,
                    (link.sent() - first) / MB);
        }
    }

    private CatalogItem sync(Path file) throws IOException {
        String id = leader.uploads
                .create(file.getFileName().toString(), OptionalLong.of(Files.size(file)), Site.ADMIN)
                .id();
        try (InputStream in = Files.newInputStream(file)) {
            leader.uploads.append(id, 0, in);
        }
        CatalogItem item = leader.uploads.finish(id, Optional.empty());
        await().atMost(Duration.ofMinutes(10)).until(() -> follower.holds(item));
        return item;
    }

    private Set<Chunk> chunks(CatalogItem item) throws IOException {
        Set<Chunk> chunks = new HashSet<>();
        leader.store.manifests().open(item.manifest()).chunks().forEach(chunks::add);
        return chunks;
    }
}
