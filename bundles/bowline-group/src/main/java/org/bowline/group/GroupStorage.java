package org.bowline.group;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.file.StateFile;
import org.bowline.base.json.Json;
import org.bowline.group.state.GroupState;
import org.bowline.group.state.SnapshotCodec;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directory {@code group/}: {@code current}, which alone decides at start, and one directory per group with
 * {@code raft/} (a voter's log) or {@code feed/} (what a follower applied); {@code aside/} and {@code damaged/} belong
 * to no group.
 */
final class GroupStorage {
    private static final Logger LOG = LoggerFactory.getLogger(GroupStorage.class);

    private final Path directory;
    private final StateFile current;

    GroupStorage(Path directory) {
        this.directory = directory;
        this.current = new StateFile(directory.resolve("current"));
    }

    /**
     * What {@code current} says; empty before the first start.
     *
     * @throws IOException if it is damaged: a host that began anew would delete the group's state
     */
    Optional<CurrentGroup> read() throws IOException {
        Files.createDirectories(directory);
        return current.read(bytes -> Json.MAPPER.readValue(bytes, CurrentGroup.class));
    }

    /** Replaces {@code current}: whole and on the disk when this returns. */
    void write(CurrentGroup next) throws IOException {
        current.write(Json.MAPPER.writeValueAsBytes(next));
    }

    Path directory() {
        return directory;
    }

    /** The files of a follower that was restored, by their paths in this directory. */
    static Map<String, byte[]> backup(CurrentGroup follower, GroupState state) throws IOException {
        ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
        SnapshotCodec.write(state, snapshot);
        return Map.of(
                "current",
                Json.MAPPER.writeValueAsBytes(follower),
                follower.group() + "/feed/snapshot",
                snapshot.toByteArray(),
                RestoredHosts.NAME,
                new byte[0]);
    }

    /** What was set aside, beside the groups. */
    SetAsideStorage aside() {
        return new SetAsideStorage(directory.resolve("aside"));
    }

    Path raft(String group) {
        return directory.resolve(group).resolve("raft");
    }

    Path feed(String group) {
        return directory.resolve(group).resolve("feed");
    }

    /** Whether this host is a voter of that group, or was about to become one or to end as one. */
    boolean hasRaft(String group) {
        return Files.exists(raft(group));
    }

    /**
     * Deletes the log of a voter that is none any more. It goes as a whole, to a name that no group has: a voter may
     * not forget a part of what it said yes to.
     */
    void dropRaft(String group) {
        if (!hasRaft(group)) {
            return;
        }
        Path dropped = directory.resolve(CurrentGroup.newId());
        try {
            AtomicFiles.move(raft(group), dropped);
            AtomicFiles.deleteTree(dropped);
        } catch (IOException e) {
            LOG.warn("The log of this host as a voter stays until the next start", e);
        }
    }

    /** Moves a damaged file or directory to {@code damaged/<name>-<random>}. The agent never reads or deletes it. */
    void keepDamaged(Path path) throws IOException {
        Path kept = Files.createDirectories(directory.resolve("damaged"))
                .resolve(path.getFileName() + "-" + CurrentGroup.newId());
        AtomicFiles.move(path, kept);
        AtomicFiles.force(path.getParent());
        LOG.warn("Moved {} to {}. You can delete it once this host is Healthy", path, kept);
    }

    /** Deletes what belongs to other groups; what cannot be deleted stays for the next start. */
    void keepOnly(String group) {
        try (Stream<Path> all = Files.list(directory)) {
            List<Path> others = all.filter(Files::isDirectory)
                    .filter(path -> CurrentGroup.isId(path.getFileName().toString()))
                    .filter(path -> !path.getFileName().toString().equals(group))
                    .toList();
            for (Path other : others) {
                AtomicFiles.deleteTree(other);
            }
        } catch (IOException e) {
            LOG.warn("An old group's directory stays until the next start", e);
        }
    }
}
