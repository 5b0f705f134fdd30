package org.bowline.driver.container.podman;

import org.bowline.base.process.ProcessTable;

/**
 * The process of a container. Looking at it costs nothing, unlike asking podman, which also believes for ever that a
 * container runs if its conmon was killed.
 *
 * @param started as the kernel counts, since the number may be given away
 */
record WatchedProcess(long pid, long started) {
    static final WatchedProcess NONE = new WatchedProcess(0, -1);

    static WatchedProcess of(long pid) {
        return ProcessTable.row(pid)
                .map(row -> new WatchedProcess(pid, row.started()))
                .orElse(NONE);
    }

    boolean alive() {
        return ProcessTable.row(pid)
                .filter(row -> row.alive() && row.started() == started)
                .isPresent();
    }
}
