package org.bowline.volumes.state;

import java.util.List;

/**
 * What a host publishes about the disk of its volumes. It is sent as presence, because the group's log cannot be
 * written on a full disk. Untrusted.
 *
 * @param low whether the disk is nearly full
 * @param stopped the ids of the volumes whose pods the host has stopped
 */
public record DiskReport(boolean low, List<String> stopped) {
    public static final String PRESENCE_KEY = "volume-disk";
    public static final DiskReport HEALTHY = new DiskReport(false, List.of());
    private static final int MAX_STOPPED = 22; // as many as fit into a presence value

    public DiskReport {
        stopped = List.copyOf(stopped.subList(0, Math.min(stopped.size(), MAX_STOPPED)));
    }
}
