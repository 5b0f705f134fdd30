package org.bowline.testkit.safety;

import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.bowline.api.plan.Plan;
import org.jspecify.annotations.Nullable;

/**
 * Records what a client was promised and which losses the operator confirmed, and checks a database against that.
 * Thread-safe.
 */
public final class DataHistory {
    private static final Pattern LOSS = Pattern.compile("\\bsince (\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z)");

    private final InstantSource clock;
    private final Consumer<String> progress;

    // Guarded by this.
    private final Map<Long, Instant> required = new TreeMap<>(); // with the time since which the row is known to exist
    private final List<Loss> losses = new ArrayList<>(); // since the last check
    private final Set<String> abandoned = new TreeSet<>();
    private final List<String> events = new ArrayList<>();
    private long lastRow;
    private long lastAcknowledged;

    /** @param volume the volume that keeps the lost rows; null if it is destroyed */
    private record Loss(Instant since, @Nullable String volume) {}

    DataHistory(InstantSource clock, Consumer<String> progress) {
        this.progress = progress;
        this.clock = clock;
    }

    /** Adds a line to the history that a failure prints. */
    public synchronized void log(String event) {
        String line =
                "%s row %-5d %s".formatted(clock.instant().truncatedTo(ChronoUnit.MILLIS), lastAcknowledged, event);
        events.add(line);
        progress.accept(line);
    }

    synchronized long nextRow() {
        return ++lastRow;
    }

    synchronized void acknowledge(long row) {
        required.put(row, clock.instant());
        lastAcknowledged = row;
    }

    /**
     * Accepts the loss that a plan names, by reading its warnings as a user would. A plan that names no time excuses
     * nothing.
     *
     * @param volume the id of the volume that the plan replaces
     */
    public synchronized void confirm(Plan plan, String volume) {
        log("  confirmed \"" + plan.title() + "\": " + plan.warnings());
        LOSS.matcher(String.join("\n", plan.warnings()))
                .results()
                .map(match -> Instant.parse(match.group(1)))
                .min(Comparator.naturalOrder())
                .ifPresent(since -> losses.add(new Loss(since, volume)));
    }

    /** Accepts that the database starts empty instead of using a volume. */
    public synchronized void confirmReset(String volume) {
        log("  confirmed an empty volume in place of " + volume);
        losses.add(new Loss(Instant.MIN, volume));
    }

    /** Accepts the loss of all snapshots, and of the rows that were written since a backup began. */
    public synchronized void confirmSiteRestore(Instant backup) {
        log("  confirmed the return to the backup of " + backup);
        losses.add(new Loss(backup, null));
        abandoned.clear();
    }

    /**
     * Checks the rows of a site on which no write and no operation is running. Afterwards, exactly these rows are
     * required, and earlier confirmations no longer apply.
     */
    synchronized void check(Set<Long> rows) {
        Instant excusedFrom =
                losses.stream().map(Loss::since).min(Comparator.naturalOrder()).orElse(Instant.MAX);
        List<Long> lost = required.entrySet().stream()
                .filter(row -> !rows.contains(row.getKey()) && row.getValue().isBefore(excusedFrom))
                .map(Map.Entry::getKey)
                .toList();
        if (!lost.isEmpty()) {
            throw new AssertionError(
                    "%d acknowledged rows from %d to %d are missing, and no confirmed plan named their loss"
                            .formatted(lost.size(), lost.get(0), lost.get(lost.size() - 1)));
        }
        if (rows.stream().anyMatch(row -> row < 1 || row > lastRow)) {
            throw new AssertionError("The database has a row that was never written");
        }
        boolean dropped = required.keySet().retainAll(rows);
        if (dropped && losses.size() == 1) { // of several plans, some may have failed
            Optional.ofNullable(losses.get(0).volume()).ifPresent(abandoned::add);
        }
        rows.forEach(row -> required.putIfAbsent(row, clock.instant()));
        losses.clear();
        log("checked " + rows.size() + " rows");
    }

    /** Returns the volumes with rows that the database no longer has. Each must keep a snapshot, to undo that. */
    synchronized Set<String> abandonedVolumes() {
        return Set.copyOf(abandoned);
    }

    @Override
    public synchronized String toString() {
        return String.join("\n", events);
    }
}
