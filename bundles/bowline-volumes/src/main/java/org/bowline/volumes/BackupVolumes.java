package org.bowline.volumes;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bowline.api.DisplayName;
import org.bowline.api.identity.BackupPart;
import org.bowline.base.json.Json;
import org.bowline.volumes.keys.KeyId;
import org.bowline.volumes.keys.MasterKey;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.tree.ChunkCodec;
import org.bowline.volumes.tree.ChunkFiles;
import org.bowline.volumes.tree.StreamedTrees;
import org.jspecify.annotations.Nullable;

/**
 * Reads the volumes in a site backup without restoring them. The command line also uses this class, so it must work
 * without OSGi and without a logger. Not thread-safe.
 */
public final class BackupVolumes implements BackupPart.Verifier {
    private static final String INDEX = ChunkFiles.INDEX;

    private final StreamedTrees trees;
    private final Map<String, MasterKey> keys = new HashMap<>(); // by id
    private @Nullable List<Snapshot> snapshots;
    private boolean hasChunks;

    /** @param temporary an existing directory, for about 200 bytes per file and per MiB of data */
    public BackupVolumes(Path temporary) throws IOException {
        trees = new StreamedTrees(temporary);
    }

    /**
     * Reads the next file of the part, in the order of the archive. The caller closes it.
     *
     * @param path relative to the part's directory
     */
    @Override
    public void add(String path, InputStream content) throws IOException {
        if (path.equals(ChunkFiles.KEYS)) {
            parse(path, content, MasterKey[].class).forEach(key -> keys.put(key.id(), key));
        } else if (path.equals(INDEX)) {
            snapshots = parse(path, content, Snapshot[].class);
            for (Snapshot snapshot : snapshots) {
                if (keys.containsKey(snapshot.key().master())) { // verify reports the others
                    trees.expect(codec(snapshot), snapshot.root());
                }
            }
        } else if (ChunkFiles.isChunkFile(path)) {
            hasChunks = true;
            ChunkFiles.read(content, trees::add);
        }
    }

    private static <T> List<T> parse(String path, InputStream content, Class<T[]> type) throws IOException {
        String json = new String(content.readNBytes((int) BackupPart.SMALL_FILE), StandardCharsets.UTF_8);
        return Json.parse(json, type)
                .map(Arrays::asList)
                .filter(parsed -> !parsed.contains(null))
                .orElseThrow(() -> new IOException(path + " cannot be read"));
    }

    /** Returns the codec that decrypts one of the snapshots. Throws if the backup lacks its key. */
    public ChunkCodec codec(Snapshot snapshot) throws IOException {
        KeyId id = snapshot.key();
        MasterKey master = keys.get(id.master());
        if (master == null) {
            throw new IOException("the key of the snapshot is missing from " + ChunkFiles.KEYS);
        }
        return new ChunkCodec(master.derive(id.claim(), id.host()));
    }

    /** Returns the snapshot of each volume, once all files have been added. */
    public List<Snapshot> snapshots() throws IOException {
        if (snapshots == null && hasChunks) {
            throw new IOException(INDEX + " is missing");
        }
        return snapshots == null ? List.of() : snapshots;
    }

    /**
     * Checks the key and every chunk of every volume, once all files have been added. The exception names the claim.
     */
    @Override
    public void verify() throws IOException {
        for (Snapshot snapshot : snapshots()) {
            try {
                trees.verify(codec(snapshot), snapshot.root());
            } catch (IOException e) {
                String claim = DisplayName.sanitise(snapshot.source().claim(), 320);
                throw new IOException("the volume of " + claim + " cannot be restored: " + e.getMessage(), e);
            }
        }
    }

    /** Returns the trees of the snapshots, which are valid until this reader is closed. */
    public StreamedTrees trees() {
        return trees;
    }

    @Override
    public void close() throws IOException {
        trees.close();
    }
}
