package org.bowline.driver.process.run;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.bowline.base.process.ProcessTable;
import org.bowline.base.process.ProcessTable.Row;

/**
 * By what a process is found again, also by another agent. Its number alone may belong to somebody else by then.
 *
 * @param pid its number
 * @param boot names the start of the machine after which it was started
 * @param started clock ticks between the two
 * @param mark is in the environment of all that it started, also of what left its session
 */
record ProcessFingerprint(long pid, String boot, long started, String mark) {
    /** The variable whose value is the mark. */
    static final String VARIABLE = "BOWLINE_PROCESS";

    static ProcessFingerprint of(long pid, String mark) throws IOException {
        Row row = ProcessTable.row(pid).orElseThrow(() -> new IOException("process " + pid + " ended at once"));
        return new ProcessFingerprint(pid, ProcessTable.boot(), row.started(), mark);
    }

    boolean alive() {
        return ProcessTable.row(pid)
                .filter(row -> row.alive() && row.started() == started)
                .filter(row -> thisBoot())
                .isPresent();
    }

    private boolean thisBoot() {
        try {
            return boot.equals(ProcessTable.boot());
        } catch (IOException e) {
            return false; // a machine without /proc has nothing of ours either
        }
    }

    /**
     * The process and all that it started and still lives: what is in its session, also without it, what has its mark,
     * and what descends from those. The number of a session is not given away while anything is in it.
     */
    List<Long> descendants() throws IOException {
        if (!thisBoot()) {
            return List.of();
        }
        List<Row> all = ProcessTable.all();
        Set<Long> descendants = new HashSet<>(ProcessTable.with(VARIABLE + "=" + mark, all));
        boolean reused = // its number is somebody else's by now, so its session is over
                all.stream().anyMatch(row -> row.pid() == pid && row.started() != started);
        boolean grown = true;
        while (grown) {
            grown = false;
            for (Row row : all) {
                boolean ours = !reused && (row.pid() == pid || row.session() == pid);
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
