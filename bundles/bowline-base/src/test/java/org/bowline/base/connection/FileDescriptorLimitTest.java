package org.bowline.base.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileDescriptorLimitTest {
    @TempDir
    Path process;

    private int availableWith(String limit, int open) throws Exception {
        Files.createDirectory(process.resolve("fd"));
        for (int i = 0; i < open; i++) {
            Files.createFile(process.resolve("fd/" + i));
        }
        Files.writeString(
                process.resolve("limits"),
                "Max processes             1000                 1000                 processes\n"
                        + ("Max open files            " + limit + "    " + limit + "    files\n"));
        return FileDescriptorLimit.available(process);
    }

    @Test
    void reservesDescriptorsForTheAgent() throws Exception {
        assertThat(availableWith("200", 120)).isEqualTo(40);
    }

    @Test
    void capsTheReserveWhenTheLimitIsHigh() throws Exception {
        assertThat(availableWith("20000", 100)).isEqualTo(19836);
    }

    @Test
    void acceptsEveryConnectionWhenThereIsNoLimit() throws Exception {
        assertThat(availableWith("unlimited", 3)).isGreaterThan(1_000_000);
        assertThat(FileDescriptorLimit.available(process.resolve("none"))).isGreaterThan(1_000_000);
    }

    @Test
    void reportsNoneAvailableWhenDescriptorsCannotBeListed() {
        assertThat(FileDescriptorLimit.available(process)).isZero();
    }
}
