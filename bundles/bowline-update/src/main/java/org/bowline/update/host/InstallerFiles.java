package org.bowline.update.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Function;
import org.bowline.base.file.PropertiesFile;
import org.bowline.base.installer.InstallRequest;
import org.bowline.base.installer.InstallerState;
import org.bowline.base.installer.TrialVerdict;

/**
 * The folder {@code data/update}, through which this module orders installations and hears what became of them.
 *
 * @param wake tells the installer, if it is there, that a file has changed
 */
public record InstallerFiles(Path folder, Runnable wake) {

    /** What the installer says; empty if there never was one. */
    Optional<InstallerState> state() throws IOException {
        return read(InstallerState.FILE, InstallerState::read);
    }

    /** The id of the order in the folder. */
    Optional<String> ordered() throws IOException {
        return read(InstallRequest.FILE, InstallRequest::idOf);
    }

    void order(InstallRequest order) throws IOException {
        write(InstallRequest.FILE, order.write());
    }

    /** The installer takes back what it has begun of it. */
    void withdraw() throws IOException {
        Files.deleteIfExists(folder.resolve(InstallRequest.FILE));
    }

    void verdict(TrialVerdict verdict) throws IOException {
        write(TrialVerdict.FILE, verdict.write());
    }

    private <T> Optional<T> read(String name, Function<Properties, T> type) throws IOException {
        try {
            return PropertiesFile.read(folder.resolve(name)).map(type);
        } catch (IllegalArgumentException | DateTimeException e) {
            throw new IOException(name + " cannot be read", e);
        }
    }

    private void write(String name, Properties content) throws IOException {
        PropertiesFile.write(folder.resolve(name), content);
        wake.run();
    }
}
