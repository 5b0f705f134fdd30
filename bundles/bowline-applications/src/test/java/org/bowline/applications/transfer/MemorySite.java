package org.bowline.applications.transfer;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.MemoryBudget;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Image;
import org.bowline.api.content.Images;
import org.bowline.api.content.Kind;
import org.bowline.api.content.Uploads;
import org.bowline.api.identity.HostId;
import org.bowline.base.application.ApplicationManifest;
import org.bowline.base.application.PackageHeader;
import org.bowline.base.application.PackageReader;
import org.bowline.testkit.TestIdentity;
import org.bowline.testkit.TestImages;
import org.bowline.testkit.TestServices;

/** Keeps uploaded packages in memory, and serves their blobs. */
final class MemorySite implements Images {
    private static final HostId HOST = new TestIdentity().id();

    /** The stored packages by name. */
    final Map<String, byte[]> files = new HashMap<>();

    boolean synced = true;
    int openStreams;

    private final List<CatalogItem> archives = new ArrayList<>();
    private final Map<String, Map<Digest, byte[]>> blobs = new HashMap<>();

    Uploads uploads() {
        return TestServices.proxy(Uploads.class, (proxy, method, arguments) -> {
            try (MemoryBudget budget = MemoryBudget.open("The package")) {
                return upload((Uploads.FileMetadata) arguments[0], (InputStream) arguments[2], budget);
            }
        });
    }

    private Uploads.UploadResult upload(Uploads.FileMetadata file, InputStream in, MemoryBudget budget)
            throws IOException {
        byte[] bytes = in.readAllBytes();
        files.put(file.name(), bytes);
        PackageReader reader = new PackageReader(new ByteArrayInputStream(bytes), budget);
        Map<Digest, byte[]> contents = new HashMap<>();
        for (PackageHeader.Blob blob : reader.header().contents().blobs()) {
            reader.next(blob);
            contents.put(blob.digest(), reader.content().readAllBytes());
        }
        blobs.put(file.name(), contents);
        Digest digest = new Digest(TestImages.digest(bytes));
        String name = ApplicationManifest.APPLICATIONS + reader.application().name() + ":"
                + reader.application().tag();
        List<Image> images = List.of(new Image(List.of(name), digest, List.of(), 1, false));
        archives.add(
                0,
                new CatalogItem(
                        digest,
                        file.name(),
                        1,
                        bytes.length,
                        Kind.IMAGE,
                        digest,
                        Actor.SYSTEM,
                        HOST,
                        Instant.EPOCH,
                        List.of(),
                        images,
                        0,
                        ""));
        return new Uploads.UploadResult(archives.get(0), bytes.length);
    }

    @Override
    public List<CatalogItem> archives() {
        return List.copyOf(archives);
    }

    @Override
    public Map<Digest, Blob> blobs(CatalogItem archive) throws RefusedException {
        if (!synced) {
            throw new RefusedException(Refusal.CONTENT_NOT_HERE, archive.name());
        }
        Map<Digest, Blob> all = new HashMap<>();
        blobs.get(archive.name())
                .forEach((digest, bytes) -> all.put(digest, new Blob(digest, bytes.length, Optional.empty())));
        return all;
    }

    @Override
    public InputStream open(CatalogItem archive, Blob blob, long offset) {
        openStreams++;
        return new ByteArrayInputStream(
                blobs.get(archive.name()).get(blob.digest()), (int) offset, (int) (blob.size() - offset)) {
            @Override
            public void close() {
                openStreams--;
            }
        };
    }

    @Override
    public List<ImageSharing> sharing(CatalogItem archive) {
        return List.of();
    }
}
