package org.bowline.settings.state;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.bowline.base.file.StateFile;
import org.bowline.base.json.Json;

/** A record as JSON, in a file of {@code data/settings}. */
public final class JsonFile<T> {

    private final StateFile file;
    private final Class<T> type;

    public JsonFile(Path path, Class<T> type) {
        this.file = new StateFile(path);
        this.type = type;
    }

    /** What is in it; empty if it was never written, or if it was damaged and set aside. */
    public Optional<T> read() throws IOException {
        return file.readOrSetAside(bytes -> Json.MAPPER.readValue(bytes, type));
    }

    /** The same for what can be had elsewhere: it is deleted if it was damaged. */
    public Optional<T> readOrDrop() throws IOException {
        return file.readOrDrop(bytes -> Json.MAPPER.readValue(bytes, type));
    }

    /** Safe on the disk when it returns. */
    public void write(T value) throws IOException {
        file.write(Json.MAPPER.writeValueAsBytes(value));
    }
}
