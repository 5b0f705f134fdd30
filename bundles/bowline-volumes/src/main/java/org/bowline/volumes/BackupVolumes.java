package org.bowline.volumes;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.bowline.api.DisplayName;
import org.bowline.api.identity.BackupPart;
import org.bowline.base.json.Json;
import org.bowline.volumes.state.Snapshot;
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
        if (path.equals(INDEX)) {
            String json = new String(content.readNBytes((int) BackupPart.SMALL_FILE), StandardCharsets.UTF_8);
            snapshots = Json.parse(json, Snapshot[].class)
                    .map(Arrays::asList)
                    .filter(parsed -> !parsed.contains(null))
                    .orElseThrow(() -> new IOException(INDEX + " cannot be read"));
        } else if (ChunkFiles.isChunkFile(path)) {
            hasChunks = true;
            ChunkFiles.read(content, trees::add);
        }
    }

    /** Returns the snapshot of each volume, once all files have been added. */
    public List<Snapshot> snapshots() throws IOException {
        if (snapshots == null && hasChunks) {
            throw new IOException(INDEX + " is missing");
        }
        return snapshots == null ? List.of() : snapshots;
    }

    /** Checks every chunk of every volume, once all files have been added. The exception names the claim. */
    @Override
    public void verify() throws IOException {
        for (Snapshot snapshot : snapshots()) {
            try {
                trees.verify(snapshot.root());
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
