package org.bowline.group;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bowline.api.group.Group;
import org.bowline.api.identity.BackupPart;
import org.bowline.api.identity.HostId;
import org.bowline.group.state.SnapshotCodec;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Backs up the group state, excluding Raft votes. */
@Component
public final class GroupBackupPart implements BackupPart {
    private final Group group;

    @Activate
    public GroupBackupPart(@Reference Group group) {
        this.group = group;
    }

    @Override
    public String directory() {
        return "group";
    }

    @Override
    public boolean includes(String path) {
        return path.matches("[^/]+(/[^/]+){0,2}");
    }

    @Override
    public Kind kind() {
        return Kind.GROUP;
    }

    @Override
    public long maxSize(String path) {
        return path.startsWith("aside/") || path.endsWith("/snapshot") ? LARGE_FILE : SMALL_FILE;
    }

    @Override
    public void write(Path directory, Archive archive) throws IOException {
        for (Map.Entry<String, byte[]> file : group.backup().entrySet()) {
            archive.add(file.getKey(), file.getValue());
        }
        archive.copy("aside");
    }

    @Override
    public void prepareRestore(Path directory, HostId host) throws IOException {
        check(directory, host);
    }

    /**
     * Verifies that the directory contains only the files written by {@link GroupStorage#backup}, and that all of them
     * are present and intact.
     */
    static void check(Path directory, HostId host) throws IOException {
        Path file = directory.resolve("current");
        GroupStorage storage = new GroupStorage(directory);
        CurrentGroup current = storage.read().orElseThrow(() -> new IOException(file + " is missing"));
        if (current.voter() || !current.knows(host)) {
            throw new IOException(file + " does not describe " + host + " as a follower");
        }
        Path snapshot = storage.feed(current.group()).resolve("snapshot");
        requireOnly(directory, Set.of(file, snapshot, directory.resolve(RestoredHosts.NAME)));
        try (InputStream in = new BufferedInputStream(Files.newInputStream(snapshot))) {
            SnapshotCodec.verify(in, host);
        } catch (IOException | RuntimeException e) { // record constructors throw unchecked exceptions
            throw new IOException(snapshot + " is damaged or belongs to a different group", e);
        }
    }

    private static void requireOnly(Path directory, Set<Path> expected) throws IOException {
        for (Path file : expected) {
            if (!Files.isRegularFile(file)) {
                throw new IOException(file + " is missing");
            }
        }
        Path aside = directory.resolve("aside");
        try (Stream<Path> all = Files.walk(directory)) {
            Optional<Path> other = all.filter(Files::isRegularFile)
                    .filter(file -> !expected.contains(file) && !aside.equals(file.getParent()))
                    .findFirst();
            if (other.isPresent()) {
                throw new IOException(other.get() + " does not belong in a backup");
            }
        }
    }
}
