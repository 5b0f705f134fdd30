package org.bowline.base.archive;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Finds out where the files of a tar archive lie, for a reader that unpacks nothing. So it takes what {@link TarReader}
 * refuses: any path, links, and pax headers (POSIX.1-2001). One thread.
 */
public final class TarIndex {

    private static final int MAX_MEMBERS = 100_000;
    private static final int MAX_EXTENSION = 64 << 10; // bytes of a long name or a pax header
    private static final int MAX_PATH = 255; // characters; files with longer ones are left out
    private static final Pattern PAX_RECORD = Pattern.compile("(?m)^\\d+ (path|linkpath|size)=(.*)$");

    /**
     * @param path without a leading {@code ./}
     * @param offset of its first byte in the archive
     * @param size in bytes
     */
    public record File(String path, long offset, long size) {}

    private final InputStream in;
    private final Function<String, ? extends IOException> refusal;
    private final Map<String, String> links = new HashMap<>();
    private final Map<String, String> extended = new HashMap<>(); // by the keys of pax, for the next member
    private long position;
    private long next; // offset of the next header
    private int members;

    /**
     * @param in from the first byte on; the caller closes it
     * @param refusal makes the exception for a broken archive, of what is wrong with it, such as "ends too early"
     */
    public TarIndex(InputStream in, Function<String, ? extends IOException> refusal) {
        this.in = in;
        this.refusal = refusal;
    }

    /** All files by their paths; a link to a file counts as that file. Of two with one path the last counts. */
    public Map<String, File> all() throws IOException {
        Map<String, File> files = new HashMap<>();
        for (var file = next(); file.isPresent(); file = next()) {
            if (file.get().path().length() <= MAX_PATH) {
                files.put(file.get().path(), file.get());
            }
        }
        links.forEach((path, target) -> files.computeIfAbsent(path, link -> files.get(target)));
        return files;
    }

    /** The next file; empty at the end. The stream then stands at the file's first byte. */
    public Optional<File> next() throws IOException {
        while (true) {
            TarHeader header = header();
            if (header.isEnd()) {
                return Optional.empty();
            }
            long size = header.size();
            if (!header.isValid() || size < 0 && !extended.containsKey("size")) {
                throw refusal.apply("has a damaged header at byte " + (position - TarHeader.BLOCK));
            }
            if (++members > MAX_MEMBERS) {
                throw refusal.apply("has more than " + MAX_MEMBERS + " members");
            }
            if ("xgLK".indexOf(header.kind()) >= 0) {
                extend(header.kind(), size);
            } else {
                Optional<File> file = member(header);
                if (file.isPresent()) {
                    return file;
                }
            }
        }
    }

    private TarHeader header() throws IOException {
        try {
            in.skipNBytes(next - position);
        } catch (EOFException e) {
            throw refusal.apply("ends too early");
        }
        position = next;
        return new TarHeader(read(TarHeader.BLOCK));
    }

    private byte[] read(int length) throws IOException {
        byte[] bytes = in.readNBytes(length);
        if (bytes.length < length) {
            throw refusal.apply("ends too early");
        }
        position += length;
        return bytes;
    }

    private void extend(char kind, long size) throws IOException {
        if (size < 0 || size > MAX_EXTENSION) {
            throw refusal.apply("has a header of " + size + " bytes");
        }
        next = position + size + TarHeader.padding(size);
        String text = new String(read((int) size), StandardCharsets.UTF_8);
        if (kind == 'x') {
            PAX_RECORD.matcher(text).results().forEach(found -> extended.put(found.group(1), found.group(2)));
        } else if (kind != 'g') {
            extended.put(kind == TarHeader.LONG_NAME ? "path" : "linkpath", text.replace("\0", ""));
        }
    }

    private Optional<File> member(TarHeader header) throws IOException {
        String path = plain(extended.getOrDefault("path", header.name()));
        String target = extended.getOrDefault("linkpath", header.link());
        String length = extended.getOrDefault("size", Long.toString(header.size()));
        extended.clear();
        if (!length.matches("[0-9]{1,15}")) {
            throw refusal.apply("has a damaged header at byte " + (position - TarHeader.BLOCK));
        }
        long size = header.kind() == TarHeader.FILE ? Long.parseLong(length) : 0;
        next = position + size + TarHeader.padding(size);
        boolean symbolic = header.kind() == TarHeader.SYMBOLIC_LINK;
        if ((symbolic || header.kind() == TarHeader.HARD_LINK)
                && Math.max(path.length(), target.length()) <= MAX_PATH) {
            links.put(path, plain(symbolic ? path + "/../" + target : target));
        }
        return header.kind() == TarHeader.FILE ? Optional.of(new File(path, position, size)) : Optional.empty();
    }

    /** A path without {@code .}, {@code ..} and empty parts. */
    public static String plain(String path) {
        Deque<String> parts = new ArrayDeque<>();
        for (String part : path.split("/", -1)) {
            if (part.equals("..")) {
                parts.pollLast();
            } else if (!part.isEmpty() && !part.equals(".")) {
                parts.add(part);
            }
        }
        return String.join("/", parts);
    }
}
