package org.bowline.installer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.DateTimeException;
import java.util.Optional;
import java.util.Properties;
import org.bowline.base.file.PropertiesFile;
import org.bowline.base.installer.InstallRequest;
import org.bowline.base.installer.InstallerState;
import org.bowline.base.installer.TrialVerdict;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads and writes the installer's files in {@code <data>/update}. Not thread-safe. */
record UpdateFolder(Path folder) {
    private static final String BEFORE = "before.properties";
    private static final String CLEAN_CACHE = "clean-cache";
    private static final Logger LOG = LoggerFactory.getLogger(UpdateFolder.class);

    /** Returns the request file without validating it, or empty properties if it does not exist. */
    Properties rawRequest() {
        return read(InstallRequest.FILE).orElseGet(Properties::new);
    }

    Optional<TrialVerdict> verdict() {
        return read(TrialVerdict.FILE).map(TrialVerdict::read);
    }

    Optional<InstallerState> state() {
        try {
            return read(InstallerState.FILE).map(InstallerState::read);
        } catch (IllegalArgumentException | DateTimeException e) {
            Path file = folder.resolve(InstallerState.FILE);
            LOG.warn("{} is corrupt; treating the installed features as committed", file, e);
            setAside(file);
            return Optional.empty();
        }
    }

    private static void setAside(Path file) {
        try {
            Path aside = file.resolveSibling(file.getFileName() + ".damaged");
            Files.move(file, aside, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new UncheckedIOException(file + " cannot be renamed", e);
        }
    }

    boolean lacksState() {
        return Files.notExists(folder.resolve(InstallerState.FILE));
    }

    void write(InstallerState state) {
        write(InstallerState.FILE, state.write());
    }

    /** Returns the state of the components when the request started. */
    ComponentBaseline before() {
        return read(BEFORE).map(ComponentBaseline::read).orElse(ComponentBaseline.NOTHING);
    }

    void write(ComponentBaseline before) {
        write(BEFORE, before.write());
    }

    /** Tells the launcher to clear Karaf's cache before the next start. */
    void requestCleanCache() {
        write(CLEAN_CACHE, new Properties());
    }

    private Optional<Properties> read(String name) {
        try {
            return PropertiesFile.read(folder.resolve(name));
        } catch (IOException e) {
            throw new UncheckedIOException(folder.resolve(name) + " cannot be read", e);
        }
    }

    private void write(String name, Properties content) {
        try {
            PropertiesFile.write(folder.resolve(name), content);
        } catch (IOException e) {
            throw new UncheckedIOException(folder.resolve(name) + " cannot be written", e);
        }
    }
}
