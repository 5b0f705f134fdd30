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

/** Stores the all-clears that are still owed to one receiver, so that a restart repeats no alert and forgets none. */
interface SentAlerts {
    /** What is stored. */
    record Owed(List<Alert> alerts) {
        public Owed {
            alerts = List.copyOf(alerts);
        }
    }

    List<Alert> read();

    void write(List<Alert> alerts) throws IOException;

    /** For the alerts of a leader: in the log of the group, so that the next leader continues with them. */
    record InGroup(Group group, String receiver) implements SentAlerts {
        private Slice<Owed> slice() {
            return group.slice("alerts", Owed.class);
        }

        @Override
        public List<Alert> read() {
            return slice().get(receiver).map(entry -> entry.value().alerts()).orElse(List.of());
        }

        @Override
        public void write(List<Alert> alerts) throws IOException {
            Change change = alerts.isEmpty() ? slice().remove(receiver) : slice().put(receiver, new Owed(alerts));
            group.commit(Commit.of(Actor.SYSTEM, change));
        }
    }

    /** For a lost leader, when the log takes no entry: in a file of this host. A damaged one counts as empty. */
    record InFile(Path file) implements SentAlerts {
        private static final Logger LOG = LoggerFactory.getLogger(InFile.class);

        @Override
        public List<Alert> read() {
            try {
                return Files.exists(file)
                        ? Json.parse(Files.readString(file), Owed.class)
                                .map(Owed::alerts)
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
                AtomicFiles.replace(file, Json.bytes(new Owed(alerts)));
            }
        }
    }
}
