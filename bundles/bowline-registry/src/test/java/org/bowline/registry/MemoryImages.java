package org.bowline.registry;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.bowline.api.Actor;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Image;
import org.bowline.api.content.Images;
import org.bowline.api.content.Kind;
import org.bowline.testkit.MemoryContentStore;
import org.bowline.testkit.TestIdentity;
import org.bowline.testkit.TestImages;

/** An in-memory set of archives that all share the same blobs. */
final class MemoryImages implements Images {

    final MemoryContentStore store = new MemoryContentStore();

    private final TestIdentity host = new TestIdentity();
    private final List<CatalogItem> archives = new CopyOnWriteArrayList<>();
    private final Map<Digest, Blob> blobs = new ConcurrentHashMap<>();
    private final Map<Digest, Blob> redeclared = new ConcurrentHashMap<>(); // by archive
    private final Map<Digest, byte[]> bytes = new ConcurrentHashMap<>();

    /** Adds an archive with one image, and returns the digest of the image's manifest. */
    Digest addImage(List<String> names) {
        Digest digest = addManifest("{\"image\":" + archives.size() + "}", Optional.empty());
        Image image = new Image(names, digest, List.of("linux/amd64"), 1, false);
        archives.add(
                0,
                new CatalogItem(
                        store.put(bytes.get(digest)),
                        "images.tar",
                        1,
                        1,
                        Kind.IMAGE,
                        digest,
                        new Actor("admin", "test"),
                        host.id(),
                        Instant.EPOCH,
                        List.of(),
                        List.of(image),
                        0,
                        ""));
        return digest;
    }

    /** Gives a manifest another type in one archive. Without a type, it is a layer there. */
    void redeclare(CatalogItem archive, Digest manifest, Optional<String> type) {
        redeclared.put(archive.digest(), new Blob(manifest, bytes.get(manifest).length, type));
    }

    /** @param annotations an ASCII-only JSON object, or an empty string */
    Digest addReferrer(Digest subject, String artifactType, String annotations) {
        String start = "{\"referrer\":" + blobs.size() + (annotations.isEmpty() ? "" : ",\"annotations\":");
        return addManifest(
                start + annotations + "}",
                Optional.of(new Referrer(subject, artifactType, start.length(), annotations.length())));
    }

    private Digest addManifest(String json, Optional<Referrer> referrer) {
        byte[] manifest = json.getBytes(StandardCharsets.US_ASCII);
        Digest digest = new Digest(TestImages.digest(manifest));
        bytes.put(digest, manifest);
        blobs.put(digest, new Blob(digest, manifest.length, Optional.of(TestImages.MANIFEST), referrer));
        return digest;
    }

    @Override
    public List<CatalogItem> archives() {
        return archives;
    }

    @Override
    public Map<Digest, Blob> blobs(CatalogItem archive) {
        Map<Digest, Blob> all = new HashMap<>(blobs);
        Optional.ofNullable(redeclared.get(archive.digest())).ifPresent(blob -> all.put(blob.digest(), blob));
        return all;
    }

    @Override
    public InputStream open(CatalogItem archive, Blob blob, long offset) {
        return new ByteArrayInputStream(bytes.get(blob.digest()), (int) offset, (int) (blob.size() - offset));
    }

    @Override
    public List<ImageSharing> sharing(CatalogItem archive) {
        return List.of();
    }
}
