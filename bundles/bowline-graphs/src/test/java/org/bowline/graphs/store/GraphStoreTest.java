package org.bowline.graphs.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.bowline.base.file.AtomicFiles;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GraphStoreTest {
    private static final Subject VOLUME = new Subject(SubjectKind.VOLUME, "shop/data");
    private static final Subject SHOP = new Subject(SubjectKind.APPLICATION, "shop@shop");
    private static final Duration EIGHT_YEARS = Duration.ofDays(8 * 365);

    private Instant now = Instant.parse("2027-01-03T12:00:01Z");
    private Path file;
    private GraphStore store;

    @BeforeEach
    void open(@TempDir Path folder) {
        file = folder.resolve("graphs/history.zip");
        store = new GraphStore(file, () -> now);
    }

    private void restartAfter(Duration downtime) {
        store.close();
        now = now.plus(downtime);
        store = new GraphStore(file, () -> now);
    }

    private void nextMinute(Map<Subject, Map<Metric, Double>> samples) {
        now = now.plusSeconds(60);
        store.record(samples);
    }

    private void sizes(double... values) {
        for (double value : values) {
            nextMinute(Map.of(VOLUME, Map.of(Metric.SIZE, value)));
        }
    }

    private void state(Metric state, int minutes) {
        for (int minute = 0; minute < minutes; minute++) {
            nextMinute(Map.of(SHOP, Map.of(state, 100.0)));
        }
    }

    /** Returns the points from the first that is not a gap, with a hyphen for each gap. */
    private String graph(Subject subject, Metric metric, Range range) {
        return Arrays.stream(store.read(subject, range).values().get(metric))
                .dropWhile(Double::isNaN)
                .mapToObj(value -> Double.isNaN(value) ? "-" : String.valueOf(Math.round(value)))
                .collect(Collectors.joining(" "));
    }

    private String hour() {
        return graph(VOLUME, Metric.SIZE, Range.HOUR);
    }

    @Test
    void longerRangesAverageTheSamplesAndIncludeTheUnfinishedInterval() {
        sizes(10, 20, 30, 40, 50, 100, 240);

        assertThat(hour()).isEqualTo("10 20 30 40 50 100 240");
        assertThat(graph(VOLUME, Metric.SIZE, Range.DAY)).isEqualTo("30 170");
        assertThat(graph(VOLUME, Metric.SIZE, Range.MONTH)).isEqualTo("70");
        assertThat(store.read(VOLUME, Range.HOUR).end()).isEqualTo("2027-01-03T12:07:00Z");
        assertThat(store.read(VOLUME, Range.DAY).end()).isEqualTo("2027-01-03T12:10:00Z");
    }

    @Test
    void missingSamplesAndDowntimeAreGaps() {
        sizes(1);
        nextMinute(Map.of(VOLUME, Map.of()));
        sizes(2);
        nextMinute(Map.of());
        sizes(3);
        restartAfter(Duration.ofMinutes(3));

        assertThat(hour()).isEqualTo("1 - 2 - 3 - - -");
        sizes(4);
        assertThat(hour()).isEqualTo("1 - 2 - 3 - - - 4");
    }

    @Test
    void aMinuteWhoseSamplesAreStillBeingTakenIsNotAGap() {
        sizes(1);

        now = now.plusSeconds(60);
        assertThat(hour()).isEqualTo("1");
        now = now.plusSeconds(60);
        assertThat(hour()).isEqualTo("1 - -");
    }

    @Test
    void timeWithoutSamplesCountsForNoState() {
        now = now.plusSeconds(180);
        state(Metric.HEALTHY, 6);
        state(Metric.DOWN, 1);
        now = now.plusSeconds(300);
        state(Metric.HEALTHY, 1);
        nextMinute(Map.of());

        assertThat(graph(SHOP, Metric.HEALTHY, Range.DAY)).isEqualTo("40 80 - 50");
        assertThat(graph(SHOP, Metric.DOWN, Range.DAY)).isEqualTo("0 20 - 0");
    }

    @ParameterizedTest
    @ValueSource(longs = {-8 * 365 * 24, -1, 8 * 365 * 24})
    void theHistoryMovesWithAClockThatIsSteppedBackOrByYears(long hours) {
        sizes(1, 2);
        now = now.plus(Duration.ofHours(hours));
        sizes(3, 4);

        assertThat(hour()).isEqualTo("1 2 - - 3 4");
        assertThat(store.read(VOLUME, Range.HOUR).end()).isEqualTo(now.minusSeconds(1));

        store = new GraphStore(file, () -> now); // a power cut before the next regular save
        assertThat(hour()).isEqualTo("1 2 - - 3 -");
    }

    @Test
    void aSmallStepForwardsIsAGapOfItsLength() {
        sizes(1);
        now = now.plusSeconds(300);
        sizes(2);

        assertThat(hour()).isEqualTo("1 - - - - - 2");
    }

    @Test
    void aSmallStepBackOverwritesNothing() {
        sizes(1, 2);
        now = now.minusSeconds(60);
        sizes(9, 3);

        assertThat(hour()).isEqualTo("1 2 3");
    }

    @Test
    void aClockThatIsResetAtBootAndThenCorrectedLosesNothing() {
        sizes(1, 2);
        restartAfter(Duration.ofMinutes(6).minus(EIGHT_YEARS));
        sizes(3);
        now = now.plus(EIGHT_YEARS);
        sizes(4);

        assertThat(hour()).isEqualTo("1 2 - - 3 - - - - 4");
    }

    @Test
    void aClockIn1970IsRecorded() {
        now = Instant.ofEpochSecond(1);
        sizes(1, 2);

        assertThat(hour()).isEqualTo("1 2");
        assertThat(graph(VOLUME, Metric.SIZE, Range.MONTH)).isNotEmpty();
    }

    @Test
    void historyFromBeforeALongDowntimeIsNotShownAsRecent() {
        sizes(1, 2);
        restartAfter(Duration.ofDays(40));
        assertThat(graph(VOLUME, Metric.SIZE, Range.MONTH)).isEmpty();

        nextMinute(Map.of());
        assertThat(store.subjects(SubjectKind.VOLUME)).isEmpty();
    }

    @Test
    void aCorruptFileNeverGivesWrongValuesAndIsReplaced() throws IOException {
        sizes(1, 2, 3);
        store.close();
        byte[] intact = Files.readAllBytes(file);

        for (int position = 0; position < intact.length; position++) {
            byte[] flipped = intact.clone();
            flipped[position] ^= 0x55;
            for (byte[] corrupt : new byte[][] {flipped, Arrays.copyOf(intact, position)}) {
                Files.write(file, corrupt);
                store = new GraphStore(file, () -> now);
                assertThat(hour()).as("damage at byte %d", position).isIn("", "1 2 3");
            }
        }

        Files.writeString(file, "not a ZIP file");
        store = new GraphStore(file, () -> now);
        sizes(4);
        restartAfter(Duration.ZERO);
        assertThat(hour()).isEqualTo("4");
    }

    @Test
    void aTruncatedFileKeepsTheGraphsBeforeTheDamage() throws IOException {
        nextMinute(applications(0, 10));
        store.close();
        byte[] intact = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(intact, intact.length / 2));

        store = new GraphStore(file, () -> now);

        assertThat(store.subjects(SubjectKind.APPLICATION))
                .hasSizeBetween(1, 9)
                .allSatisfy(kept -> assertThat(graph(kept, Metric.MEMORY, Range.HOUR))
                        .isEqualTo(kept.id().replaceAll("\\D", "")));
    }

    @Test
    void recordingContinuesWhileTheFileCannotBeWritten() throws IOException {
        sizes(1);
        byte[] saved = Files.readAllBytes(file);
        Path obstacle = file.resolveSibling("history.zip.tmp");
        Files.createDirectories(obstacle.resolve("full"));

        sizes(2, 3, 4, 5, 6, 7);
        assertThat(hour()).isEqualTo("1 2 3 4 5 6 7");
        assertThat(file).hasBinaryContent(saved);

        AtomicFiles.deleteTree(obstacle);
        sizes(8, 9, 10, 11);
        store = new GraphStore(file, () -> now);
        assertThat(hour()).isEqualTo("1 2 3 4 5 6 7 8 9 10 11");
    }

    @Test
    void aClosedStoreLeavesTheFileToItsSuccessor() throws IOException {
        store.close();
        Files.delete(file);

        sizes(1, 2, 3, 4, 5, 6);

        assertThat(file).doesNotExist();
    }

    private static Map<Subject, Map<Metric, Double>> applications(int from, int to) {
        Map<Subject, Map<Metric, Double>> samples = new HashMap<>();
        for (int number = from; number < to; number++) {
            samples.put(application(number), Map.of(Metric.MEMORY, (double) number));
        }
        return samples;
    }

    private static Subject application(int number) {
        return new Subject(SubjectKind.APPLICATION, "app-" + number + "@default");
    }

    @Test
    void theApplicationsThatHaveBeenGoneForLongestAreEvicted() {
        for (int first = 0; first < 600; first += 50) {
            nextMinute(applications(first, first + 50));
        }

        assertThat(store.subjects(SubjectKind.APPLICATION))
                .containsExactlyInAnyOrderElementsOf(applications(400, 600).keySet());
    }

    @Test
    void anApplicationBeyondTheLimitDoesNotEvictOneThatExists() {
        nextMinute(applications(0, 200));
        nextMinute(applications(0, 210));

        assertThat(store.subjects(SubjectKind.APPLICATION))
                .containsExactlyInAnyOrderElementsOf(applications(0, 200).keySet());
        assertThat(graph(application(7), Metric.MEMORY, Range.HOUR)).isEqualTo("7 7");
    }

    /** Checks the figure in docs/limits.md. Compression is ignored, because it is not guaranteed. */
    @Test
    void aFullStoreFitsIn15MiB() {
        int entryOverhead = 1024; // bytes; two ZIP headers with the longest name
        long bytes = Arrays.stream(SubjectKind.values())
                .mapToLong(kind -> (long) kind.limit() * (Database.size(kind) + entryOverhead))
                .sum();

        assertThat(bytes).isLessThan(15 << 20);
    }
}
