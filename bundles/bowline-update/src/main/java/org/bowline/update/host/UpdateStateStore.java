package org.bowline.update.host;

import java.io.IOException;
import java.nio.file.Path;

/** Holds the current {@link UpdateStateFile}. Used only by the {@code bowline-update} thread. */
public final class UpdateStateStore {
    private final Path folder;
    private UpdateStateFile saved;

    public UpdateStateStore(Path folder) throws IOException {
        this.folder = folder;
        this.saved = UpdateStateFile.read(folder);
    }

    UpdateStateFile get() {
        return saved;
    }

    /** Saves the new state durably before returning. */
    void save(UpdateStateFile next) throws IOException {
        next.write(folder);
        saved = next;
    }
}
