package org.bowline.monitoring.alert;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.bowline.api.Actor;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Group;
import org.bowline.api.group.Slice;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.json.Json;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores the unresolved alerts that were sent to one receiver, so that a restart does not repeat or lose any. */
interface SentAlerts {
    /** The stored value. */
    record Stored(List<Alert> alerts) {
        public Stored {
            alerts = List.copyOf(alerts);
        }
    }

    List<Alert> read();

    void write(List<Alert> alerts) throws IOException;

    /** Stores a leader's alerts in the replicated log, so that the next leader can resolve them. */
    record InGroup(Group group, String receiver) implements SentAlerts {
        private Slice<Stored> slice() {
            return group.slice("alerts", Stored.class);
        }

        @Override
        public List<Alert> read() {
            return slice().get(receiver).map(entry -> entry.value().alerts()).orElse(List.of());
        }

        @Override
        public void write(List<Alert> alerts) throws IOException {
            Change change = alerts.isEmpty() ? slice().remove(receiver) : slice().put(receiver, new Stored(alerts));
            group.commit(Commit.of(Actor.SYSTEM, change));
        }
    }

    /**
     * Stores the lost-leader alert in a local file, because the replicated log cannot be written without a leader. A
     * damaged file is treated as empty.
     */
    record InFile(Path file) implements SentAlerts {
        private static final Logger LOG = LoggerFactory.getLogger(InFile.class);

        @Override
        public List<Alert> read() {
            try {
                return Files.exists(file)
                        ? Json.parse(Files.readString(file), Stored.class)
                                .map(Stored::alerts)
                                .orElse(List.of())
                        : List.of();
            } catch (IOException e) {
                LOG.debug("{} cannot be read; its alert may be sent again", file, e);
                return List.of();
            }
        }

        @Override
        public void write(List<Alert> alerts) throws IOException {
            if (alerts.isEmpty()) {
                Files.deleteIfExists(file);
            } else {
                Files.createDirectories(file.getParent());
                AtomicFiles.replace(file, Json.bytes(new Stored(alerts)));
            }
        }
    }
}
