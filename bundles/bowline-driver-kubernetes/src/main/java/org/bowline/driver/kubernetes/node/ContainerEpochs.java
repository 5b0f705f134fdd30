package org.bowline.driver.kubernetes.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.json.Json;

/** The {@linkplain Epochs epochs} under which this node's containers have run. Confined to the reconcile thread. */
final class ContainerEpochs {
    private final Path file;

    /** @param directory exists for as long as the containers do */
    ContainerEpochs(Path directory) {
        file = directory.resolve("recovery-epochs");
    }

    /** Returns whether etcd was restored from a backup, or replaced by a rival's, after the containers started. */
    boolean startedBeforeRestore(RecoveryState recovery) throws IOException {
        List<Long> epochs = read();
        if (recovery.latest().isEmpty() || epochs.isEmpty()) {
            return false;
        }
        Recovery latest = recovery.latest().get();
        return Epochs.replaces(latest.restoreEpoch(), epochs.get(0))
                || epochs.stream().anyMatch(epoch -> Epochs.areRivals(latest.epoch(), epoch));
    }

    /** Records that the containers run under an epoch. The first call must precede the start of the kubelet. */
    void add(long epoch) throws IOException {
        List<Long> epochs = new ArrayList<>(read());
        if (!epochs.contains(epoch)) {
            epochs.add(epoch);
            AtomicFiles.replace(file, Json.bytes(epochs));
        }
    }

    /** Returns the epochs, oldest first. */
    private List<Long> read() throws IOException {
        return Files.exists(file) ? List.of(Json.read(Files.readAllBytes(file), Long[].class)) : List.of();
    }
}
