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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Prints how many bytes a leader sends to a follower for a file and then for its next version. Both hosts run in this
 * JVM, so TLS and TCP overhead is not counted. Runs only on demand, with {@code -Dtest=UpdateMeasurement
 * -Dupdates=/path/OLD:/path/NEW}.
 */
class UpdateMeasurement extends ContentSiteFixture {
    private static final double MB = 1e6;

    private Uplink link;

    @BeforeEach
    void follow() throws IOException {
        link = new Uplink(a, Long.MAX_VALUE);
        b.follow(a);
    }

    /** Reads pairs of absolute paths from {@code -Dupdates=OLD:NEW,OLD:NEW}. */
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
        try (ChunkList.Opened opened = a.store.manifests().open(item.manifest())) {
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
        String id = a.uploads
                .create(file.getFileName().toString(), OptionalLong.of(Files.size(file)), Site.ADMIN)
                .id();
        try (InputStream in = Files.newInputStream(file)) {
            a.uploads.append(id, 0, in);
        }
        CatalogItem item = a.uploads.finish(id, Optional.empty());
        await().atMost(Duration.ofMinutes(10)).until(() -> b.holds(item));
        return item;
    }

    private Set<Chunk> chunks(CatalogItem item) throws IOException {
        Set<Chunk> chunks = new HashSet<>();
        a.store.manifests().open(item.manifest()).chunks().forEach(chunks::add);
        return chunks;
    }
}
