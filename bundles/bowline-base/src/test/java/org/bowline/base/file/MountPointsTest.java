package org.bowline.base.file;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MountPointsTest {
    private static final String TABLE = """
            /dev/sda1 / ext4 rw 0 0
            /dev/sda1 /data/my\\040node/a\\011b\\134$1 ext4 rw 0 0
            /dev/sdb1 /data/disk ext4 rw 0 0
            """;

    @Test
    void findsAMountPointWhoseNameIsEscaped() {
        assertThat(MountPoints.find(TABLE, "/data/my node/", false)).contains("/data/my node/a\tb\\$1");
    }

    @Test
    void theDirectoryItselfCountsButASiblingWithTheSamePrefixDoesNot() {
        assertThat(MountPoints.find(TABLE, "/data/disk/", false)).contains("/data/disk");
        assertThat(MountPoints.find(TABLE, "/data/disk/", true)).isEmpty();
        assertThat(MountPoints.find(TABLE, "/data/dis/", false)).isEmpty();
    }
}
