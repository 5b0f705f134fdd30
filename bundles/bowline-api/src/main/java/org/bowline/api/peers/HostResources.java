package org.bowline.api.peers;

/**
 * A host's CPU, memory and disk usage. It is published in presence as JSON under {@link #KEY}. The values are
 * approximate: they are measured every 30 seconds, and published only if they have changed noticeably.
 *
 * @param cpus the number of logical processors that the agent can use
 * @param cpuPercent the machine's average CPU usage between two measurements, from 0 to 100
 * @param memoryBytes the total memory
 * @param memoryAvailableBytes the memory that programs can still use without swapping
 * @param diskBytes the size of the file system that contains the agent's data directory
 * @param diskFreeBytes the space on that file system that the agent can still use
 * @since 1.4
 */
public record HostResources(
        int cpus, int cpuPercent, long memoryBytes, long memoryAvailableBytes, long diskBytes, long diskFreeBytes) {
    /** The presence key of the report. */
    public static final String KEY = "resources";
}
