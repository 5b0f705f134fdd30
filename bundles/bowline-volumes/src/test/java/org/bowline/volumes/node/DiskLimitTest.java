package org.bowline.volumes.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.bowline.volumes.files.DiskUsage;
import org.bowline.volumes.files.DiskUsage.Disk;
import org.bowline.volumes.node.DiskLimit.Resource;
import org.bowline.volumes.node.DiskLimit.Sample;
import org.junit.jupiter.api.Test;

/** Sizes are in MiB, each file has 1 MiB, and each claim has 1000. */
class DiskLimitTest {
    private final DiskLimit space = new DiskLimit(Resource.SPACE);

    private static DiskUsage usage(long size) {
        return new DiskUsage(size << 20, size);
    }

    private static Disk free(long size) {
        return new Disk(usage(30_000), usage(size));
    }

    private static Sample volume(long size) {
        return new Sample(usage(size), 1000L << 20);
    }

    private static Map<String, Sample> volumes(long database, long uploads) {
        return Map.of("database", volume(database), "uploads", volume(uploads));
    }

    @Test
    void blamesTheVolumeThatGrewRatherThanTheLargest() {
        for (Resource resource : Resource.values()) {
            DiskLimit limit = new DiskLimit(resource);
            assertThat(limit.findOffender(free(25_000), volumes(0, 0))).isEmpty();
            assertThat(limit.findOffender(free(5000), volumes(20_000, 0))).isEmpty();

            assertThat(limit.findOffender(free(0), volumes(20_016, 4984))).contains("uploads");
        }
    }

    @Test
    void stopsASlowWriterBeforeEvictionsAndBeyondItsClaimBeforeSnapshotsFail() {
        assertThat(freeWhenStopped(space)).isBetween(1700L, 2048L);
        assertThat(freeWhenStopped(new DiskLimit(Resource.EXCESS))).isBetween(3700L, 4096L);
    }

    @Test
    void aVolumeCanStillGrowAfterSnapshotsOrARestoreHaveUsedAllTheyMay() {
        long left = free(0).reserve() >> 20;
        space.reset(free(left), volumes(0, 0));

        assertThat(space.findOffender(free(left - 900), volumes(900, 0))).isEmpty();
    }

    private static long freeWhenStopped(DiskLimit limit) {
        Disk measured = free(30_000);
        for (long left = 9000; left > 0; left--) {
            if (limit.needsMeasurement(measured, free(left))) {
                measured = free(left);
                if (limit.findOffender(measured, volumes(100, 9000 - left)).isPresent()) {
                    return left;
                }
            }
        }
        return 0;
    }

    @Test
    void blamesNoVolumeForOtherFilesOrForItsRestore() {
        space.reset(free(5000), Map.of("database", volume(100)));

        assertThat(space.findOffender(free(0), volumes(116, 3000))).isEmpty();
    }

    @Test
    void letsTheOthersWriteAfterAStopUntilTheyThreatenTheHostToo() {
        space.reset(free(1800), volumes(100, 7000));

        assertThat(space.findOffender(free(1700), volumes(200, 7000))).isEmpty();
        assertThat(space.findOffender(free(1500), volumes(400, 7000))).contains("database");
    }

    @Test
    void stopsAWriterAfterOtherFilesHaveSuddenlyUsedMostOfTheDisk() {
        space.reset(free(25_000), volumes(100, 0));
        assertThat(space.findOffender(free(1900), volumes(100, 500))).isEmpty();
        assertThat(space.findOffender(free(1850), volumes(100, 550))).isEmpty();

        assertThat(space.findOffender(free(1500), volumes(100, 900))).contains("uploads");
    }

    @Test
    void aSmallDiskIsNotLowWhileItIsHalfEmpty() {
        Disk halfEmpty = new Disk(usage(3000), usage(1600));
        for (Resource resource : Resource.values()) {
            DiskLimit limit = new DiskLimit(resource);
            limit.reset(new Disk(usage(3000), usage(3000)), volumes(0, 0));

            assertThat(limit.findOffender(halfEmpty, volumes(1400, 0))).isEmpty();
            assertThat(limit.isNearlyLow(halfEmpty)).isFalse();
            assertThat(limit.canGrow(halfEmpty, volume(1400))).isTrue();
            assertThat(limit.findOffender(new Disk(usage(3000), usage(50)), volumes(2950, 0)))
                    .contains("database");
        }
    }

    @Test
    void blamesNoVolumeWhileTheDiskIsGettingEmptier() {
        space.reset(free(1100), volumes(100, 7000));

        assertThat(space.findOffender(free(1900), volumes(200, 6100))).isEmpty();
        assertThat(space.findOffender(free(1600), volumes(200, 6400))).contains("uploads");
    }

    @Test
    void canGrowWithinTheClaimOrWithFreeSpace() {
        DiskLimit excess = new DiskLimit(Resource.EXCESS);

        assertThat(excess.canGrow(free(2800), volume(1100))).isFalse();
        assertThat(excess.canGrow(free(2800), volume(900))).isTrue();
        assertThat(excess.canGrow(free(4200), volume(1100))).isTrue();
    }

    @Test
    void ignoresInodesIfTheFileSystemHasNoLimit() {
        DiskLimit inodes = new DiskLimit(Resource.INODES);
        Disk btrfs = new Disk(new DiskUsage(1L << 40, 0), new DiskUsage(1L << 39, 0));
        inodes.reset(btrfs, volumes(0, 0));

        assertThat(inodes.findOffender(btrfs, volumes(0, 9000))).isEmpty();
    }
}
