package org.bowline.group.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.bowline.api.Actor;
import org.bowline.api.group.Change;
import org.bowline.api.group.Member;
import org.bowline.api.group.Precondition;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.testkit.TestHost;
import org.junit.jupiter.api.Test;

/** Verifies the disk and wire formats byte for byte. Never change a golden file after a release. */
class EncodingTest {
    private static final HostId A = new HostId("a".repeat(26));
    private static final HostId B = new HostId("b".repeat(26));
    private static final Member MEMBER =
            new Member(A, "S0VZ", TestHost.linkableFacts("häst", new Endpoint("tls", "192.0.2.1", 5082)), 3);
    private static final LogEntry ENTRY = new LogEntry(
            new Actor("anna", "rest"),
            A,
            Instant.ofEpochMilli(1_790_000_000_123L),
            List.of(
                    new Change.Put("content", "disk.img", bytes("{}")),
                    new Change.Remove("content", "old.img"),
                    new Change.Admit(MEMBER),
                    new Change.Describe(MEMBER),
                    new Change.Expel(B, 7)),
            List.of(new Precondition("content", "disk.img", 0), new Precondition("members", "b".repeat(26), 7)));

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] golden(String name) throws IOException {
        try (InputStream in = EncodingTest.class.getResourceAsStream(name)) {
            assertThat(in).as(name).isNotNull();
            return in.readAllBytes();
        }
    }

    private GroupState state() throws IOException {
        GroupState state = GroupState.EMPTY;
        state = apply(state, new Change.Admit(MEMBER));
        state = apply(state, new Change.Put("settings", "ntp", bytes("[\"192.0.2.9\"]")));
        state = apply(state, new Change.Put("content", "disk.img", bytes("{\"é\":1}")));
        Member other = new Member(B, "S0VZ", TestHost.linkableFacts("b"), 0);
        return apply(state, new Change.Admit(other), new Change.Expel(B, 0));
    }

    private GroupState apply(GroupState state, Change... changes) throws IOException {
        LogEntry entry = new LogEntry(ENTRY.actor(), ENTRY.host(), ENTRY.time(), List.of(changes), List.of());
        return state.apply(entry.toBytes()).orElseThrow();
    }

    @Test
    void writesTheGoldenEntry() throws IOException {
        assertThat(new String(ENTRY.toBytes(), StandardCharsets.UTF_8))
                .isEqualTo(new String(golden("entry-1.json"), StandardCharsets.UTF_8));
    }

    @Test
    void readsTheGoldenEntry() throws IOException {
        LogEntry read = LogEntry.of(golden("entry-1.json"));

        assertThat(read).usingRecursiveComparison().isEqualTo(ENTRY);
    }

    @Test
    void writesTheGoldenSnapshot() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();

        SnapshotCodec.write(state(), out);

        assertThat(out.toString(StandardCharsets.UTF_8))
                .isEqualTo(new String(golden("snapshot-1.jsonl"), StandardCharsets.UTF_8));
    }

    @Test
    void readsTheGoldenSnapshotAndStopsAtItsEnd() throws IOException {
        byte[] golden = golden("snapshot-1.jsonl");
        ByteArrayOutputStream more = new ByteArrayOutputStream();
        more.write(golden);
        more.write('!');
        InputStream in = new ByteArrayInputStream(more.toByteArray());

        GroupState read = SnapshotCodec.read(in);

        assertThat(in.read()).isEqualTo('!');
        ByteArrayOutputStream again = new ByteArrayOutputStream();
        SnapshotCodec.write(read, again);
        assertThat(again.toByteArray()).isEqualTo(golden);
        assertThat(read.members().get(A.value())).isEqualTo(new Member(A, MEMBER.key(), MEMBER.facts(), 1));
        assertThat(read.removed().get(B.value())).isEqualTo(4);
    }

    @Test
    void detectsAnyDamageToASnapshot() throws IOException {
        byte[] golden = golden("snapshot-1.jsonl");
        for (int i = 0; i < golden.length; i += 7) {
            byte[] damaged = golden.clone();
            damaged[i] ^= 4;
            assertThatThrownBy(() -> SnapshotCodec.read(new ByteArrayInputStream(damaged)))
                    .as("byte %d", i)
                    .isInstanceOf(IOException.class);
        }
        byte[] cut = Arrays.copyOf(golden, golden.length - 1);
        assertThatThrownBy(() -> SnapshotCodec.read(new ByteArrayInputStream(cut)))
                .isInstanceOf(IOException.class);
    }

    @Test
    void ignoresAdditionsFromNewerReleases() throws IOException {
        byte[] later = bytes("""
                {"version":1,"actor":{"name":"anna","via":"rest"},"host":"aaaaaaaaaaaaaaaaaaaaaaaaaa",
                 "time":"1970-01-01T00:00:00.001Z","new":[1],"preconditions":[],
                 "changes":[{"kind":"dance","z":1},{"kind":"remove","slice":"x","key":"y","z":2}]}""");

        LogEntry read = LogEntry.of(later);

        assertThat(read.changes()).containsExactly(new Change.Remove("x", "y"));
    }

    @Test
    void aHigherVersionStopsTheReader() {
        byte[] later = bytes("""
                {"version":2,"actor":{"name":"anna","via":"rest"},"host":"aaaaaaaaaaaaaaaaaaaaaaaaaa",
                 "time":"1970-01-01T00:00:00.001Z","changes":[],"preconditions":[]}""");

        assertThatThrownBy(() -> LogEntry.of(later))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("version 2");
    }

    @Test
    void rejectsMalformedEntries() {
        for (String text : List.of(
                "",
                "{}",
                "[]",
                "null",
                "{\"version\":1}",
                entry("", "[]"),
                entry("a", "[]").replace("a".repeat(26), "x"),
                entry("a", "null"),
                entry("a", "[{\"kind\":\"put\"}]"))) {
            assertThatThrownBy(() -> LogEntry.of(bytes(text))).as(text).isInstanceOf(IOException.class);
        }
    }

    private static String entry(String actor, String changes) {
        return """
                {"version":1,"actor":{"name":"%s","via":"rest"},"host":"aaaaaaaaaaaaaaaaaaaaaaaaaa",
                 "time":"1970-01-01T00:00:00.001Z","changes":%s,"preconditions":[]}""".formatted(actor, changes);
    }

    @Test
    void rejectsAnOversizedEntry() {
        LogEntry large = new LogEntry(
                ENTRY.actor(),
                A,
                ENTRY.time(),
                List.of(new Change.Put("content", "x", new byte[512 << 10])),
                List.of());

        assertThatThrownBy(() -> large.toBytes()).isInstanceOf(IllegalArgumentException.class);
    }
}
