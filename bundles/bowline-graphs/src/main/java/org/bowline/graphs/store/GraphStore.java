package org.bowline.graphs.store;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The history of all subjects on this host. It is kept in memory and saved to one file, so a full or failing disk costs
 * only the history since the last save, and only after a restart.
 *
 * <p>Thread-safe. The constructor, {@link #record}, {@link #delete} and {@link #close} block on disk I/O. Reading never
 * does.
 */
public final class GraphStore implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GraphStore.class);
    private static final int STEP = Range.HOUR.step();
    private static final int SAVE_INTERVAL = 5 * STEP; // seconds; limits the wear of flash memory

    private final StoreFile file;

    // Guarded by this. Databases change only while the write lock is held too, so saving them does not block readers.
    private final Timeline timeline;
    private final Map<Subject, Database> databases;
    private long lastRound;

    private final Object writeLock = new Object();

    // Guarded by the write lock.
    private Timeline.State saved;
    private boolean failing;
    private boolean closed;

    /** Loads what is readable in the file. The next save replaces a corrupt file. */
    public GraphStore(Path path, InstantSource clock) {
        file = new StoreFile(path);
        StoreFile.Contents contents = file.load();
        timeline = new Timeline(clock, contents.timeline());
        databases = contents.databases();
        saved = contents.timeline();
    }

    /** Returns the time until just after the next full minute, when the next samples are due. */
    public synchronized Duration untilNextRound() {
        long now = timeline.now();
        return Duration.ofSeconds(Range.HOUR.roundDown(now) + STEP + 1 - now);
    }

    /** Stores the samples of the last full minute. A missing subject or metric gets a gap. */
    public void record(Map<Subject, Map<Metric, Double>> samples) {
        synchronized (writeLock) {
            if (closed) {
                return; // a newer version of the module may own the file
            }
            Timeline.State state = update(samples);
            if (state.latest() - saved.latest() >= SAVE_INTERVAL || state.offset() != saved.offset()) {
                save();
            }
        }
    }

    private synchronized Timeline.State update(Map<Subject, Map<Metric, Double>> samples) {
        long time = Range.HOUR.roundDown(timeline.now());
        databases.values().removeIf(database -> database.lastUpdate() < time - Range.MONTH.seconds());
        samples.forEach((subject, sample) -> {
            if (!databases.containsKey(subject) && makeSpace(subject.kind(), samples)) {
                databases.put(subject, Database.create(subject.kind(), time));
            }
            Database database = databases.get(subject);
            if (database != null) {
                database.update(time, sample);
            }
        });
        lastRound = time;
        return timeline.state();
    }

    /** At the limit, evicts the subject that has been gone for longest. Returns false if all of them still exist. */
    private boolean makeSpace(SubjectKind kind, Map<Subject, ?> existing) {
        if (!isFull(kind)) {
            return true;
        }
        Optional<Subject> evicted = databases.entrySet().stream()
                .filter(entry -> entry.getKey().kind() == kind && !existing.containsKey(entry.getKey()))
                .min(Comparator.comparingLong(entry -> entry.getValue().lastUpdate()))
                .map(Map.Entry::getKey);
        evicted.ifPresent(databases::remove);
        return evicted.isPresent();
    }

    private boolean isFull(SubjectKind kind) {
        return databases.keySet().stream()
                        .filter(subject -> subject.kind() == kind)
                        .count()
                >= kind.limit();
    }

    /** Deletes the history of the subjects, also from the file. */
    public void delete(Collection<Subject> subjects) {
        synchronized (writeLock) {
            if (!closed) {
                synchronized (this) {
                    subjects.forEach(databases::remove);
                }
                save();
            }
        }
    }

    /** Returns the subjects that have a history, sorted by id. */
    public synchronized List<Subject> subjects(SubjectKind kind) {
        return databases.keySet().stream()
                .filter(subject -> subject.kind() == kind)
                .sorted(Comparator.comparing(Subject::id))
                .toList();
    }

    /** Returns the points up to now. They are all gaps if the subject has no history. */
    public synchronized TimeSeries read(Subject subject, Range range) {
        long minute = Range.HOUR.roundDown(timeline.now());
        long now = minute - lastRound == STEP ? lastRound : minute; // the newest samples may be on their way
        Database database = databases.get(subject);
        Map<Metric, double[]> values = database == null ? gaps(subject.kind(), range) : database.read(range, now);
        return new TimeSeries(timeline.toInstant(range.roundUp(now)), values);
    }

    private static Map<Metric, double[]> gaps(SubjectKind kind, Range range) {
        double[] gaps = new double[range.points()];
        Arrays.fill(gaps, Double.NaN);
        Map<Metric, double[]> values = new EnumMap<>(Metric.class);
        kind.metrics().forEach(metric -> values.put(metric, gaps));
        return values;
    }

    private synchronized StoreFile.Contents contents() {
        return new StoreFile.Contents(timeline.state(), new LinkedHashMap<>(databases));
    }

    private void save() {
        StoreFile.Contents contents = contents();
        saved = contents.timeline();
        try {
            file.save(contents);
            if (failing) {
                LOG.info("The graphs are saved to {} again", file.path());
            }
            failing = false;
        } catch (IOException e) {
            if (!failing) {
                LOG.warn("Cannot save the graphs to {}, so they are only in memory: {}", file.path(), e.toString());
            }
            failing = true;
        }
    }

    /** Saves the history, and ignores later samples. */
    @Override
    public void close() {
        synchronized (writeLock) {
            if (!closed) {
                closed = true;
                save();
            }
        }
    }
}
