package org.bowline.volumes.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.List;
import org.bowline.volumes.SnapshotBackupPart;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.tree.TestTree;
import org.junit.jupiter.api.Test;

class BackedUpKeysApiIT extends VolumeScenario {
    @Test
    void aBackupWithoutVolumesHasTheKeyOfLaterSnapshots() throws IOException {
        site.set("excluded", namespace);
        await().until(() -> a.agent.store.keys().all(), List.of(TestTree.MASTER)::equals);
        SnapshotBackupPart part = backupPart();

        part.prepareBackup();
        VolumeBackupApiIT.write(part, directory);

        assertThat(directory.resolve("snapshots.json")).hasContent("[]");
        part.prepareRestore(directory, a.id);
        assertThat(directory.resolve("keys.json")).content().contains("secret");
    }

    @Test
    void aKeyCountsAsBackedUpOnlyOnceTheWholeBackupHasBeenWritten() throws IOException {
        Snapshot first = snapshot("first");
        a.startRunner();
        SnapshotBackupPart part = backupPart();
        part.prepareBackup();
        VolumeBackupApiIT.write(part, directory);
        assertThat(a.catalog.copies().hasBackedUpKey(first)).isFalse();

        part.onSiteBackupWritten();

        assertThat(a.catalog.copies().hasBackedUpKey(first)).isTrue();
    }
}
