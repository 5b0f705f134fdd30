package org.bowline.driver.kubernetes.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.bowline.driver.kubernetes.volume.LocalVolumes.Volume;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LocalVolumesTest {
    private static final Volume ORDERS = new Volume("pvc-" + "a".repeat(36), "shop/orders", "id", 0);
    private static final Volume STOCK = new Volume("pvc-" + "b".repeat(36), "shop/stock", "id", 0);

    @TempDir
    private Path directory;

    private LocalVolumes volumes() {
        return new LocalVolumes(directory.resolve("volumes"));
    }

    @Test
    void creatingAVolumeAgainKeepsItsData() throws Exception {
        assertThat(volumes().list()).isEmpty();
        Path data = volumes().create(ORDERS);
        Files.write(data.resolve("table"), new byte[1201]);

        assertThat(volumes().create(ORDERS)).isEqualTo(data);

        assertThat(volumes().list()).containsExactly(new Volume(ORDERS.name(), "shop/orders", "id", 1300));
    }

    @Test
    void anyPodCanWriteButOtherUsersOfTheHostCannot() throws Exception {
        Path data = volumes().create(ORDERS);

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(data)))
                .isEqualTo("rwxrwxrwx");
        assertThat(PosixFilePermissions.toString(
                        Files.getPosixFilePermissions(volumes().root())))
                .isEqualTo("rwx------");
    }

    @Test
    void erasingAVolumeDoesNotFollowItsLinks() throws Exception {
        Path kept = Files.writeString(volumes().create(STOCK).resolve("table"), "kept");
        Path data = volumes().create(ORDERS);
        Files.createSymbolicLink(data.resolve("link"), kept.getParent());

        volumes().erase(ORDERS);

        assertThat(data.getParent()).doesNotExist();
        assertThat(kept).hasContent("kept");
        assertThat(volumes().list()).extracting(Volume::name).containsExactly(STOCK.name());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "..", "/etc", "pvc-../../../../../../../../../../../etc"})
    void aNameCannotPointOutsideTheVolume(String name) {
        assertThatThrownBy(() -> volumes().data(name)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> new Volume(name, "shop/orders", "id", 0)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aVolumeWithADamagedDescriptionStaysListed() throws Exception {
        Files.writeString(volumes().create(ORDERS).resolveSibling("volume.json"), "{");

        assertThat(volumes().list()).extracting(Volume::name).containsExactly(ORDERS.name());
    }

    @Test
    void anImportedVolumeKeepsItsFilesAndPermissions() throws Exception {
        volumes().create(STOCK);
        Path files = Files.createTempDirectory(directory, "restored");
        Files.createFile(files.resolve("table"));

        volumes().importFiles(ORDERS, files);
        assertThat(volumes().list()).containsExactly(ORDERS, STOCK);

        Path data = volumes().create(ORDERS);
        assertThat(data.resolve("table")).exists();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(data)))
                .isEqualTo("rwx------");
    }
}
