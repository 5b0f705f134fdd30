package org.bowline.driver.process.run;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import org.bowline.base.json.Json;
import org.bowline.base.process.FileTree;
import org.bowline.driver.process.run.ProcessSpec.HealthProbe;
import org.bowline.driver.process.run.ProcessSpec.Stop;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What was started and is not known to have ended, in files: the next agent reads them. */
final class ProcessRecords {
    private static final Logger LOG = LoggerFactory.getLogger(ProcessRecords.class);
    private static final String KIND = ".json";

    private final Path folder;
    private final Path commands;

    ProcessRecords(Path folder) throws IOException {
        this.folder = folder;
        this.commands = Files.createDirectories(folder.resolve("commands"));
    }

    /**
     * The process that is kept running, with what is needed of its spec once another one is wanted.
     *
     * @param mark of that spec
     * @param content the digest of its provider
     * @param ready whether it has been healthy since it was started
     */
    record Kept(
            ProcessFingerprint fingerprint,
            String mark,
            String content,
            Stop stop,
            @Nullable HealthProbe health,
            boolean ready) {
        static Kept of(ProcessFingerprint fingerprint, ProcessSpec spec, boolean ready) {
            return new Kept(
                    fingerprint,
                    spec.mark(),
                    spec.content().value(),
                    spec.stop(),
                    spec.health().orElse(null),
                    ready);
        }
    }

    Path kept() {
        return folder.resolve("process" + KIND);
    }

    Path ofCommand(String command) {
        return commands.resolve(command + KIND);
    }

    Path output(String command) {
        return commands.resolve(command + ".log");
    }

    /** Replaces a record as a whole. It need not survive the machine: nor does the process. */
    void write(Path record, Object value) throws IOException {
        Path written = record.resolveSibling(record.getFileName() + ".new");
        Json.MAPPER.writeValue(written.toFile(), value);
        Files.move(written, record, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    /** The process that an earlier agent, or this one, was to keep running. */
    Optional<Kept> read() throws IOException {
        return read(kept(), Kept.class);
    }

    /** A record that a power cut damaged is about a process that went with the machine. */
    private static <T> Optional<T> read(Path record, Class<T> type) throws IOException {
        try {
            return Optional.of(Json.MAPPER.readValue(Files.readAllBytes(record), type));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (JsonProcessingException e) {
            LOG.info("{} is damaged: the machine went down while it was written", record);
            Files.delete(record);
            return Optional.empty();
        }
    }

    void erase() throws IOException {
        FileTree.delete(folder);
        Files.createDirectories(commands);
    }

    /** Ends what an agent that died was waiting for: nobody will read its outcome. */
    void endCommands() throws IOException {
        try (DirectoryStream<Path> left = Files.newDirectoryStream(commands, "*" + KIND)) {
            for (Path record : left) {
                Optional<ProcessFingerprint> fingerprint = read(record, ProcessFingerprint.class);
                if (fingerprint.isPresent()) {
                    LOG.info(
                            "Ending a command of an agent that died: {}",
                            fingerprint.get().pid());
                    new DetachedProcess(fingerprint.get(), Optional.empty()).kill();
                    Files.delete(record);
                }
            }
        }
    }
}
