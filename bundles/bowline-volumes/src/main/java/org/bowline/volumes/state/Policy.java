package org.bowline.volumes.state;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToIntFunction;
import org.bowline.api.RefusedException;
import org.bowline.api.settings.Settings;

/** The values of {@link SnapshotSettings.Config}. */
public record Policy(
        Duration interval,
        int copies,
        int keepHourly,
        int keepDaily,
        int diskPercent,
        Duration maxPause,
        List<String> excluded,
        List<String> autoRestore,
        Duration autoRestoreDelay) {
    /** Reads the group's state, because Configuration Admin may briefly supply defaults that would delete snapshots. */
    public static Policy read(Settings settings) throws RefusedException {
        Map<String, List<String>> values = settings.effective(SnapshotSettings.PID);
        ToIntFunction<String> number = field -> Integer.parseInt(
                Objects.requireNonNull(values.get(field), field).get(0));
        return new Policy(
                Duration.ofMinutes(number.applyAsInt("intervalMinutes")),
                number.applyAsInt("copies"),
                number.applyAsInt("keepHourly"),
                number.applyAsInt("keepDaily"),
                number.applyAsInt("diskPercent"),
                Duration.ofSeconds(number.applyAsInt("maxPauseSeconds")),
                values.getOrDefault("excluded", List.of()),
                values.getOrDefault("autoRestore", List.of()),
                Duration.ofSeconds(number.applyAsInt("autoRestoreSeconds")));
    }

    public boolean excludes(String namespace) {
        return excluded.contains(namespace);
    }

    /** Returns the age from which a copy is too old. One snapshot may be missed. */
    public Duration maxAge() {
        return interval.multipliedBy(2).plusMinutes(1);
    }
}
