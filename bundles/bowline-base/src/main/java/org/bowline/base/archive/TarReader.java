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

/**
 * Reads a tar archive as {@code tar -cf} makes it. Only files and folders are accepted, whose paths stay below the
 * folder into which they are unpacked; everything else is refused, and so is an archive that is damaged, has too many
 * members or something behind its end. Libraries for tar pass over such things in silence.
 */
public final class TarReader {
    private static final String WORD = "(?!\\.{1,2}(/|$))[\\x20-\\x2e\\x30-\\x7e]{1,200}";

    /** A path that a member may have: printable ASCII between slashes, and nothing that leads elsewhere. */
    public static final Pattern PATH = Pattern.compile("(?!.{1001})" + WORD + "(/" + WORD + "){0,30}");

    private static final int LONGEST_NAME = 1024; // bytes
    private static final int MOST_MEMBERS = 10_000;

    private final InputStream in;
    private final Function<String, ? extends IOException> refusal;
    private final Predicate<String> allowed;
    private final Map<String, Boolean> taken = new HashMap<>(); // paths; whether by a folder
    private long size; // of the member that was found last
    private boolean endMark;
    private boolean counts = true;

    /**
     * A file or a folder.
     *
     * @param size in bytes
     * @param executable whether its owner may run it
     */
    public record Member(String path, boolean folder, long size, boolean executable) {}

    /**
     * @param in from the first byte on; what is not asked for is skipped; the caller closes it
     * @param refusal makes the exception for an archive that is not accepted, of what is wrong with it, such as "ends
     *     too early"
     */
    public TarReader(InputStream in, Function<String, ? extends IOException> refusal) {
        this(in, refusal, PATH.asMatchPredicate());
    }

    /** @param allowed the paths to accept instead of {@link #PATH}, for a caller that unpacks nothing onto a disk */
    public TarReader(InputStream in, Function<String, ? extends IOException> refusal, Predicate<String> allowed) {
        this.in = in;
        this.allowed = allowed;
        this.refusal = refusal;
    }

    /** Accepts any number of members. The caller then has to refuse two members in one place. */
    public TarReader ofAnyLength() {
        counts = false;
        return this;
    }

    /** The next member; empty at the end. The content of the one before must have been copied or skipped. */
    public Optional<Member> next() throws IOException {
        String longName = "";
        while (true) {
            byte[] block = in.readNBytes(TarHeader.BLOCK);
            TarHeader header = new TarHeader(block);
            if (header.isEnd()) {
                endMark = block.length == TarHeader.BLOCK;
                requireNothingMore();
                return Optional.empty();
            }
            require(block.length == TarHeader.BLOCK, "ends too early");
            require(header.isValid(), "is not one that tar -cf makes");
            boolean folder = header.kind() == TarHeader.FOLDER;
            size = folder ? 0 : header.size();
            require(size >= 0 && header.mode() >= 0, "has a header that cannot be read");
            if (header.kind() != TarHeader.LONG_NAME) {
                return Optional.of(member(header, folder, longName.isEmpty() ? header.name() : longName));
            }
            require(size <= LONGEST_NAME, "has a name of " + size + " bytes");
            longName = new String(in.readNBytes((int) size), StandardCharsets.UTF_8).replace("\0", "");
            in.readNBytes(TarHeader.padding(size));
        }
    }

    private Member member(TarHeader header, boolean folder, String name) throws IOException {
        String path = folder ? name.replaceFirst("/+$", "") : name;
        require(header.kind() != 'x' && header.kind() != 'g', "has pax headers; make it with tar --format=ustar -cf");
        require(
                folder || header.kind() == TarHeader.FILE,
                "has something that is neither file nor folder: " + printable(path));
        require(allowed.test(path), "has a name that is not allowed: " + printable(path));
        if (counts) {
            take(path, folder);
        }
        return new Member(path, folder, size, (header.mode() & 0100) != 0);
    }

    /** Two files must not have one path, nor a file and a folder; folders may be named again. */
    private void take(String path, boolean folder) throws IOException {
        int slash = path.lastIndexOf('/');
        if (slash > 0 && !taken.getOrDefault(path.substring(0, slash), false)) {
            take(path.substring(0, slash), true);
        }
        Boolean before = taken.put(path, folder);
        require(before == null || before && folder, "has two members in one place: " + printable(path));
        require(taken.size() <= MOST_MEMBERS, "has more than " + MOST_MEMBERS + " members");
    }

    private static String printable(String path) {
        return path.substring(0, Math.min(path.length(), 100)).replaceAll("[^\\x20-\\x7e]", "?");
    }

    /** Whether the archive has ended with a block of zeros. If not, it may have been cut off between two members. */
    public boolean hasEndMark() {
        return endMark;
    }

    /** Copies the content of the member that was found last. */
    public void copy(OutputStream out) throws IOException {
        content().transferTo(out);
    }

    /** The content of the member that was found last; the caller reads it to its end. */
    public InputStream content() {
        return new Content();
    }

    private final class Content extends InputStream {
        private long left = size;

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            if (left == 0) {
                return -1;
            }
            int read = in.read(into, offset, (int) Math.min(left, length));
            require(read >= 0, "ends too early");
            left -= read;
            if (left == 0) {
                in.readNBytes(TarHeader.padding(size));
            }
            return read;
        }
    }

    /** Skips the content of the member that was found last. */
    public void skip() throws IOException {
        try {
            in.skipNBytes(size + TarHeader.padding(size));
        } catch (EOFException e) {
            throw refusal.apply("ends too early");
        }
    }

    /** Tar fills its last record with zeros; nothing else is hidden there. */
    private void requireNothingMore() throws IOException {
        byte[] more = in.readNBytes(TarHeader.BLOCK);
        while (more.length > 0) {
            require(new TarHeader(more).isEnd(), "has something behind its end");
            more = in.readNBytes(TarHeader.BLOCK);
        }
    }

    private void require(boolean holds, String wrong) throws IOException {
        if (!holds) {
            throw refusal.apply(wrong);
        }
    }
}
