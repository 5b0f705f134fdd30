package org.bowline.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bowline.api.audit.AuditLine;
import org.bowline.api.audit.AuditPage;
import org.bowline.api.audit.AuditVerdict;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.TrustedHost;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.transport.Channel;
import org.bowline.base.rpc.Rpc;
import org.bowline.testkit.LoopbackNetwork;
import org.bowline.testkit.MemoryPresence;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a group of three hosts on an in-memory network. */
class AuditGroupTest {
    @TempDir
    Path data;

    private final LoopbackNetwork network = new LoopbackNetwork();
    private final MemoryPresence.Board board = new MemoryPresence.Board();
    private AuditHost a;
    private AuditHost b;
    private AuditHost c;

    @BeforeEach
    void threeHosts() throws IOException {
        a = new AuditHost(network, board, data.resolve("a"));
        b = new AuditHost(network, board, data.resolve("b"));
        c = new AuditHost(network, board, data.resolve("c"));
        TrustedHost[] members = {a.identity.trusted(a.at), b.identity.trusted(b.at), c.identity.trusted(c.at)};
        for (AuditHost host : List.of(a, b, c)) {
            host.trust.replace(List.of(members), 1);
        }
    }

    @AfterEach
    void stop() throws IOException {
        a.close();
        b.close();
        c.close();
    }

    /** Retries until all reachable hosts have responded, because a slow host may time out. */
    private static AuditPage merged(AuditHost host, int maxLines, Optional<Instant> before, AuditHost... unreachable) {
        Set<HostId> missing = Stream.of(unreachable).map(AuditHost::id).collect(Collectors.toSet());
        return await().until(
                        () -> host.audit().mergedPage(maxLines, before),
                        page -> page.missing().keySet().equals(missing));
    }

    private static AuditVerdict verify(AuditHost host, AuditHost of) {
        return await().ignoreException(IOException.class)
                .until(() -> host.audit().verify(of.id()), verdict -> true);
    }

    private static List<String> details(AuditPage page) {
        return page.lines().stream().map(line -> line.event().detail()).toList();
    }

    private static List<String> seconds(int... seconds) {
        return IntStream.of(seconds).mapToObj(second -> "second " + second).toList();
    }

    @Test
    void linesFromAllHostsAreOrderedByTime() throws IOException {
        a.record(1);
        b.record(2);
        c.record(3);
        a.record(4);
        c.record(5);
        b.record(6);

        AuditPage page = merged(a, 50, Optional.empty());

        assertThat(details(page)).isEqualTo(seconds(6, 5, 4, 3, 2, 1));
        assertThat(page.lines())
                .extracting(AuditLine::host)
                .containsExactly(b.id(), c.id(), a.id(), c.id(), b.id(), a.id());
        assertThat(page.missing()).isEmpty();
        assertThat(page.before()).isEmpty();
    }

    @Test
    void pagingSkipsNoLinesWithTheSameTimestamp() throws IOException {
        for (int i = 0; i < 10; i++) {
            for (AuditHost host : List.of(a, b, c)) {
                host.record(i);
            }
        }

        List<AuditLine> all = new ArrayList<>();
        Optional<Instant> before = Optional.empty();
        do {
            AuditPage page = merged(b, 4, before);
            assertThat(page.lines()).hasSizeBetween(1, 4);
            all.addAll(page.lines());
            before = page.before();
        } while (before.isPresent());

        assertThat(all).hasSize(30).doesNotHaveDuplicates();
        assertThat(all).extracting(AuditLine::time).isSortedAccordingTo((one, other) -> other.compareTo(one));
    }

    @Test
    void theLocalLogCanBeReadPageByPage() throws IOException {
        IntStream.rangeClosed(1, 5).forEach(a::record);

        AuditPage first = a.audit().localPage(3, Optional.empty());
        AuditPage second = a.audit().localPage(3, first.before());

        assertThat(details(first)).isEqualTo(seconds(5, 4, 3));
        assertThat(details(second)).isEqualTo(seconds(2, 1));
        assertThat(second.before()).isEmpty();
    }

    @Test
    void anInvalidPageSizeIsRejected() {
        for (int maxLines : new int[] {0, -1, 1001}) {
            assertThatThrownBy(() -> a.audit().localPage(maxLines, Optional.empty()))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining(String.valueOf(maxLines));
        }
    }

    @Test
    void extremeTimeBoundsAreAccepted() throws IOException {
        a.record(1);

        assertThat(merged(a, 5, Optional.of(Instant.MAX)).lines()).hasSize(1);
        assertThat(merged(a, 5, Optional.of(Instant.MIN)).lines()).isEmpty();
    }

    @Test
    void anUnreachableHostIsReportedWithTheCause() throws IOException {
        a.record(1);
        b.record(2);
        c.record(3);
        network.isolate(c.id());

        await().untilAsserted(() -> {
            AuditPage page = a.audit().mergedPage(50, Optional.empty());
            assertThat(details(page)).isEqualTo(seconds(2, 1));
            assertThat(page.missing()).containsOnlyKeys(c.id());
            assertThat(page.missing().get(c.id())).contains(c.id().toString());
        });
        assertThatThrownBy(() -> a.audit().verify(c.id())).isInstanceOf(IOException.class);
    }

    @Test
    void aHostThatIsUnreachableInPresenceIsNotQueried() throws IOException {
        b.record(2);
        board.reachable(b.id(), false);

        AuditPage page = merged(a, 50, Optional.empty(), b);

        assertThat(page.lines()).isEmpty();
        assertThat(page.missing().get(b.id())).startsWith("unreachable for");
    }

    @Test
    void anUntrustedHostReceivesNoLines() throws IOException {
        b.record(1);
        b.trust.replace(List.of(b.identity.trusted(b.at)), 2);

        AuditPage page = merged(a, 50, Optional.empty(), b);

        assertThat(page.lines()).isEmpty();
        assertThat(page.missing()).containsKey(b.id());
    }

    @Test
    void everyHostCanVerifyAnIntactLog() throws IOException {
        IntStream.rangeClosed(1, 200).forEach(b::record);
        b.audit().tick();

        for (AuditHost host : List.of(a, b, c)) {
            AuditVerdict verdict = verify(host, b);
            assertThat(verdict.faults()).isEmpty();
            assertThat(verdict.first()).isEqualTo(1);
            assertThat(verdict.last()).isEqualTo(200);
            assertThat(verdict.head())
                    .isEqualTo(b.audit()
                            .localPage(1, Optional.empty())
                            .lines()
                            .get(0)
                            .hash());
        }
    }

    @Test
    void aPeerDetectsATruncatedLogEvenAfterBothHostsRestart() throws IOException {
        IntStream.rangeClosed(1, 5).forEach(b::record);
        b.audit().tick();
        a.audit().tick();
        a.stop();
        b.stop();
        Path file = data.resolve("b/audit/0000000000000001.jsonl");
        Files.write(file, Files.readAllLines(file).subList(0, 3));
        Files.delete(data.resolve("b/audit/heads.json"));
        a.start();
        b.start();
        b.audit().tick();

        AuditVerdict verdict = verify(a, b);

        assertThat(verdict.last()).isEqualTo(3);
        assertThat(verdict.faults())
                .singleElement()
                .asString()
                .startsWith("Line 5,")
                .contains("truncated");
        assertThat(verify(c, b).faults())
                .as("c never received the head of line 5")
                .isEmpty();
    }

    @Test
    void aRewrittenLogWithAValidChainIsDetectedPermanently() throws IOException {
        IntStream.rangeClosed(1, 5).forEach(b::record);
        b.audit().tick();
        a.audit().tick();
        b.stop();
        Files.delete(data.resolve("b/audit/0000000000000001.jsonl"));
        Files.delete(data.resolve("b/audit/heads.json"));
        b.presence.publish("audit", new byte[0]);
        b.start();
        IntStream.rangeClosed(11, 40).forEach(b::record);
        b.audit().tick();

        assertThat(verify(a, b).faults())
                .singleElement()
                .asString()
                .startsWith("Line 5, which")
                .endsWith("rewritten");
        assertThat(verify(b, b).faults()).as("b lost its own heads").isEmpty();
        IntStream.rangeClosed(41, 400).forEach(b::record);
        b.audit().tick();
        assertThat(verify(a, b).faults()).hasSize(1);
    }

    @Test
    void aHostDetectsThatItsOwnLogWasTruncated() throws IOException {
        IntStream.rangeClosed(1, 5).forEach(b::record);
        b.audit().tick();
        b.stop();
        Path file = data.resolve("b/audit/0000000000000001.jsonl");
        Files.write(file, Files.readAllLines(file).subList(0, 3));
        b.start();

        assertThat(verify(b, b).faults()).hasSize(1);
    }

    @Test
    void linesThatBelongToAnotherHostAreRejected() throws IOException {
        b.record(1);
        c.record(2);
        String foreign =
                Files.readString(data.resolve("c/audit/0000000000000001.jsonl")).strip();
        b.peers().host(respondingWith(foreign));

        await().untilAsserted(() -> {
            AuditPage page = a.audit().mergedPage(50, Optional.empty());
            assertThat(details(page)).isEqualTo(seconds(2));
            assertThat(page.missing().get(b.id())).contains("not requested");
        });
        assertThat(verify(a, b).faults()).contains("Line 1 belongs to another host: " + c.id());
    }

    @Test
    void aHostThatDoesNotRespondIsReportedAsMissing() throws IOException {
        b.peers().host(new ProtocolHandler() {
            @Override
            public String protocol() {
                return "audit/1";
            }

            @Override
            public void handle(Channel channel) throws IOException {
                channel.input().transferTo(OutputStream.nullOutputStream());
            }
        });
        a.record(1);

        AuditPage page = merged(a, 50, Optional.empty(), b);

        assertThat(details(page)).isEqualTo(seconds(1));
        assertThat(page.missing()).containsOnlyKeys(b.id());
    }

    /** Returns a handler that responds to every request with the given line. */
    private static ProtocolHandler respondingWith(String line) {
        return new ProtocolHandler() {
            @Override
            public String protocol() {
                return "audit/1";
            }

            @Override
            public void handle(Channel channel) throws IOException {
                Rpc.serveStream(channel, (client, request, items) -> {
                    items.accept(line.getBytes(StandardCharsets.UTF_8));
                    return Map.of("more", false);
                });
            }
        };
    }

    @Test
    void anInvalidTimestampExcludesOnlyTheHostThatSentIt() throws IOException {
        a.record(1);
        c.record(2);
        b.record(3);
        String line =
                Files.readString(data.resolve("b/audit/0000000000000001.jsonl")).strip();
        b.peers().host(respondingWith(line.replace("2026-01-01", "+999999999-01-01")));

        AuditPage page = merged(a, 50, Optional.empty(), b);

        assertThat(details(page)).isEqualTo(seconds(2, 1));
        assertThat(page.missing()).containsOnlyKeys(b.id());
    }

    @Test
    void anOversizedLineIsRejected() throws IOException {
        a.record(1);
        b.peers().host(respondingWith("{\"detail\":\"" + "x".repeat(9000) + "\"}"));

        await().untilAsserted(() -> assertThat(
                        a.audit().mergedPage(50, Optional.empty()).missing())
                .extractingByKey(b.id(), STRING)
                .contains("9014"));
    }
}
