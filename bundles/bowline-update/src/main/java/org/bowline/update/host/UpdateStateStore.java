package org.bowline.update.host;

import java.io.IOException;
import java.nio.file.Path;

/** Holds the current {@link UpdateStateFile}. Only the thread {@code bowline-update} uses it. */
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

    /** The new state is on the disk when this returns. */
    void save(UpdateStateFile next) throws IOException {
        next.write(folder);
        saved = next;
    }
}
