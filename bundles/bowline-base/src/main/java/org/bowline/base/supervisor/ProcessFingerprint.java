package org.bowline.base.supervisor;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.bowline.base.process.ProcessTable;
import org.bowline.base.process.ProcessTable.Row;

/**
 * Identifies a process across agent restarts. The PID alone is not enough, because PIDs are reused.
 *
 * @param pid the process id
 * @param boot the machine's boot id when the process started
 * @param started the start time, in clock ticks since boot
 * @param mark a unique value in the environment of all descendants, including those that left the session
 */
record ProcessFingerprint(long pid, String boot, long started, String mark) {
    /** The environment variable that holds the mark. */
    static final String VARIABLE = "BOWLINE_PROCESS";

    static ProcessFingerprint of(long pid, String mark) throws IOException {
        Row row = ProcessTable.row(pid).orElseThrow(() -> new IOException("process " + pid + " exited immediately"));
        return new ProcessFingerprint(pid, ProcessTable.bootId(), row.started(), mark);
    }

    boolean alive() {
        return ProcessTable.row(pid)
                .filter(row -> row.alive() && row.started() == started)
                .filter(row -> thisBoot())
                .isPresent();
    }

    private boolean thisBoot() {
        try {
            return boot.equals(ProcessTable.bootId());
        } catch (IOException e) {
            return false; // without /proc, the agent cannot have started any process
        }
    }

    /**
     * Returns all related processes that are still alive: this process, the members of its session, any process that
     * carries its mark, and all their descendants. A session id is not reused while the session has members, but an
     * unrelated daemon may get the same id later, or in another PID namespace. After this process has exited, its
     * session therefore counts only if a member carries the mark or the session was seen recently.
     *
     * @param seenRecently whether this process or its session existed too recently for the PID to have been reused
     */
    List<Long> descendants(boolean seenRecently) throws IOException {
        if (!thisBoot()) {
            return List.of();
        }
        List<Row> all = ProcessTable.all();
        Set<Long> descendants = new HashSet<>(ProcessTable.withEnvironmentVariable(VARIABLE + "=" + mark, all));
        boolean reused = // if the PID was reused, the original session has ended
                all.stream().anyMatch(row -> row.pid() == pid && row.started() != started);
        boolean ownSession = !reused
                && (seenRecently
                        || all.stream().anyMatch(row -> row.session() == pid && descendants.contains(row.pid())));
        boolean grown = true;
        while (grown) {
            grown = false;
            for (Row row : all) {
                boolean ours = ownSession && (row.pid() == pid || row.session() == pid);
                if (ours || descendants.contains(row.parent())) {
                    grown |= descendants.add(row.pid());
                }
            }
        }
        List<Long> living = new ArrayList<>();
        all.stream()
                .filter(row -> row.alive() && descendants.contains(row.pid()))
                .forEach(row -> living.add(row.pid()));
        return living;
    }
}
