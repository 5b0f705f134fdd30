package org.bowline.update.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.json.Json;
import org.bowline.base.json.MalformedJsonException;
import org.bowline.update.state.DesiredReleases;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state that must survive a crash or an update of this module. Stored in {@code update/host.json}.
 *
 * @param count the attempt counter, which starts at a random value to keep request IDs unique
 * @param last the last attempt; null if there was none
 * @param has the releases that were last installed; a standalone host adopts them as its desired state
 * @param lines the highest sequence number seen for each release name
 */
record UpdateStateFile(long count, @Nullable UpdateAttempt last, DesiredReleases has, Map<String, Long> lines) {
    private static final Logger LOG = LoggerFactory.getLogger(UpdateStateFile.class);
    private static final String FILE = "host.json";

    UpdateStateFile {
        lines = Map.copyOf(lines);
    }

    /** Reads the state. If the file is missing or corrupt, returns a new state. */
    static UpdateStateFile read(Path folder) throws IOException {
        Path file = folder.resolve(FILE);
        if (Files.exists(file)) {
            try {
                return Json.read(Files.readAllBytes(file), UpdateStateFile.class);
            } catch (MalformedJsonException e) {
                LOG.warn("Cannot read {}; discarding this host's update history", file, e);
            }
        }
        // start at a random count, because the installer ignores a request whose ID it has already processed
        return new UpdateStateFile(
                ThreadLocalRandom.current().nextInt(1_000_000), null, DesiredReleases.NOTHING, Map.of());
    }

    void write(Path folder) throws IOException {
        Files.createDirectories(folder);
        AtomicFiles.replace(folder.resolve(FILE), Json.MAPPER.writeValueAsBytes(this));
    }

    Optional<UpdateAttempt> lastAttempt() {
        return Optional.ofNullable(last);
    }

    /** Returns the releases that are installed or being installed, or empty if none are recorded. */
    Optional<DesiredReleases> installedOrInstalling() {
        Optional<DesiredReleases> taken =
                lastAttempt().filter(UpdateAttempt::isLive).map(UpdateAttempt::want);
        return taken.or(() -> Optional.of(has)).filter(desired -> !desired.equals(DesiredReleases.NOTHING));
    }

    long sequence(String line) {
        return lines.getOrDefault(line, 0L);
    }

    /** Returns a copy with the given attempt as the latest one and the current releases recorded as installed. */
    UpdateStateFile withNewAttempt(UpdateAttempt next) {
        return new UpdateStateFile(count + 1, next, installedOrInstalling().orElse(DesiredReleases.NOTHING), lines);
    }

    UpdateStateFile with(UpdateAttempt next) {
        return new UpdateStateFile(count, next, has, lines);
    }

    UpdateStateFile withoutAttempt() {
        return new UpdateStateFile(count, null, has, lines);
    }

    UpdateStateFile withInstalled(DesiredReleases desired) {
        return new UpdateStateFile(count, last, desired, lines);
    }

    UpdateStateFile seen(String line, long sequence) {
        Map<String, Long> next = new HashMap<>(lines);
        next.merge(line, sequence, Math::max);
        return new UpdateStateFile(count, last, has, next);
    }
}
