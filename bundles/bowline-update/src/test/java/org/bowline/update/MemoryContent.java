package org.bowline.update;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.ContentStore;
import org.bowline.api.content.Digest;
import org.bowline.api.content.HostContentStatus;
import org.bowline.api.content.Kind;
import org.bowline.api.identity.HostId;
import org.bowline.base.hash.Sha256;

/** An in-memory catalog and store for one host. */
final class MemoryContent implements ContentStore, Catalog {
    /** Runs whenever content is opened. */
    volatile Runnable reading = () -> {};

    private final HostId self;
    private final Map<Digest, byte[]> held = new ConcurrentHashMap<>();
    private final Map<Digest, CatalogItem> listed = new ConcurrentHashMap<>();
    private final List<Runnable> watchers = new CopyOnWriteArrayList<>();

    MemoryContent(HostId self) {
        this.self = self;
    }

    static Digest digest(byte[] bytes) {
        return new Digest(Digest.PREFIX + Sha256.hex(bytes));
    }

    /** Adds content to the catalog. */
    void list(byte[] bytes) {
        Digest digest = digest(bytes);
        listed.put(
                digest,
                new CatalogItem(
                        digest,
                        "release.tar",
                        1,
                        bytes.length,
                        Kind.FILE,
                        digest,
                        Actor.SYSTEM,
                        self,
                        Instant.EPOCH,
                        List.of(),
                        List.of(),
                        0,
                        ""));
        watchers.forEach(Runnable::run);
    }

    /** Adds content to this host's store. */
    void hold(byte[] bytes) {
        held.put(digest(bytes), bytes);
        watchers.forEach(Runnable::run);
    }

    void drop(Digest digest) {
        held.remove(digest);
        listed.remove(digest);
        watchers.forEach(Runnable::run);
    }

    @Override
    public Set<Digest> digests() {
        return Set.copyOf(held.keySet());
    }

    @Override
    public Optional<Long> size(Digest content) {
        return Optional.ofNullable(held.get(content)).map(bytes -> (long) bytes.length);
    }

    @Override
    public InputStream open(Digest content, long offset) throws RefusedException {
        reading.run();
        byte[] bytes = held.get(content);
        if (bytes == null) {
            throw new RefusedException(Refusal.CONTENT_NOT_HERE, "No bytes of " + content);
        }
        return new ByteArrayInputStream(bytes, (int) offset, bytes.length - (int) offset);
    }

    @Override
    public <T> T parse(Digest content, Parser<T> parser) throws IOException {
        return parser.parse();
    }

    @Override
    public Space space() {
        return new Space(0, Long.MAX_VALUE, Long.MAX_VALUE);
    }

    @Override
    public List<CatalogItem> items() {
        return List.copyOf(listed.values());
    }

    @Override
    public Optional<CatalogItem> item(Digest digest) {
        return Optional.ofNullable(listed.get(digest));
    }

    @Override
    public Map<HostId, Map<Digest, HostContentStatus>> statusByHost() {
        return Map.of();
    }

    @Override
    public void remove(Digest digest, Optional<String> name, Actor actor) {
        drop(digest);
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
    public void retryNow() {}

    @Override
    public Subscription watch(Runnable changed) {
        watchers.add(changed);
        return () -> watchers.remove(changed);
    }
}
