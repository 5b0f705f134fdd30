package org.bowline.content.store;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bowline.api.content.Digest;
import org.bowline.api.identity.BackupPart;
import org.bowline.api.identity.HostId;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.file.StateFile;
import org.bowline.base.json.Json;
import org.bowline.content.chunk.Chunk;
import org.bowline.content.chunk.ChunkingParameters;
import org.bowline.content.chunk.Digests;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Backs up and restores the content store. A backup has one file per chunk, so damage to it costs only that chunk. */
@Component
public final class ContentBackupPart implements BackupPart {
    private static final Pattern FILE = Pattern.compile("(chunks/\\p{XDigit}{2}|objects|refs)/\\p{XDigit}{1,64}");

    private final DiskContentStore store;

    @Activate
    public ContentBackupPart(@Reference DiskContentStore store) {
        this.store = store;
    }

    @Override
    public String directory() {
        return "store";
    }

    @Override
    public boolean includes(String path) {
        return FILE.matcher(path).matches();
    }

    @Override
    public Kind kind() {
        return Kind.CONTENT;
    }

    @Override
    public long maxSize(String path) {
        return isNamedByDigest(path) ? Long.MAX_VALUE : SMALL_FILE; // a chunk list grows with its content
    }

    @Override
    public boolean isNamedByDigest(String path) {
        return !path.startsWith("refs/");
    }

    @Override
    public long estimateSize() {
        return store.chunks().index().liveBytes().values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    /**
     * Adds the content to the backup. An item is included only if it is complete when the backup starts and remains so
     * until its chunks have been copied.
     */
    @Override
    public void write(Path directory, Archive archive) throws IOException {
        List<Path> before = list(new StoreLayout(directory).refs());
        archive.copy("objects");
        store.forEachChunk((chunk, bytes) -> {
            String name = chunk.digest().hex();
            archive.add("chunks/" + name.substring(0, 2) + "/" + name, bytes);
        });
        for (Path reference : before) {
            archive.copy("refs/" + reference.getFileName());
        }
    }

    @Override
    public void prepareRestore(Path directory, HostId host) throws IOException {
        for (Path file : list(new StoreLayout(directory).refs())) {
            if (!new StateFile(file)
                    .read(ContentBackupPart::digest)
                    .equals(Optional.of(String.valueOf(file.getFileName())))) {
                throw new IOException(file + " refers to a different content item");
            }
        }
        if (Files.isDirectory(directory)) {
            StoreLayout layout = new StoreLayout(directory);
            Files.createFile(layout.restored());
            // The store would also do this when it opens, but that would delay the agent's start.
            ChunkPacks packs = new ChunkPacks(
                    Files.createDirectories(layout.packs()),
                    new StoreCapacity(directory, 0),
                    new SweepLock(),
                    flush -> {},
                    () -> {});
            try {
                packChunks(layout, packs);
            } finally {
                packs.close();
            }
        }
    }

    /** Moves the chunks of an unpacked backup into packs, one directory at a time. Corrupt chunks are dropped. */
    static void packChunks(StoreLayout layout, ChunkPacks packs) throws IOException {
        for (Path directory : list(layout.chunks())) {
            for (Path file : list(directory)) {
                try (InputStream in = Files.newInputStream(file)) {
                    byte[] bytes = in.readNBytes(ChunkingParameters.MAX_CHUNK);
                    Digest digest = Digests.digest(bytes, 0, bytes.length);
                    if (bytes.length > 0 && file.endsWith(digest.hex())) {
                        packs.move(new Chunk(digest, bytes.length), bytes);
                    }
                }
            }
            packs.flush();
            AtomicFiles.deleteTree(directory);
        }
        Files.deleteIfExists(layout.chunks());
    }

    private static List<Path> list(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }

    private static String digest(byte[] json) throws IOException {
        return Json.read(json, ContentReference.class).item().digest().hex();
    }
}
