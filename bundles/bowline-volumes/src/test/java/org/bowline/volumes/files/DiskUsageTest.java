package org.bowline.volumes.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.volumes.files.VolumeScannerTest.run;

import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;

@EnabledOnOs(OS.LINUX)
class DiskUsageTest {
    private static final long MIB = 1 << 20;
    private static final String LIST = "cksum table tail; stat -c '%s %y' table tail";

    @TempDir(factory = TempDirFactory.Standard.class)
    Path volume;

    @Test
    void countsPreallocatedBlocksOnceAndHolesNever() throws Exception {
        run(
                volume,
                "mkdir a; : >a/tail; fallocate -nl 8M a/tail; ln a/tail hard; truncate -s 1G sparse; ln -s /usr out");

        assertThat(DiskUsage.of(volume).bytes()).isBetween(8 * MIB, 9 * MIB);
        assertThat(DiskUsage.Disk.of(volume).total().bytes())
                .isEqualTo(volume.toFile().getTotalSpace());
    }

    @Test
    void releasesUnwrittenBlocksAndKeepsUnflushedData() throws Exception {
        run(volume, """
                fallocate -l 40M table; echo row | dd of=table bs=1 seek=9000000 conv=notrunc
                echo row >tail; fallocate -nl 40M tail; mkfifo fifo
                """);
        String before = run(volume, LIST);
        assertThat(Preallocation.measure(volume)).isBetween(72 * MIB, 81 * MIB);

        assertThat(Preallocation.release(volume)).isTrue();

        assertThat(DiskUsage.of(volume).bytes()).isLessThan(8 * MIB);
        assertThat(run(volume, LIST)).isEqualTo(before);
    }

    @Test
    void releasesNothingThroughASymbolicLink() throws Exception {
        run(volume, "mkdir in out; fallocate -l 8M out/table; ln -s ../out ../out/table in");

        assertThat(Preallocation.release(volume.resolve("in"))).isTrue();

        assertThat(DiskUsage.of(volume).bytes()).isGreaterThanOrEqualTo(8 * MIB);
    }

    @Test
    void leavesAFileAloneWhileItCanBeWritten() throws Exception {
        run(volume, "fallocate -l 8M table");

        try (OutputStream open = Files.newOutputStream(volume.resolve("table"), StandardOpenOption.APPEND)) {
            assertThat(Preallocation.release(volume)).isFalse();
        }

        assertThat(DiskUsage.of(volume).bytes()).isGreaterThanOrEqualTo(8 * MIB);
    }
}
