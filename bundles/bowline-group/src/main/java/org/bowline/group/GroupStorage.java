package org.bowline.group;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
 * Manages the {@code group/} directory. The file {@code current} determines which group is opened at startup. Each
 * group has a subdirectory with {@code raft/} (a voter's log) or {@code feed/} (a follower's state). {@code aside/} and
 * {@code damaged/} do not belong to any group.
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
     * Reads {@code current}. Returns empty if the agent is starting for the first time.
     *
     * @throws IOException if the file is damaged, because starting from scratch would delete the group's state
     */
    Optional<CurrentGroup> read() throws IOException {
        Files.createDirectories(directory);
        return current.read(bytes -> Json.read(bytes, CurrentGroup.class));
    }

    /** Replaces {@code current} atomically and syncs it to disk. */
    void write(CurrentGroup next) throws IOException {
        current.write(Json.MAPPER.writeValueAsBytes(next));
    }

    Path directory() {
        return directory;
    }

    /** Returns the files needed to restore this host as a follower, keyed by relative path. */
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

    /** Returns the storage for set-aside changes. */
    SetAsideStorage aside() {
        return new SetAsideStorage(directory.resolve("aside"));
    }

    Path raft(String group) {
        return directory.resolve(group).resolve("raft");
    }

    Path feed(String group) {
        return directory.resolve(group).resolve("feed");
    }

    /** Whether this host has a Raft directory for the group, as a current, joining or leaving voter. */
    boolean hasRaft(String group) {
        return Files.exists(raft(group));
    }

    /**
     * Deletes the log of a former voter. The directory is first renamed to an unused group id, because a partially
     * deleted log would make a voter forget entries that it has acknowledged.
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
            LOG.warn("Cannot delete this host's old Raft log; will retry at the next start", e);
        }
    }

    /** Moves a damaged file or directory to {@code damaged/<name>-<random>}, which the agent never reads or deletes. */
    void keepDamaged(Path path) throws IOException {
        Path kept = Files.createDirectories(directory.resolve("damaged"))
                .resolve(path.getFileName() + "-" + CurrentGroup.newId());
        AtomicFiles.move(path, kept);
        AtomicFiles.force(Objects.requireNonNull(path.getParent()));
        LOG.warn("Moved {} to {}. You can delete it once this host is Healthy", path, kept);
    }

    /** Deletes the directories of all other groups. Failed deletions are retried at the next start. */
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
            LOG.warn("Cannot delete an old group's directory; will retry at the next start", e);
        }
    }
}
