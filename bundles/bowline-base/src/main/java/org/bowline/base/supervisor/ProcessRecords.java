package org.bowline.base.supervisor;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Objects;
import java.util.Optional;
import org.bowline.base.json.Json;
import org.bowline.base.json.MalformedJsonException;
import org.bowline.base.process.FileTree;
import org.bowline.base.supervisor.ProcessSpec.HealthProbe;
import org.bowline.base.supervisor.ProcessSpec.Stop;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records on disk which processes may still be running, so that the agent can find them after a restart. */
final class ProcessRecords {
    private static final Logger LOG = LoggerFactory.getLogger(ProcessRecords.class);
    private static final String SUFFIX = ".json";

    private final Path folder;
    private final Path commands;

    ProcessRecords(Path folder) throws IOException {
        this.folder = folder;
        this.commands = Files.createDirectories(folder.resolve("commands"));
    }

    /**
     * The supervised process, with the parts of its spec that are still needed after the desired spec has changed.
     *
     * @param mark the {@link ProcessSpec#mark} of its spec
     * @param content the digest of the content that it was started from
     * @param ready whether it has been healthy at any time since it started
     */
    record SavedProcess(
            ProcessFingerprint fingerprint,
            String mark,
            String content,
            Stop stop,
            @Nullable HealthProbe health,
            boolean ready) {
        SavedProcess {
            // A damaged file can lack any field.
            Objects.requireNonNull(fingerprint, "fingerprint");
            Objects.requireNonNull(mark, "mark");
            Objects.requireNonNull(content, "content");
            Objects.requireNonNull(stop, "stop");
        }

        static SavedProcess of(ProcessFingerprint fingerprint, ProcessSpec spec, boolean ready) {
            return new SavedProcess(
                    fingerprint,
                    spec.mark(),
                    spec.content().value(),
                    spec.stop(),
                    spec.health().orElse(null),
                    ready);
        }
    }

    Path processFile() {
        return folder.resolve("process" + SUFFIX);
    }

    Path ofCommand(String command) {
        return commands.resolve(command + SUFFIX);
    }

    Path output(String command) {
        return commands.resolve(command + ".log");
    }

    /** Replaces a record atomically. No fsync is needed, because the process does not survive a reboot either. */
    void write(Path record, Object value) throws IOException {
        Path written = record.resolveSibling(record.getFileName() + ".new");
        Files.write(written, Json.bytes(value));
        Files.move(written, record, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    /** Returns the record of the supervised process, which a previous agent may have written. */
    Optional<SavedProcess> read() throws IOException {
        return read(processFile(), SavedProcess.class);
    }

    /**
     * Reads a record. Corrupt records are deleted, because they result from a power cut, which also kills the process.
     */
    private static <T> Optional<T> read(Path record, Class<T> type) throws IOException {
        try {
            return Optional.of(Json.read(Files.readAllBytes(record), type));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (MalformedJsonException e) {
            LOG.info("Deleting {}, which was corrupted by an unclean shutdown", record);
            Files.delete(record);
            return Optional.empty();
        }
    }

    void erase() throws IOException {
        FileTree.delete(folder);
        Files.createDirectories(commands);
    }

    /** Kills any commands left behind by a crashed agent, because their results will never be read. */
    void endCommands() throws IOException {
        try (DirectoryStream<Path> left = Files.newDirectoryStream(commands, "*" + SUFFIX)) {
            for (Path record : left) {
                Optional<ProcessFingerprint> fingerprint = read(record, ProcessFingerprint.class);
                if (fingerprint.isPresent()) {
                    LOG.info(
                            "Killing process {}, a command left behind by a previous agent",
                            fingerprint.get().pid());
                    DetachedProcess.adopt(fingerprint.get()).kill();
                    Files.delete(record);
                }
            }
        }
    }
}
