package org.bowline.graphs.store;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.rrd4j.ConsolFun;
import org.rrd4j.DsType;
import org.rrd4j.core.ArcState;
import org.rrd4j.core.Archive;
import org.rrd4j.core.RrdBackend;
import org.rrd4j.core.RrdBackendAnnotation;
import org.rrd4j.core.RrdBackendFactory;
import org.rrd4j.core.RrdDb;
import org.rrd4j.core.RrdDef;
import org.rrd4j.core.RrdMemoryBackend;
import org.rrd4j.core.RrdMemoryBackendFactory;

/**
 * The round-robin database of one subject. It is in memory, because RRD4J trusts its files: one corrupt count in a
 * header would exhaust the agent's heap. Times are those of the {@link Timeline}. Not thread-safe.
 */
final class Database {
    private static final URI NAME = URI.create("memory:/graph");
    private static final int STEP = Range.HOUR.step();

    /** An interval is a gap if more than this fraction of its samples is missing. */
    private static final double MAX_MISSING = 0.5;

    static {
        // RRD4J's default factory registers a shutdown hook, which would keep this module's classes after an update.
        RrdBackendFactory.setActiveFactories(new RrdMemoryBackendFactory());
    }

    private final List<Metric> metrics;
    private final Memory memory;
    private final RrdDb rrd; // holds nothing that needs to be closed

    private Database(SubjectKind kind, Memory memory, RrdDb.Builder builder) throws IOException {
        this.metrics = kind.metrics();
        this.memory = memory;
        this.rrd = builder.setBackendFactory(memory).build();
    }

    /** Creates a database for samples from the given time on. */
    static Database create(SubjectKind kind, long time) {
        // Starting with a whole interval makes the time before the first sample count for no state.
        RrdDef definition = definition(kind, Range.MONTH.roundDown(time - STEP));
        try {
            return new Database(kind, new Memory(), RrdDb.getBuilder().setRrdDef(definition));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Opens the result of {@link #bytes}, whose checksum the caller has verified.
     *
     * @throws IOException if the database has another layout, as after an update that changed the metrics
     */
    static Database open(SubjectKind kind, byte[] bytes) throws IOException {
        if (bytes.length != size(kind)) {
            throw new IOException("a database has " + bytes.length + " bytes instead of " + size(kind));
        }
        Memory memory = new Memory();
        memory.buffer.set(ByteBuffer.wrap(bytes));
        Database database = new Database(kind, memory, RrdDb.getBuilder().setPath(NAME));
        List<String> expected =
                kind.metrics().stream().map(Database::sourceName).toList();
        if (!List.of(database.rrd.getDsNames()).equals(expected)) {
            throw new IOException("a database has other metrics than " + expected);
        }
        return database;
    }

    /** Returns the size in bytes of every database of this kind. */
    static int size(SubjectKind kind) {
        return (int) definition(kind, 0).getEstimatedSize();
    }

    private static RrdDef definition(SubjectKind kind, long start) {
        RrdDef definition = new RrdDef(NAME, start, STEP);
        for (Metric metric : kind.metrics()) {
            definition.addDatasource(sourceName(metric), DsType.GAUGE, STEP, 0, Double.NaN);
        }
        for (Range range : Range.values()) {
            definition.addArchive(ConsolFun.AVERAGE, MAX_MISSING, range.step() / STEP, range.points());
        }
        return definition;
    }

    /** RRD4J stores 0 for a missing sample if the name ends with an exclamation mark. */
    private static String sourceName(Metric metric) {
        return metric.isState() ? metric.id() + "!" : metric.id();
    }

    /** Returns the database itself, not a copy. */
    byte[] bytes() {
        return Objects.requireNonNull(memory.buffer.get()).array();
    }

    long lastUpdate() {
        try {
            return rrd.getLastUpdateTime();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Stores the sample of the minute that ends at the given time, unless that minute already has one. */
    void update(long time, Map<Metric, Double> sample) {
        if (time <= lastUpdate()) {
            return;
        }
        double[] values = metrics.stream()
                .mapToDouble(metric -> sample.getOrDefault(metric, Double.NaN))
                .map(value -> Double.isFinite(value) ? value : Double.NaN)
                .toArray();
        try {
            if (lastUpdate() < time - STEP) {
                rrd.createSample(time - STEP).update(); // otherwise this sample would be part of the gap
            }
            rrd.createSample(time).setValues(values).update();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the points of a range, of which the last contains the minute that ends at {@code now}. */
    Map<Metric, double[]> read(Range range, long now) {
        Map<Metric, double[]> values = new EnumMap<>(Metric.class);
        try {
            for (Metric metric : metrics) {
                values.put(metric, read(metric, range, now));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        clearIntervalsWithoutState(values, range);
        return values;
    }

    private double[] read(Metric metric, Range range, long now) throws IOException {
        Archive archive = archive(range);
        double[] rows = archive.getRobin(metrics.indexOf(metric)).getValues();
        double[] stored = Arrays.copyOf(rows, rows.length + 1);
        stored[rows.length] = unfinished(metric, range, now);

        long age = (range.roundUp(now) - archive.getEndTime()) / range.step(); // of the last finished row
        double[] points = new double[range.points()];
        Arrays.setAll(points, index -> index + age < stored.length ? stored[(int) (index + age)] : Double.NaN);
        return points;
    }

    private Archive archive(Range range) throws IOException {
        for (int index = 0; index < rrd.getArcCount(); index++) {
            if (rrd.getArchive(index).getArcStep() == range.step()) {
                return rrd.getArchive(index);
            }
        }
        throw new IOException("the database has no archive for " + range);
    }

    /** RRD4J returns only finished intervals, which would hide up to two hours of an outage. */
    private double unfinished(Metric metric, Range range, long now) throws IOException {
        Archive archive = archive(range);
        ArcState state = archive.getArcState(metrics.indexOf(metric));
        long start = archive.getEndTime();
        long elapsed = Math.min(now - start, range.step()) / STEP;
        long samples = (lastUpdate() - start) / STEP - state.getNanSteps();
        if (samples <= 0) {
            return Double.NaN;
        }
        return state.getAccumValue() / (double) (metric.isState() ? elapsed : samples);
    }

    private void clearIntervalsWithoutState(Map<Metric, double[]> values, Range range) {
        List<double[]> states =
                metrics.stream().filter(Metric::isState).map(values::get).toList();
        for (int index = 0; index < range.points(); index++) {
            double known = 0;
            for (double[] state : states) {
                known += state[index];
            }
            if (known == 0) {
                for (double[] state : states) {
                    state[index] = Double.NaN;
                }
            }
        }
    }

    /** Gives RRD4J one buffer, which can be saved and loaded. */
    @RrdBackendAnnotation(name = "MEMORY", shouldValidateHeader = true)
    private static final class Memory extends RrdMemoryBackendFactory {
        final AtomicReference<ByteBuffer> buffer = new AtomicReference<>();

        @Override
        protected RrdBackend open(String id, boolean readOnly) {
            return new RrdMemoryBackend(id, buffer) {};
        }

        @Override
        protected boolean exists(String id) {
            return buffer.get() != null;
        }
    }
}
