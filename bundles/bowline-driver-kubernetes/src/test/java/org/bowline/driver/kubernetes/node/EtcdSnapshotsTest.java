package org.bowline.driver.kubernetes.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Stream;
import org.bowline.driver.kubernetes.model.NodePaths;
import org.bowline.driver.kubernetes.node.EtcdSnapshots.EtcdSnapshot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A script replaces etcdctl, which writes to {@code <target>.part} and then renames that file. */
class EtcdSnapshotsTest {
    private final NodePaths paths;
    private final EtcdSnapshots snapshots;

    EtcdSnapshotsTest(@TempDir Path root) {
        paths = new NodePaths(root);
        snapshots = new EtcdSnapshots(paths);
    }

    private void replaceEtcdctl(String commands) throws IOException {
        Path program = Files.createDirectories(paths.bin()).resolve("etcdctl");
        Files.writeString(program, "#!/bin/sh -e\nfor target; do :; done\n" + commands);
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    void completeSnapshotsAreListedByNumberWhateverTheirTime() throws IOException {
        Files.createDirectories(snapshots.file("partial"));
        Files.createFile(snapshots.file("000001-manual"));
        Files.setLastModifiedTime(Files.createFile(snapshots.file("000002-scheduled")), FileTime.fromMillis(0));

        assertThat(snapshots.list())
                .extracting(EtcdSnapshot::name)
                .containsExactly("000002-scheduled", "000001-manual");
    }

    @Test
    void aFailedSaveLeavesNoFile() throws IOException {
        replaceEtcdctl("echo half >\"$target.part\"; exit 1");

        assertThatIOException().isThrownBy(snapshots::takeIfDue);

        try (Stream<Path> files = Files.walk(snapshots.file(""))) {
            assertThat(files.filter(Files::isRegularFile)).isEmpty();
        }
    }

    @Test
    void aSaveThatOutlivedItsAgentCannotDamageTheNextSnapshot() throws IOException {
        replaceEtcdctl("echo \"$target\" >\"$0.previous\"; exit 1");
        assertThatIOException().isThrownBy(snapshots::takeIfDue);
        replaceEtcdctl("""
                echo complete >"$target.part"
                echo late >>"$(cat "$0.previous").part" || true
                mv "$target.part" "$target"
                """);

        snapshots.takeIfDue();

        assertThat(snapshots.file("000001-scheduled")).hasContent("complete");
    }
}
