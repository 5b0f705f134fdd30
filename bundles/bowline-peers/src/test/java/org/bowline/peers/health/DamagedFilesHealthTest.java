package org.bowline.peers.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.bowline.base.file.StateFile;
import org.bowline.testkit.TestHost;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DamagedFilesHealthTest {
    @TempDir
    Path data;

    @Test
    void reportsADamagedFileUntilItIsDeleted() throws Exception {
        DamagedFilesHealth check = new DamagedFilesHealth(TestHost.linkable("edge-1", data));
        StateFile users = new StateFile(data.resolve("ui/users.json"));
        users.write(new byte[3]);
        assertThat(check.problem()).isEmpty();

        users.readOrSetAside(bytes -> {
            throw new IllegalArgumentException("zeros");
        });

        assertThat(check.problem().orElseThrow().detail()).contains("ui/users.json.damaged");
        Files.delete(data.resolve("ui/users.json.damaged"));
        assertThat(check.problem()).isEmpty();
    }
}
