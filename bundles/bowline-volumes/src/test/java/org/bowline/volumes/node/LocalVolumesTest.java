package org.bowline.volumes.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.bowline.volumes.TestCluster.A;
import static org.bowline.volumes.TestCluster.B;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Set;
import org.bowline.volumes.node.LocalVolumes.Description;
import org.bowline.volumes.node.LocalVolumes.Position;
import org.bowline.volumes.state.StoredVolume.Stage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LocalVolumesTest {
    private static final String ID = "pvc-" + "a".repeat(36);
    private static final Description USED = new Description("shop/orders", Stage.USED, null);

    @TempDir
    private Path directory;

    private LocalVolumes volumes;
    private Path table;

    @BeforeEach
    void createVolume() throws IOException {
        volumes = new LocalVolumes(directory.resolve("volumes"));
        volumes.create(ID, USED);
        table = Files.writeString(volumes.data(ID).resolve("table"), "rows");
    }

    private static String permissions(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    @Test
    void creatingAVolumeAgainNeverMakesItDisposable() throws IOException {
        volumes.create(ID, new Description("shop/orders", Stage.NEW, null));

        assertThatIOException().isThrownBy(() -> volumes.erase(ID, Set.of(Stage.NEW), Duration.ofMinutes(1)));
        assertThat(table).hasContent("rows");
    }

    @Test
    void openingFencingAndErasingCountAsChanges() throws IOException {
        volumes.open(ID, USED);
        assertThat(volumes.changes()).isEqualTo(1);
        volumes.fence(ID, USED);
        assertThat(volumes.changes()).isEqualTo(2);
        volumes.erase(ID, Set.of(Stage.USED), Duration.ofMinutes(1));
        assertThat(volumes.changes()).isEqualTo(3);
    }

    @Test
    void anyPodCanWriteButOtherUsersOfTheHostCannot() throws IOException {
        assertThat(permissions(volumes.data(ID))).isEqualTo("rwxrwxrwx");
        assertThat(permissions(volumes.root())).isEqualTo("rwx------");
    }

    @Test
    void erasingAVolumeDoesNotFollowItsLinks() throws IOException {
        Path kept = Files.createFile(directory.resolve("kept"));
        Files.createSymbolicLink(table.resolveSibling("link"), directory);

        volumes.erase(ID, Set.of(Stage.USED), Duration.ofMinutes(1));

        assertThat(volumes.ids()).isEmpty();
        assertThat(kept).exists();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "..", "/etc", "pvc-../../../../../../../../../../../etc"})
    void anIdCannotPointOutsideTheVolume(String id) {
        assertThatThrownBy(() -> volumes.data(id)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aVolumeWithADamagedOrLostDescriptionCountsAsUsed() throws IOException {
        Path description = Files.writeString(volumes.data(ID).resolveSibling("volume.json"), "{");
        assertThat(volumes.describe(ID).map(Description::stage)).contains(Stage.USED);

        Files.delete(description);
        assertThat(volumes.describe(ID).map(Description::stage)).contains(Stage.USED);
    }

    @Test
    void anImportedVolumeKeepsItsPermissionsAndIsFenced() throws IOException {
        String id = ID.replace('a', 'b');

        volumes.importFiles(id, USED, Files.createTempDirectory(directory, "restored"));

        assertThat(permissions(volumes.data(id))).isEqualTo("rwx------");
        assertThat(volumes.link(id)).doesNotExist();
    }

    @Test
    void neitherAnOlderStateNorAnotherAgentOverridesAFence() {
        Position decided = new Position(A, "group", 5);

        assertThat(new Position(A, "group", 4).mayOverride(decided)).isFalse();
        assertThat(new Position(B, "other", 9).mayOverride(decided)).isFalse();
        assertThat(new Position(A, "after-takeover", 1).mayOverride(decided)).isTrue();
        assertThat(decided.mayOverride(decided)).isTrue();
    }

    @Test
    void anEraseThatRunsOutOfTimeStaysListedAndCanBeContinued() throws IOException {
        assertThat(volumes.erase(ID, Set.of(Stage.USED), Duration.ZERO)).isFalse();
        assertThat(volumes.describe(ID)).isPresent();
        assertThat(volumes.data(ID)).doesNotExist();

        assertThat(volumes.erase(ID, Set.of(Stage.USED), Duration.ZERO)).isTrue();
        assertThat(volumes.ids()).isEmpty();
    }
}
