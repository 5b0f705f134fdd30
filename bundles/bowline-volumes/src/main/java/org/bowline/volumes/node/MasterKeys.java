package org.bowline.volumes.node;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.bowline.api.RefusedException;
import org.bowline.base.file.StateFile;
import org.bowline.base.json.Json;
import org.bowline.base.process.FileTree;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.volumes.keys.KeyId;
import org.bowline.volumes.keys.MasterKey;
import org.bowline.volumes.keys.VolumeKey;
import org.bowline.volumes.state.KeyHolders;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.SnapshotRefusals;
import org.jspecify.annotations.Nullable;

/**
 * The master keys on this host, with one file for each. They outlive the cluster whose keys they were derived from, as
 * its snapshots do. Thread-safe. Calls block on disk I/O.
 */
public final class MasterKeys {
    private static final String PURPOSE = "volume-snapshots";
    private static final String SUFFIX = ".json";

    private final Path directory;
    private final StateFile currentFile;
    private final KeyHolders holders;
    private final Object publishing = new Object();

    // Guarded by this.
    private @Nullable Map<String, MasterKey> loaded;
    private String currentId = "";

    MasterKeys(Path directory, KeyHolders holders) {
        this.directory = directory;
        this.holders = holders;
        currentFile = new StateFile(directory.resolve("current"));
    }

    public synchronized List<MasterKey> all() throws IOException {
        return List.copyOf(keys().values());
    }

    synchronized Set<String> ids() throws IOException {
        return Set.copyOf(keys().keySet());
    }

    /** @throws RefusedException {@link SnapshotRefusals#NO_KEY} if this host lacks the snapshot's master key */
    public synchronized VolumeKey keyOf(Snapshot snapshot) throws IOException {
        KeyId id = snapshot.key();
        MasterKey master = keys().get(id.master());
        if (master == null) {
            throw new RefusedException(
                    SnapshotRefusals.NO_KEY,
                    "This host does not have the key of the snapshot %s of %s"
                            .formatted(snapshot.name(), snapshot.source().claim()));
        }
        return master.derive(id.claim(), id.host());
    }

    /**
     * Returns the key for a new snapshot, once it is on disk and {@linkplain #publish published}. Only a leader may
     * call this.
     */
    public MasterKey current(KubernetesAccess kubernetes) throws IOException {
        List<MasterKey> currentFirst =
                kubernetes.clusterId().isPresent() ? deriveFrom(kubernetes) : List.of(currentWithoutCluster());
        add(currentFirst);
        publish();
        return currentFirst.get(0);
    }

    /** Returns the id of a cluster's {@link #current} key, without saving the key. */
    public static String currentIdOf(KubernetesAccess kubernetes) throws IOException {
        return deriveFrom(kubernetes).get(0).id();
    }

    /** Returns the cluster's master keys, with the current one first. Throws unless the driver has its keys. */
    static List<MasterKey> deriveFrom(KubernetesAccess kubernetes) throws IOException {
        return kubernetes.deriveSecrets(PURPOSE).stream().map(MasterKey::of).toList();
    }

    /**
     * Continues with the deleted cluster's last key. Any other known key may have been stolen, so a new one is safer.
     */
    private synchronized MasterKey currentWithoutCluster() throws IOException {
        MasterKey current = keys().get(currentId);
        if (current == null) {
            current = MasterKey.random();
            add(List.of(current));
            setCurrent(current);
        }
        return current;
    }

    /**
     * Call this during a rotation and after a missed one, because the old key may have been stolen. Also call it on a
     * follower, which would miss a rotation.
     */
    synchronized void forgetCurrent() throws IOException {
        if (keys().containsKey(currentId)) {
            currentFile.delete();
            currentId = "";
        }
    }

    /** Chooses the saved key that stays in use if the cluster is deleted. */
    synchronized void setCurrent(MasterKey key) throws IOException {
        String id = key.id();
        if (!id.equals(currentId)) {
            currentFile.write(id.getBytes(StandardCharsets.US_ASCII));
            currentId = id;
        }
    }

    /** Saves keys for reading existing snapshots. */
    public synchronized void add(Collection<MasterKey> added) throws IOException {
        for (MasterKey key : added) {
            if (!keys().containsKey(key.id())) {
                new StateFile(fileOf(key)).write(Json.bytes(key));
                keys().put(key.id(), key);
            }
        }
    }

    synchronized void remove(Collection<MasterKey> removed) throws IOException {
        for (MasterKey key : removed) {
            if (key.id().equals(currentId)) { // it may have been replaced by the time that this host gets it back
                forgetCurrent();
            }
            new StateFile(fileOf(key)).delete();
            keys().remove(key.id());
        }
    }

    /** Records in the group's state which keys this voter has. Blocks on the commit, if they have changed. */
    public void publish() throws IOException {
        synchronized (publishing) { // an older set must not follow a newer one
            holders.setOwn(ids());
        }
    }

    private Path fileOf(MasterKey key) {
        return directory.resolve(key.id() + SUFFIX);
    }

    private Map<String, MasterKey> keys() throws IOException {
        if (loaded == null) {
            Map<String, MasterKey> found = new TreeMap<>();
            List<Path> children = Files.notExists(directory) ? List.of() : FileTree.children(directory);
            for (Path file : children) {
                if (file.toString().endsWith(SUFFIX)) {
                    new StateFile(file)
                            .readOrSetAside(bytes -> parse(file, bytes))
                            .ifPresent(key -> found.put(key.id(), key));
                }
            }
            currentId = currentFile
                    .readOrDelete(bytes -> new String(bytes, StandardCharsets.US_ASCII))
                    .orElse("");
            loaded = found;
        }
        return loaded;
    }

    private MasterKey parse(Path file, byte[] bytes) throws IOException {
        MasterKey key = Json.read(bytes, MasterKey.class);
        if (!fileOf(key).equals(file)) {
            throw new IOException("the key does not match its id");
        }
        return key;
    }
}
