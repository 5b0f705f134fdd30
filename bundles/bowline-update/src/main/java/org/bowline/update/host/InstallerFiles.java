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
 * The {@code data/update} directory, through which this module sends requests to the installer and reads the results.
 *
 * @param wake notifies the installer that a file has changed; does nothing if the installer is unavailable
 */
public record InstallerFiles(Path folder, Runnable wake) {

    /** Returns the installer's state, or empty if the installer has never run. */
    Optional<InstallerState> state() throws IOException {
        return read(InstallerState.FILE, InstallerState::read);
    }

    /** Returns the ID of the current install request. */
    Optional<String> requestId() throws IOException {
        return read(InstallRequest.FILE, InstallRequest::idOf);
    }

    void submit(InstallRequest request) throws IOException {
        write(InstallRequest.FILE, request.write());
    }

    /** Withdraws the request. The installer reverts any changes that it has already made. */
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
            throw new IOException("Cannot read " + name, e);
        }
    }

    private void write(String name, Properties content) throws IOException {
        PropertiesFile.write(folder.resolve(name), content);
        wake.run();
    }
}
