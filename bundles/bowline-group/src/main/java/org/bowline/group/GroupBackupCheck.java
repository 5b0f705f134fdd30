package org.bowline.group;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bowline.api.identity.BackupCheck;
import org.bowline.api.identity.HostId;
import org.bowline.group.state.SnapshotCodec;
import org.osgi.service.component.annotations.Component;

/** Checks that a backup has exactly the files that {@link GroupStorage#backup} writes, and that they are intact. */
@Component
public final class GroupBackupCheck implements BackupCheck {
    @Override
    public void check(Path data, HostId host) throws IOException {
        Path directory = data.resolve("group");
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
        } catch (IOException | RuntimeException e) { // records refuse impossible values with unchecked exceptions
            throw new IOException(snapshot + " is damaged, or is not the state of this host's group", e);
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
