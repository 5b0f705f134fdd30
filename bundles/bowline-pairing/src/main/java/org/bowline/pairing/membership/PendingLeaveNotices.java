package org.bowline.pairing.membership;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.bowline.base.file.StateFile;
import org.bowline.base.json.Json;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.type.TypeReference;

/**
 * The leave notices that have not been acknowledged yet, stored in {@code pairing/leave-notices.json}. Changes are
 * synced to disk before the method returns. Thread-safe.
 */
public final class PendingLeaveNotices {
    private static final Logger LOG = LoggerFactory.getLogger(PendingLeaveNotices.class);
    private static final TypeReference<List<LeaveNotice>> LIST = new TypeReference<>() {};

    private final StateFile file;
    private List<LeaveNotice> open; // guarded by this

    public PendingLeaveNotices(Path directory) {
        this.file = new StateFile(directory.resolve("leave-notices.json"));
        this.open = read(file);
    }

    public synchronized List<LeaveNotice> open() {
        return List.copyOf(open);
    }

    public synchronized void add(LeaveNotice notice) throws IOException {
        if (!open.contains(notice)) {
            List<LeaveNotice> next = new ArrayList<>(open);
            next.add(notice);
            write(next);
        }
    }

    synchronized void remove(LeaveNotice notice) throws IOException {
        List<LeaveNotice> next = new ArrayList<>(open);
        if (next.remove(notice)) {
            write(next);
        }
    }

    private void write(List<LeaveNotice> next) throws IOException {
        file.write(Json.MAPPER.writeValueAsBytes(next));
        open = next;
    }

    private static List<LeaveNotice> read(StateFile file) {
        try {
            return file.readOrDelete(bytes -> Json.MAPPER.readValue(bytes, LIST))
                    .orElse(List.of());
        } catch (IOException e) {
            LOG.warn("Cannot read the pending leave notices; former groups may still list this host", e);
            return List.of();
        }
    }
}
