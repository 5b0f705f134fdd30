package org.bowline.base.archive;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.bowline.base.io.BulkInputStream;

/**
 * Reads a tar archive in the ustar, GNU or pax format from an untrusted source.
 *
 * <p>Use {@link #next} to unpack an archive. It accepts only files and directories whose paths stay within the target
 * directory. Unlike common tar libraries, it also rejects duplicate paths, an excessive number of members, and data
 * after the end-of-archive marker. Use {@link #nextEntry} to inspect an archive without unpacking it.
 *
 * <p>The work is proportional to the bytes read: sparse files are never expanded. Not thread-safe.
 */
public final class TarReader {
    private static final String SEGMENT = "(?!\\.{1,2}(/|$))[\\x20-\\x2e\\x30-\\x7e]{1,200}";

    /** Matches a safe relative path: segments of printable ASCII, none of which is {@code .} or {@code ..}. */
    public static final Pattern PATH = Pattern.compile("(?!.{1001})" + SEGMENT + "(/" + SEGMENT + "){0,30}");

    private static final Pattern PAX_SIZE = Pattern.compile("[0-9]{1,15}"); // limited so that sums cannot overflow
    private static final String SPARSE = "GNU.sparse."; // prefix of pax keywords
    private static final int MAX_EXTENSION = 64 << 10; // bytes of one pax header or GNU long name
    private static final int MAX_EXTENSIONS = 8; // per member; real archives use at most three
    private static final int MAX_PATH = 1024; // characters
    private static final int MAX_MEMBERS = 10_000;
    private static final int MAX_PATHS = 2_000_000; // total length of the paths stored for duplicate detection
    private static final int MAX_TRAILER = 16 << 20; // zero bytes after the end marker; tar writes up to 10 KiB

    private final InputStream in;
    private final Function<String, ? extends IOException> refusal;
    private final Predicate<String> allowed;
    private final Map<String, Boolean> seenPaths = new HashMap<>(); // by path; true for a directory
    private int seenPathsLength;
    private long position; // bytes consumed from the stream
    private long contentEnd; // offset after the content of the current member
    private boolean endMark;
    private boolean tracksPaths = true;

    /**
     * A file or a directory.
     *
     * @param size the size in bytes
     * @param executable whether the owner's execute bit is set
     */
    public record Member(String path, boolean directory, long size, boolean executable) {}

    /** The type of an entry. {@code OTHER} is a device, a FIFO or a vendor extension. */
    public enum Type {
        FILE,
        DIRECTORY,
        HARD_LINK,
        SYMBOLIC_LINK,
        SPARSE_FILE,
        OTHER
    }

    /**
     * A member of any type, with its extended headers applied.
     *
     * @param path the unvalidated path, up to 64 KiB long
     * @param link the unvalidated target of a link; usually empty for other types
     * @param offset the offset of the first content byte in the archive
     * @param size the size of the content in the archive, in bytes
     */
    public record Entry(String path, Type type, String link, long offset, long size, boolean executable) {}

    /**
     * @param in the archive, positioned at its first byte; the caller closes it
     * @param refusal creates the exception to throw, given a description of the problem such as "is truncated"
     */
    public TarReader(InputStream in, Function<String, ? extends IOException> refusal) {
        this(in, refusal, PATH.asMatchPredicate());
    }

    /** @param allowed replaces the {@link #PATH} check, for a caller that does not unpack to disk */
    public TarReader(InputStream in, Function<String, ? extends IOException> refusal, Predicate<String> allowed) {
        this.in = in;
        this.allowed = allowed;
        this.refusal = refusal;
    }

    /** Removes the limit on the number of members. The caller must then detect duplicate paths itself. */
    public TarReader withoutMemberLimit() {
        tracksPaths = false;
        return this;
    }

    /** Returns the next file or directory, or empty at the end. Skips any unread content of the previous member. */
    public Optional<Member> next() throws IOException {
        Optional<Entry> next = nextEntry();
        if (next.isEmpty()) {
            requireOnlyZeros();
            return Optional.empty();
        }
        Entry entry = next.get();
        boolean folder = entry.type() == Type.DIRECTORY;
        require(entry.path().length() <= MAX_PATH, "contains a path longer than " + MAX_PATH + " characters");
        String path = folder ? entry.path().replaceFirst("(?<!/)/++$", "") : entry.path();
        require(entry.type() != Type.SPARSE_FILE, "contains a sparse file: " + printable(path));
        require(
                folder || entry.type() == Type.FILE,
                "contains an entry that is neither a file nor a directory: " + printable(path));
        require(allowed.test(path), "contains a path that is not allowed: " + printable(path));
        if (tracksPaths) {
            recordPath(path, folder);
        }
        return Optional.of(new Member(path, folder, entry.size(), entry.executable()));
    }

    /**
     * Returns the next member regardless of its type or path, or empty at the end. Skips any unread content of the
     * previous member. The caller must limit the number of members.
     */
    public Optional<Entry> nextEntry() throws IOException {
        Map<String, String> extended = new HashMap<>(); // by pax keyword
        for (int count = 0; count <= MAX_EXTENSIONS; count++) {
            skip();
            byte[] block = in.readNBytes(TarHeader.BLOCK);
            position += block.length;
            contentEnd = position;
            TarHeader header = new TarHeader(block);
            if (header.isEnd()) {
                require(count == 0 || extended.isEmpty(), "is truncated");
                endMark = block.length == TarHeader.BLOCK;
                return Optional.empty();
            }
            require(block.length == TarHeader.BLOCK, "is truncated");
            requireIntact(header.isValid());
            if (!header.isExtension()) {
                return Optional.of(entry(header, extended));
            }
            readExtension(header, extended);
        }
        throw refusal.apply("has more than " + MAX_EXTENSIONS + " extended headers for one member");
    }

    private void readExtension(TarHeader header, Map<String, String> extended) throws IOException {
        long size = header.size();
        requireIntact(size >= 0);
        require(size <= MAX_EXTENSION, "has an extended header larger than 64 KiB");
        contentEnd = position + size;
        byte[] bytes = content().readNBytes((int) size);
        switch (header.kind()) {
            case TarHeader.PAX -> readPaxRecords(bytes, extended);
            case TarHeader.LONG_NAME -> extended.put("path", beforeNul(bytes));
            case TarHeader.LONG_LINK -> extended.put("linkpath", beforeNul(bytes));
            default -> {} // a global pax header contains only comments and default owners and times
        }
    }

    private static String beforeNul(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8).split("\0", 2)[0];
    }

    /**
     * A record has the form {@code LENGTH KEYWORD=VALUE\n}. It is delimited only by its length, because a value may
     * contain any byte.
     */
    private void readPaxRecords(byte[] bytes, Map<String, String> extended) throws IOException {
        int start = 0;
        while (start < bytes.length && bytes[start] != 0) {
            int at = start;
            int length = 0;
            while (at < bytes.length && bytes[at] >= '0' && bytes[at] <= '9' && length <= bytes.length) {
                length = 10 * length + bytes[at++] - '0';
            }
            int end = start + length;
            require(
                    at + 1 < end && end <= bytes.length && bytes[at] == ' ' && bytes[end - 1] == '\n',
                    "has a damaged pax header");
            String[] record = new String(bytes, at + 1, end - at - 2, StandardCharsets.UTF_8).split("=", 2);
            require(record.length == 2, "has a damaged pax header");
            if (record[0].startsWith(SPARSE)) {
                extended.put(SPARSE, "");
                if (record[0].equals(SPARSE + "name")) { // the ustar header has only a placeholder name
                    extended.put("path", record[1]);
                }
            } else if (!record[1].isEmpty()) {
                switch (record[0]) {
                    case "path", "linkpath", "size" -> extended.put(record[0], record[1]);
                    default -> {} // owners, times and extended attributes are not used
                }
            }
            start = end;
        }
    }

    private Entry entry(TarHeader header, Map<String, String> extended) throws IOException {
        Type type = extended.containsKey(SPARSE) ? Type.SPARSE_FILE : header.type();
        String paxSize = extended.get("size");
        requireIntact(paxSize == null || PAX_SIZE.matcher(paxSize).matches());
        long size = !header.hasContent() ? 0 : paxSize == null ? header.size() : Long.parseLong(paxSize);
        requireIntact(size >= 0 && header.mode() >= 0);
        if (header.hasSparseMap()) {
            skipSparseMap();
        }
        contentEnd = position + size;
        return new Entry(
                extended.getOrDefault("path", header.name()),
                type,
                extended.getOrDefault("linkpath", header.link()),
                position,
                size,
                (header.mode() & 0100) != 0);
    }

    /** In the old GNU format, the map of a sparse file continues in blocks between the header and the content. */
    private void skipSparseMap() throws IOException {
        byte[] block;
        do {
            contentEnd = position + TarHeader.BLOCK;
            block = content().readNBytes(TarHeader.BLOCK);
        } while (block[TarHeader.SPARSE_MAP_CONTINUES_AT] != 0);
    }

    /** Records a path and its parents. Only a directory may appear more than once. */
    private void recordPath(String path, boolean folder) throws IOException {
        int slash = path.lastIndexOf('/');
        if (slash > 0 && !seenPaths.getOrDefault(path.substring(0, slash), false)) {
            recordPath(path.substring(0, slash), true);
        }
        Boolean before = seenPaths.put(path, folder);
        seenPathsLength += before == null ? path.length() : 0;
        require(before == null || (before && folder), "contains a duplicate path: " + printable(path));
        require(seenPaths.size() <= MAX_MEMBERS, "has more than " + MAX_MEMBERS + " members");
        require(seenPathsLength <= MAX_PATHS, "contains paths that exceed " + MAX_PATHS + " characters in total");
    }

    private static String printable(String path) {
        char[] chars = path.substring(0, Math.min(path.length(), 100)).toCharArray();
        for (int i = 0; i < chars.length; i++) {
            chars[i] = chars[i] < ' ' || chars[i] > '~' ? '?' : chars[i];
        }
        return new String(chars);
    }

    /** Returns whether the archive ended with a zero block. If not, it may have been truncated between two members. */
    public boolean hasEndMark() {
        return endMark;
    }

    /** Copies the content of the current member. */
    public void copy(OutputStream out) throws IOException {
        content().transferTo(out);
    }

    /** Returns the unread content of the current member. The stream is valid until the next member is read. */
    public InputStream content() {
        return new Content();
    }

    private final class Content extends BulkInputStream {

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            if (length == 0 || position >= contentEnd) {
                return length == 0 ? 0 : -1;
            }
            int read = in.read(buffer, offset, (int) Math.min(contentEnd - position, length));
            require(read >= 0, "is truncated");
            position += read;
            return read;
        }
    }

    /** Skips the unread content of the current member. */
    public void skip() throws IOException {
        int padding = TarHeader.padding(contentEnd);
        try {
            in.skipNBytes(contentEnd - position);
        } catch (EOFException e) {
            throw refusal.apply("is truncated");
        }
        // Read the padding instead of skipping it, so that a caller that reads every member can hash the whole stream.
        require(in.readNBytes(padding).length == padding, "is truncated");
        contentEnd += padding;
        position = contentEnd;
    }

    /** Rejects any non-zero data hidden in the padding that tar adds to its last record. */
    private void requireOnlyZeros() throws IOException {
        int length = 0;
        for (byte[] block = in.readNBytes(TarHeader.BLOCK); block.length > 0; block = in.readNBytes(TarHeader.BLOCK)) {
            length += block.length;
            require(
                    new TarHeader(block).isEnd() && length <= MAX_TRAILER,
                    "has trailing data after the end-of-archive marker");
        }
    }

    private void requireIntact(boolean condition) throws IOException {
        if (!condition) {
            long header = position - TarHeader.BLOCK;
            throw refusal.apply(
                    header == 0 ? "is not an uncompressed tar archive" : "has a damaged header at byte " + header);
        }
    }

    private void require(boolean condition, String problem) throws IOException {
        if (!condition) {
            throw refusal.apply(problem);
        }
    }
}
