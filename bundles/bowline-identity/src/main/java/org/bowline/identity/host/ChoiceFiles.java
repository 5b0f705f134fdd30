package org.bowline.identity.host;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.bowline.base.file.StateFile;

/** Validates the files of all {@link StoredChoice}s. */
public final class ChoiceFiles {
    private ChoiceFiles() {}

    /** @throws IOException if one of the files in the directory is damaged */
    public static void check(Path directory) throws IOException {
        read(directory, "name", ConfiguredHost::checkName);
        read(directory, "address", AddressOrder::check);
        read(directory, "transport", any -> {});
        read(directory, "join-token", any -> {});
    }

    private static void read(Path directory, String name, Consumer<String> check) throws IOException {
        new StateFile(directory.resolve(name)).read(bytes -> StoredChoice.parse(bytes, check));
    }
}
