package org.bowline.rest;

import static org.bowline.api.content.HostContentStatus.SYNCED;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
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
import org.bowline.api.content.Uploads;
import org.bowline.api.identity.HostId;

/** An in-memory fake of the content module. */
public final class FakeContent implements Catalog, ContentStore, Uploads {
    private record Running(String name, OptionalLong length, Actor actor, ByteArrayOutputStream bytes) {}

    final Map<Digest, byte[]> stored = new ConcurrentHashMap<>();
    final Map<Digest, CatalogItem> listed = new LinkedHashMap<>();
    final Map<Digest, CatalogItem> aside = new ConcurrentHashMap<>();
    final Map<Digest, HostContentStatus> behind = new ConcurrentHashMap<>(); // items that are not Synced on this host
    final List<Runnable> watchers = new CopyOnWriteArrayList<>();
    final Map<String, Running> running = new ConcurrentHashMap<>();

    volatile List<Shortage> shortages = List.of();
    volatile int readable = Integer.MAX_VALUE; // reads fail after this many bytes
    volatile int retries;
    volatile int watchFailures; // the number of calls to watch() that will fail
    volatile int quorumFailures; // the number of calls to finish() that will fail

    CatalogItem list(String name, byte[] bytes) {
        Digest digest = digest(bytes);
        CatalogItem item = new CatalogItem(
                digest,
                name,
                1,
                bytes.length,
                Kind.FILE,
                digest,
                new Actor("ann", "rest"),
                FakePairing.SELF,
                Instant.EPOCH,
                List.of(),
                List.of(),
                0,
                "");
        stored.put(digest, bytes);
        listed.put(digest, item);
        watchers.forEach(Runnable::run);
        return item;
    }

    static Digest digest(byte[] bytes) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(bytes);
            return new Digest(Digest.PREFIX + HexFormat.of().formatHex(hash));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public List<CatalogItem> items() {
        return List.copyOf(listed.values());
    }

    @Override
    public Optional<CatalogItem> item(Digest digest) {
        return Optional.ofNullable(listed.get(digest)).or(() -> Optional.ofNullable(aside.get(digest)));
    }

    @Override
    public Map<HostId, Map<Digest, HostContentStatus>> statusByHost() {
        Map<Digest, HostContentStatus> held = new LinkedHashMap<>();
        listed.keySet().forEach(digest -> held.put(digest, behind.getOrDefault(digest, SYNCED)));
        return Map.of(FakePairing.SELF, held);
    }

    @Override
    public void remove(Digest digest, Optional<String> name, Actor actor) throws IOException {
        if (listed.remove(digest) == null) {
            throw new RefusedException(Refusal.CONTENT_UNKNOWN, "There is no " + digest);
        }
    }

    @Override
    public void removeFolder(String folder, Actor actor) throws IOException {
        if (!listed.values().removeIf(item -> item.name().startsWith(folder + "/"))) {
            throw new RefusedException(Refusal.CONTENT_UNKNOWN, "No content in " + folder);
        }
    }

    @Override
    public List<Shortage> shortages(long bytes) {
        return shortages;
    }

    @Override
    public void retryNow() {
        retries++;
    }

    @Override
    public Subscription watch(Runnable changed) {
        if (watchFailures > 0) {
            watchFailures--;
            throw new IllegalStateException("the module is about to stop");
        }
        watchers.add(changed);
        return () -> watchers.remove(changed);
    }

    @Override
    public Set<Digest> digests() {
        return stored.keySet();
    }

    @Override
    public Optional<Long> size(Digest content) {
        return Optional.ofNullable(stored.get(content)).map(bytes -> (long) bytes.length);
    }

    @Override
    public InputStream open(Digest content, long offset) throws IOException {
        byte[] bytes = stored.get(content);
        InputStream in = new ByteArrayInputStream(bytes, 0, Math.min(bytes.length, readable));
        in.skipNBytes(offset);
        return in;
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
    public Upload create(String name, OptionalLong length, Actor actor) {
        String id = "upload-that-nobody-guesses-" + running.size();
        running.put(id, new Running(name, length, actor, new ByteArrayOutputStream()));
        return find(id).orElseThrow();
    }

    @Override
    public Upload append(String id, long offset, InputStream bytes) throws IOException {
        Running upload = running.get(id);
        if (upload == null) {
            throw new RefusedException(Refusal.UPLOAD_UNKNOWN, "No upload " + id);
        }
        if (upload.bytes().size() != offset) {
            throw new RefusedException(
                    Refusal.UPLOAD_OFFSET,
                    "The upload is at offset " + upload.bytes().size());
        }
        bytes.transferTo(upload.bytes());
        return find(id).orElseThrow();
    }

    @Override
    public CatalogItem finish(String id, Optional<Digest> expected) throws IOException {
        if (quorumFailures > 0) {
            quorumFailures--;
            throw new RefusedException(Refusal.NO_QUORUM, "Only one of three voters is reachable");
        }
        Running upload = running.get(id);
        byte[] bytes = upload.bytes().toByteArray();
        if (upload.length().isPresent() && upload.length().getAsLong() != bytes.length) {
            throw new RefusedException(Refusal.UPLOAD_TRUNCATED, "Received only " + bytes.length + " bytes");
        }
        running.remove(id);
        if (expected.isPresent() && !expected.get().equals(digest(bytes))) {
            throw new RefusedException(Refusal.CHECKSUM_MISMATCH, "The actual digest is " + digest(bytes));
        }
        return list(upload.name(), bytes);
    }

    @Override
    public UploadResult upload(FileMetadata file, long from, InputStream bytes, Actor actor) throws IOException {
        Optional<Upload> before = findInterrupted(file.name(), actor).filter(one -> one.offset() == from);
        String id = from == 0
                ? create(file.name(), file.length(), actor).id()
                : before.map(Upload::id).orElse("none");
        append(id, from, bytes);
        CatalogItem item = finish(id, file.digest());
        return new UploadResult(item, item.size());
    }

    /** Treats each line of the archive as the name of a file. */
    @Override
    public UnpackResult unpack(InputStream archive, Actor actor) throws IOException {
        String text = new String(archive.readAllBytes(), StandardCharsets.UTF_8);
        return new UnpackResult(
                text.lines()
                        .map(name -> list(name, name.getBytes(StandardCharsets.UTF_8)))
                        .toList(),
                text.length());
    }

    @Override
    public Optional<Upload> findInterrupted(String name, Actor actor) {
        return all().stream().filter(one -> one.name().equals(name)).findFirst();
    }

    @Override
    public void cancel(String id) {
        running.remove(id);
    }

    @Override
    public List<Upload> all() {
        return running.keySet().stream().map(id -> find(id).orElseThrow()).toList();
    }

    @Override
    public Optional<Upload> find(String id) {
        return Optional.ofNullable(running.get(id))
                .map(now -> new Upload(
                        id, now.name(), now.bytes().size(), now.length(), now.actor(), OptionalLong.empty()));
    }
}
