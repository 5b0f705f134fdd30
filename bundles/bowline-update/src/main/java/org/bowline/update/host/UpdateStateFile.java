package org.bowline.update.host;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.json.Json;
import org.bowline.update.state.WantedReleases;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What this host must know again after a crash, or after this module itself was replaced: in {@code update/host.json}.
 *
 * @param count of attempts so far, from a number of chance on: it makes their ids distinct
 * @param last the last attempt; null if there was none
 * @param has what it came to last; the group wants nothing else of a host that is on its own
 * @param lines the highest sequence of each line that it came to by a release
 */
record UpdateStateFile(long count, @Nullable UpdateAttempt last, WantedReleases has, Map<String, Long> lines) {
    private static final Logger LOG = LoggerFactory.getLogger(UpdateStateFile.class);
    private static final String FILE = "host.json";

    UpdateStateFile {
        lines = Map.copyOf(lines);
    }

    /** Reads it; a host without the file starts with a new state, and follows what the group wants. */
    static UpdateStateFile read(Path folder) throws IOException {
        Path file = folder.resolve(FILE);
        if (Files.exists(file)) {
            try {
                return Json.MAPPER.readValue(Files.readAllBytes(file), UpdateStateFile.class);
            } catch (JsonProcessingException e) {
                LOG.warn("{} cannot be read; this host forgets what it tried and saw", file, e);
            }
        }
        // the installer may remember an order of this host, and would not take another of that id
        return new UpdateStateFile(
                ThreadLocalRandom.current().nextInt(1_000_000), null, WantedReleases.NOTHING, Map.of());
    }

    void write(Path folder) throws IOException {
        Files.createDirectories(folder);
        AtomicFiles.replace(folder.resolve(FILE), Json.MAPPER.writeValueAsBytes(this));
    }

    Optional<UpdateAttempt> tried() {
        return Optional.ofNullable(last);
    }

    /** What this host has now, or comes to; empty if it forgot that or never came to anything. */
    Optional<WantedReleases> held() {
        Optional<WantedReleases> taken = tried().filter(UpdateAttempt::isLive).map(UpdateAttempt::want);
        return taken.or(() -> Optional.of(has)).filter(want -> !want.equals(WantedReleases.NOTHING));
    }

    long sequence(String line) {
        return lines.getOrDefault(line, 0L);
    }

    /** With another attempt as the last one; what this host had until now is kept as its own. */
    UpdateStateFile trying(UpdateAttempt next) {
        return new UpdateStateFile(count + 1, next, held().orElse(WantedReleases.NOTHING), lines);
    }

    UpdateStateFile with(UpdateAttempt next) {
        return new UpdateStateFile(count, next, has, lines);
    }

    UpdateStateFile forgetting() {
        return new UpdateStateFile(count, null, has, lines);
    }

    UpdateStateFile owning(WantedReleases want) {
        return new UpdateStateFile(count, last, want, lines);
    }

    UpdateStateFile seen(String line, long sequence) {
        Map<String, Long> next = new HashMap<>(lines);
        next.merge(line, sequence, Math::max);
        return new UpdateStateFile(count, last, has, next);
    }
}
