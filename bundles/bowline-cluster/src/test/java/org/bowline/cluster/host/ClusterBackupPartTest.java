package org.bowline.cluster.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.bowline.api.identity.HostId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterBackupPartTest {
    @Test
    void aRestoredHostHasNoRoleAndIsMarkedAsRestored(@TempDir Path data) throws IOException {
        ClusterBackupPart part = new ClusterBackupPart();

        part.prepareRestore(data.resolve("cluster"), new HostId("a".repeat(26)));

        assertThat(part.includes("role")).isFalse();
        assertThat(data.resolve("cluster/restored")).exists();
    }
}
