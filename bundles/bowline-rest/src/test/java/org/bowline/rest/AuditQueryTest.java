package org.bowline.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.bowline.api.Actor;
import org.bowline.api.audit.Audit;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.audit.AuditLine;
import org.bowline.api.audit.AuditPage;
import org.bowline.api.audit.AuditSearch;
import org.bowline.api.audit.AuditVerdict;
import org.bowline.api.identity.HostId;
import org.junit.jupiter.api.Test;

class AuditQueryTest {
    private static final Actor ANN = new Actor("ann", "rest");

    /** An audit log whose record timestamps, in seconds, are set by the test. */
    private static final class Log implements Audit {
        final List<AuditLine> lines = new ArrayList<>(); // newest first
        int reads;
        int maxReads = Integer.MAX_VALUE;
        int unreachableFrom; // the other host is unreachable from this read onwards

        void add(long second, String action) {
            lines.add(
                    0,
                    new AuditLine(
                            FakePairing.SELF,
                            lines.size() + 1L,
                            Instant.ofEpochSecond(second),
                            AuditEvent.done(ANN, action, "", "Done"),
                            "0".repeat(64)));
        }

        @Override
        public AuditPage localPage(int limit, Optional<Instant> before) throws IOException {
            if (++reads > maxReads) {
                throw new IOException("simulated disk failure");
            }
            List<AuditLine> older = lines.stream()
                    .filter(line ->
                            before.filter(time -> !line.time().isBefore(time)).isEmpty())
                    .toList();
            boolean more = older.size() > limit;
            List<AuditLine> page = more ? older.subList(0, limit) : older;
            Optional<Instant> next = more ? Optional.of(page.get(limit - 1).time()) : Optional.empty();
            return new AuditPage(page, next, Map.of());
        }

        @Override
        public AuditPage mergedPage(int limit, Optional<Instant> before) throws IOException {
            AuditPage own = localPage(limit, before);
            boolean unreachable = reads >= unreachableFrom;
            return new AuditPage(
                    own.lines(),
                    own.before(),
                    unreachable ? Map.of(FakePairing.OTHER, "The host is unreachable") : Map.of());
        }

        @Override
        public void record(AuditEvent event) {
            add(lines.size(), event.action());
        }

        @Override
        public AuditVerdict verify(HostId host) {
            throw new UnsupportedOperationException();
        }
    }

    private final Log log = new Log();

    private static AuditQuery query(int limit, Optional<Instant> before, String action) {
        return new AuditQuery(
                new AuditSearch(
                        false,
                        Optional.empty(),
                        Optional.of(action).filter(word -> !word.isEmpty()),
                        Optional.empty(),
                        Optional.empty()),
                Optional.of(limit),
                before);
    }

    /** Returns the numbers of all records that a client receives by following {@code next} to the last page. */
    private List<Long> numbers(int limit, String action) throws IOException {
        List<Long> seen = new ArrayList<>();
        Optional<Instant> next = Optional.empty();
        do {
            AuditSearch.Result page = query(limit, next, action).page(log);
            assertThat(page.items()).hasSizeLessThanOrEqualTo(limit);
            page.items().forEach(line -> seen.add(line.number()));
            next = page.next();
        } while (next.isPresent());
        return seen;
    }

    @Test
    void pagingReturnsEveryRecordExactlyOnce() throws IOException {
        IntStream.range(0, 95).forEach(second -> log.add(second, "link.join"));

        assertThat(numbers(10, "")).hasSize(95).doesNotHaveDuplicates();
    }

    @Test
    void findsAFewMatchesAmongThousandsOfRecords() throws IOException {
        IntStream.range(0, 5000).forEach(second -> log.add(second, second % 500 == 0 ? "leader.start" : "link.join"));

        assertThat(numbers(4, "leader"))
                .containsExactly(4501L, 4001L, 3501L, 3001L, 2501L, 2001L, 1501L, 1001L, 501L, 1L);
    }

    @Test
    void recordsWithTheSameTimestampStayOnOnePage() throws IOException {
        log.add(1, "link.join");
        log.add(2, "link.join");
        log.add(2, "link.join");
        log.add(3, "link.join");

        AuditSearch.Result first = query(2, Optional.empty(), "link").page(log);

        assertThat(first.items()).extracting(AuditLine::number).containsExactly(4L);
        assertThat(numbers(2, "link")).containsExactly(4L, 3L, 2L, 1L);
    }

    @Test
    void stopsAtTheScanLimitAndReturnsACursor() throws IOException {
        IntStream.range(0, 30_000).forEach(second -> log.add(second, "link.join"));

        AuditSearch.Result page = query(10, Optional.empty(), "leader").page(log);

        assertThat(page.items()).isEmpty();
        assertThat(page.next()).hasValue(Instant.ofEpochSecond(10_000));
        assertThat(log.reads).isEqualTo(20);
    }

    @Test
    void reportsHostsWhoseRecordsAreMissing() throws IOException {
        log.add(1, "link.join");
        AuditQuery all = new AuditQuery(
                new AuditSearch(true, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty()),
                Optional.empty(),
                Optional.empty());

        assertThat(all.page(log).missing()).containsOnlyKeys(FakePairing.OTHER);
    }

    @Test
    void anExportContainsEveryRecord() throws IOException {
        IntStream.range(0, 2500).forEach(second -> log.add(second, "link.join"));

        List<String> lines = exported(false).lines().toList();

        assertThat(lines).hasSize(2501);
        assertThat(lines.get(2500)).isEqualTo("{\"missing\":{},\"next\":null}");
    }

    @Test
    void anExportReportsAReadFailure() throws IOException {
        IntStream.range(0, 2500).forEach(second -> log.add(second, "link.join"));
        log.maxReads = 2;

        List<String> lines = exported(false).lines().toList();

        assertThat(lines).hasSize(2002);
        assertThat(lines.get(2000)).contains("urn:bowline:problem:internal");
        assertThat(lines.get(2001)).contains("\"next\":\"1970-01-01T00:08:20Z\"");
    }

    @Test
    void anExportListsHostsThatWereUnreachableOnAnyPage() throws IOException {
        IntStream.range(0, 2500).forEach(second -> log.add(second, "link.join"));
        log.unreachableFrom = 2;

        List<String> lines = exported(true).lines().toList();

        assertThat(lines).hasSize(2501);
        assertThat(lines.get(2500))
                .isEqualTo("{\"missing\":{\"%s\":\"The host is unreachable\"},\"next\":null}"
                        .formatted(FakePairing.OTHER));
    }

    @Test
    void anExportStopsAtThePageLimitAndReturnsACursor() throws IOException {
        Audit endless = (Audit) Proxy.newProxyInstance(
                Audit.class.getClassLoader(),
                new Class<?>[] {Audit.class},
                (self, method, args) -> endlessPage(++log.reads));
        ByteArrayOutputStream out = new ByteArrayOutputStream();

        new AuditExport(endless, everything(false)).send(endlessPage(++log.reads), out);

        assertThat(log.reads).isEqualTo(AuditExport.MAX_PAGES);
        assertThat(out.toString(StandardCharsets.UTF_8))
                .isEqualTo("{\"missing\":{},\"next\":\"%s\"}\n", time(log.reads));
    }

    private static AuditPage endlessPage(int read) {
        return new AuditPage(List.of(), Optional.of(time(read)), Map.of());
    }

    private static Instant time(int read) {
        return Instant.ofEpochSecond(1_000_000 - read);
    }

    @Test
    void aQueryForOneHostExcludesRecordsAndErrorsOfOtherHosts() throws IOException {
        log.add(1, "link.join");
        AuditQuery other = of(FakePairing.OTHER);
        AuditQuery self = of(FakePairing.SELF);

        assertThat(other.page(log).items()).isEmpty();
        assertThat(other.page(log).missing()).containsOnlyKeys(FakePairing.OTHER);
        assertThat(self.page(log).items()).hasSize(1);
        assertThat(self.page(log).missing()).isEmpty();
    }

    private static AuditQuery of(HostId host) {
        return new AuditQuery(
                new AuditSearch(true, Optional.of(host), Optional.empty(), Optional.empty(), Optional.empty()),
                Optional.empty(),
                Optional.empty());
    }

    private String exported(boolean all) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        AuditQuery query = everything(all);
        new AuditExport(log, query).send(query.search().read(log, AuditSearch.MAX_PAGE_SIZE, Optional.empty()), out);
        return out.toString(StandardCharsets.UTF_8);
    }

    private static AuditQuery everything(boolean all) {
        return new AuditQuery(
                new AuditSearch(all, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty()),
                Optional.empty(),
                Optional.empty());
    }
}
