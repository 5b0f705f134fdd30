package org.bowline.driver.kubernetes.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.driver.kubernetes.model.TestNodes.FIRST;
import static org.bowline.driver.kubernetes.model.TestNodes.SECOND;
import static org.bowline.driver.kubernetes.model.TestNodes.THIRD;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bowline.driver.kubernetes.model.TestCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ContainerEpochsTest {
    private final TestCluster cluster = new TestCluster();
    private final Path root;

    ContainerEpochsTest(@TempDir Path root) throws IOException {
        this.root = root;
    }

    /** Returns the record that a restarted agent finds after containers have run under these epochs. */
    private ContainerEpochs ranUnder(long... epochs) throws IOException {
        Path directory = Files.createTempDirectory(root, "runtime");
        for (long epoch : epochs) {
            new ContainerEpochs(directory).add(epoch);
        }
        return new ContainerEpochs(directory);
    }

    private RecoveryState after(Recovery recovery) {
        return new RecoveryState(cluster.group.view(), recovery);
    }

    @Test
    void onlyContainersFromBeforeARestoreAreOutdated() throws IOException {
        RecoveryState quorum = after(new Recovery("edge", 1, FIRST.host(), "", 0));
        RecoveryState restore = after(new Recovery("edge", 2, FIRST.host(), "000001-manual", 2));
        RecoveryState later = after(new Recovery("edge", 3, FIRST.host(), "", 2));

        assertThat(ranUnder(0).startedBeforeRestore(after(null))).isFalse();
        assertThat(ranUnder(0).startedBeforeRestore(quorum)).isFalse();
        assertThat(ranUnder().startedBeforeRestore(restore)).isFalse();
        assertThat(ranUnder(0, 1).startedBeforeRestore(restore)).isTrue();
        assertThat(ranUnder(2).startedBeforeRestore(restore)).isFalse();
        assertThat(ranUnder(0, 1).startedBeforeRestore(later)).isTrue();
        assertThat(ranUnder(2).startedBeforeRestore(later)).isFalse();
    }

    @Test
    void containersThatHaveEverRunUnderARecoveryAreOutdatedByItsRival() throws IOException {
        Recovery onSecond = cluster.recoverAlone(SECOND);
        Recovery onThird = cluster.recoverAlone(THIRD);

        assertThat(ranUnder(0, onSecond.epoch()).startedBeforeRestore(after(onSecond)))
                .isFalse();
        assertThat(ranUnder(0, onSecond.epoch()).startedBeforeRestore(after(onThird)))
                .isTrue();
        assertThat(ranUnder(onThird.epoch()).startedBeforeRestore(after(onSecond)))
                .isTrue();
    }
}
