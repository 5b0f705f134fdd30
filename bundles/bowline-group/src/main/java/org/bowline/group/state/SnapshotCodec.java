package org.bowline.group.state;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.bowline.api.group.Member;
import org.bowline.api.identity.HostId;
import org.bowline.base.hash.Sha256;
import org.bowline.base.json.Json;
import org.jspecify.annotations.Nullable;

/**
 * The format of a full state on disk and on the wire: JSON lines in UTF-8, written and read as a stream.
 *
 * <pre>{@code
 * {"format":"bowline-state","version":1,"revision":7,"logHash":"…"}
 * {"member":{"id":"aaaa…","key":"…","facts":{…},"link":1}}
 * {"removed":"bbbb…","revision":5}
 * {"slice":"content","key":"disk.img","stored":{"value":"eyJ9","revision":7,"actor":{…},"host":"aaaa…","time":"…"}}
 * {"lines":3,"sha256":"…"}
 * }</pre>
 *
 * The first line is followed by the members, the removed hosts and the slice values. The last line contains the number
 * of intervening lines and the SHA-256 of all preceding bytes. Unknown fields and lines are ignored.
 */
public final class SnapshotCodec {
    private static final String FORMAT = "bowline-state";
    private static final int VERSION = 1;
    private static final int MAX_LINE = 4 << 20;
    private static final int MAX_LINES = 250_000; // for backups; far more than the default heap can hold

    private record Head(String format, int version, long revision, String logHash) {
        Head {
            Objects.requireNonNull(logHash, "logHash");
        }
    }

    private record Line(
            @Nullable Member member,
            @Nullable String removed,
            @Nullable Long revision,
            @Nullable String slice,
            @Nullable String key,
            @Nullable StoredValue stored,
            @Nullable Integer lines,
            @Nullable String sha256) {}

    private SnapshotCodec() {}

    /** Writes the state and flushes the stream without closing it. */
    public static void write(GroupState state, OutputStream out) throws IOException {
        List<Line> lines = new ArrayList<>();
        state.members().forEach((id, member) -> lines.add(new Line(member, null, null, null, null, null, null, null)));
        state.removed()
                .forEach((id, revision) -> lines.add(new Line(null, id, revision, null, null, null, null, null)));
        state.slices()
                .forEach((slice, values) -> values.forEach(
                        (key, stored) -> lines.add(new Line(null, null, null, slice, key, stored, null, null))));
        DigestOutputStream hashed = new DigestOutputStream(out, Sha256.digest());
        write(new Head(FORMAT, VERSION, state.revision(), state.logHash()), hashed);
        for (Line line : lines) {
            write(line, hashed);
        }
        String hash = Sha256.hex(hashed.getMessageDigest());
        write(new Line(null, null, null, null, null, null, lines.size(), hash), out);
        out.flush();
    }

    private static void write(Object line, OutputStream out) throws IOException {
        out.write(Json.MAPPER.writeValueAsBytes(line));
        out.write('\n');
    }

    /**
     * Reads a state, without consuming any bytes after its last line.
     *
     * @throws IOException if the state is truncated or damaged, or its version is unsupported
     */
    public static GroupState read(InputStream in) throws IOException {
        return read(in, Integer.MAX_VALUE, line -> true);
    }

    /**
     * Checks an untrusted state without keeping it in memory.
     *
     * @throws IOException if {@link #read} would fail, the state has too many lines, or the host is not a member
     */
    public static void verify(InputStream in, HostId host) throws IOException {
        if (!read(
                        in,
                        MAX_LINES,
                        line -> line.member() != null && line.member().id().equals(host))
                .has(host)) {
            throw new IOException(host + " is not a member");
        }
    }

    private static GroupState read(InputStream in, int maxLines, Predicate<Line> kept) throws IOException {
        MessageDigest digest = Sha256.digest();
        byte[] bytes = line(in);
        Head head = Json.read(bytes, Head.class);
        if (!FORMAT.equals(head.format()) || head.version() != VERSION) {
            throw new IOException("this release does not support state format version " + head.version());
        }
        GroupState state = new GroupState(
                head.revision(),
                head.logHash(),
                ImmutableSortedMap.empty(),
                ImmutableSortedMap.empty(),
                ImmutableSortedMap.empty());
        for (int count = 0; ; count++) {
            digest.update(bytes);
            digest.update((byte) '\n');
            bytes = line(in);
            Line line = Json.read(bytes, Line.class);
            if (line.lines() != null) {
                String found = Sha256.hex(digest);
                if (line.lines() != count || !found.equals(line.sha256())) {
                    throw new IOException("the state is damaged: its checksum does not match");
                }
                return state;
            }
            if (count >= maxLines) {
                throw new IOException("the state has more than " + maxLines + " lines");
            }
            state = kept.test(line) ? with(state, line) : state;
        }
    }

    private static GroupState with(GroupState state, Line line) {
        if (line.member() != null) {
            return state.withMember(line.member());
        }
        if (line.removed() != null && line.revision() != null) {
            return state.withoutMember(line.removed(), line.revision());
        }
        return line.slice() == null || line.key() == null || line.stored() == null
                ? state
                : state.withValue(line.slice(), line.key(), line.stored());
    }

    private static byte[] line(InputStream in) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream(256);
        for (int b = in.read(); b != '\n'; b = in.read()) {
            if (b < 0) {
                throw new IOException("the state is truncated");
            }
            if (line.size() >= MAX_LINE) {
                throw new IOException("the state contains a line longer than " + MAX_LINE + " bytes");
            }
            line.write(b);
        }
        return line.toByteArray();
    }
}
