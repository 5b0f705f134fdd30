package org.bowline.cluster;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.bowline.api.Actor;
import org.bowline.api.Subscription;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.content.HostContentStatus;
import org.bowline.api.content.Image;
import org.bowline.api.content.Kind;
import org.bowline.api.group.Commit;
import org.bowline.api.identity.HostId;
import org.bowline.testkit.MemoryContentStore;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/** The content that all hosts of a fleet share. */
final class TestCatalog implements Catalog {
    final MemoryContentStore store = new MemoryContentStore();
    private final Map<Digest, CatalogItem> items = new ConcurrentHashMap<>();

    /** Adds a provider that contains the image that the fake driver reports. The digest need not match the bytes. */
    void add(Digest digest, byte[] bytes, Actor uploader, TestAgent host) throws IOException {
        add(
                digest,
                bytes,
                uploader,
                host,
                List.of(new Image(List.of("example.com/app:1"), FakeDriver.image(digest), List.of(), 1, false)));
    }

    void add(Digest digest, byte[] bytes, Actor uploader, TestAgent host, List<Image> images) throws IOException {
        store.corrupt(digest, bytes);
        items.put(
                digest,
                new CatalogItem(
                        digest,
                        "fake.tar",
                        1,
                        bytes.length,
                        Kind.PROVIDER,
                        digest,
                        uploader,
                        host.id(),
                        Instant.EPOCH,
                        List.of(),
                        images,
                        0,
                        ""));
        host.group.commit(Commit.of(
                uploader,
                host.group.slice(CatalogItem.SLICE, JsonNode.class).put(digest.value(), StringNode.valueOf("listed"))));
    }

    @Override
    public List<CatalogItem> items() {
        return List.copyOf(items.values());
    }

    @Override
    public Optional<CatalogItem> item(Digest digest) {
        return Optional.ofNullable(items.get(digest));
    }

    @Override
    public Map<HostId, Map<Digest, HostContentStatus>> statusByHost() {
        return Map.of();
    }

    @Override
    public void remove(Digest digest, Optional<String> name, Actor actor) {
        throw new IllegalArgumentException("no content " + digest);
    }

    @Override
    public void removeFolder(String folder, Actor actor) {
        throw new IllegalArgumentException("no folder " + folder);
    }

    @Override
    public List<Shortage> shortages(long bytes) {
        return List.of();
    }

    @Override
    public void retryNow() {
        // there are no transfers to retry
    }

    @Override
    public Subscription watch(Runnable changed) {
        return () -> {};
    }
}
