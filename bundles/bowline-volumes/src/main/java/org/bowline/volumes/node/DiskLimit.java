package org.bowline.volumes.node;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.bowline.base.file.DiskReserve;
import org.bowline.volumes.files.DiskUsage;
import org.bowline.volumes.files.DiskUsage.Disk;

/**
 * Decides which volume is using up a resource of the disk. It goes by growth rather than by size, because stopping a
 * large volume that is idle would not help. Does no I/O. Not thread-safe.
 */
final class DiskLimit {

    /** Each resource has a minimum that must stay free, and is low within a margin above that minimum. */
    enum Resource {
        /** The space beyond a claim's size. The minimum is the reserve below which no volume gets snapshots. */
        EXCESS,
        /** The minimum is the kubelet's threshold for evicting pods. */
        SPACE,
        /** The minimum is the kubelet's threshold for evicting pods. */
        INODES
    }

    /** @param capacity the size of the volume's claim in bytes */
    record Sample(DiskUsage used, long capacity) {}

    private final Resource resource;
    private Map<String, Sample> baseline = new HashMap<>(); // by volume; from before the resource became low
    private long baselineHeadroom;
    private long allowedGrowth; // of all volumes since the baseline

    DiskLimit(Resource resource) {
        this.resource = resource;
    }

    private long headroom(Disk disk) {
        return switch (resource) {
            case EXCESS -> disk.free().bytes() - DiskReserve.of(disk.total().bytes());
            case SPACE -> disk.free().bytes() - margin(disk);
            case INODES -> disk.free().files() - disk.total().files() / 100;
        };
    }

    /** Zero if there is no fixed number of inodes. */
    private long margin(Disk disk) {
        return resource == Resource.INODES ? disk.total().files() / 50 : disk.margin();
    }

    private long used(Sample volume) {
        return switch (resource) {
            case EXCESS -> Math.max(0, volume.used().bytes() - volume.capacity());
            case SPACE -> volume.used().bytes();
            case INODES -> volume.used().files();
        };
    }

    /** Returns whether to warn. A volume beyond its claim's size has caused an alert already. */
    boolean isNearlyLow(Disk disk) {
        return resource == Resource.EXCESS ? isLow(disk) : headroom(disk) < 2 * margin(disk);
    }

    private boolean isLow(Disk disk) {
        return headroom(disk) < margin(disk);
    }

    /** Returns whether so much has been used or freed since the last measurement that another one is needed. */
    boolean needsMeasurement(Disk measured, Disk now) {
        return Math.abs(headroom(measured) - headroom(now)) > Math.max(headroom(measured), margin(now) / 2) / 16;
    }

    /**
     * Returns the volume that has grown most, if the resource is low and volumes have used a quarter of what was left.
     * Other causes, such as logs, are left to the kubelet.
     */
    Optional<String> findOffender(Disk disk, Map<String, Sample> volumes) {
        if (!isLow(disk) || baseline.isEmpty() || headroom(disk) > baselineHeadroom) {
            reset(disk, volumes);
            return Optional.empty();
        }
        volumes.forEach(baseline::putIfAbsent); // a restored volume has not grown to its size
        Map<String, Long> growth = new HashMap<>();
        volumes.forEach((id, now) -> growth.put(id, used(now) - used(baseline.getOrDefault(id, now))));
        long total = growth.values().stream().mapToLong(one -> Math.max(0, one)).sum();
        if (total < allowedGrowth) {
            allowedGrowth = Math.min(allowedGrowth, total + margin(disk) / 4); // other files may have used the rest
            return Optional.empty();
        }
        return growth.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey);
    }

    /** Counts only the growth from now on. */
    void reset(Disk disk, Map<String, Sample> volumes) {
        baseline = new HashMap<>(volumes);
        baselineHeadroom = headroom(disk);
        allowedGrowth = Math.max(baselineHeadroom, margin(disk) / 4) / 4;
    }

    /** Returns whether a stopped volume has free space to grow again. */
    boolean canGrow(Disk disk, Sample volume) {
        return used(volume) == 0 || !isLow(disk);
    }
}
