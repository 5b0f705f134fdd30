package org.bowline.base.archive;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Pattern;

/** The 512 bytes before each member of a tar archive, as POSIX.1-1988 (ustar) and GNU tar have them. */
public final class TarHeader {
    /** Bytes of a header; zeros fill the content of each member up to a multiple of it. */
    public static final int BLOCK = 512;

    /** Bytes that a member can have in ustar: what 11 octal digits hold. */
    public static final long LARGEST = (1L << 33) - 1;

    private static final char FILE = '0';
    private static final char SPARSE_FILE = 'S';

    /** A pax header (POSIX.1-2001): its content overrides fields of the next member. */
    static final char PAX = 'x';

    /** As {@link #LONG_NAME}, for the target of a link. */
    static final char LONG_LINK = 'K';

    /** In each block of an old GNU sparse map, the flag for whether another block follows. */
    static final int SPARSE_MAP_CONTINUES_AT = 504;

    /** GNU's way to write a name that does not fit: it is the content of a member before. */
    static final char LONG_NAME = 'L';

    /** Bytes of the field for the name, at the beginning. */
    public static final int NAME = 100;

    private static final int MODE_AT = 100;
    private static final int SIZE_AT = 124;
    /** How GNU's binary form of a size begins; the number follows, big-endian. */
    private static final int BASE_256 = 0x8000_0000;

    private static final long LARGEST_BASE_256 = 1L << 49; // bytes; so that sums of sizes cannot overflow
    private static final int CHECKSUM_AT = 148;
    private static final int KIND_AT = 156;
    private static final int LINK_AT = 157;
    private static final int MAGIC_AT = 257;
    private static final int PREFIX_AT = 345;
    private static final int PREFIX = 155;
    private static final int SPARSE_MAP_FOLLOWS_AT = 482;
    private static final Pattern OCTAL = Pattern.compile("[0-7]{1,12}");
    private static final String USTAR = "ustar\00000";
    private static final String GNU = "ustar  \0";

    private final byte[] bytes;

    /** @param bytes as read; fewer than {@link #BLOCK} if the archive ends there */
    public TarHeader(byte[] bytes) {
        this.bytes = bytes;
    }

    /**
     * The one header of a plain file that nobody had a choice about: without owner or time, readable by all.
     *
     * @throws IllegalArgumentException if path or size do not fit into a header
     */
    public static byte[] of(String path, long size) {
        if (size < 0 || size > LARGEST) {
            throw new IllegalArgumentException(
                    "cannot create a tar header: " + path + " has " + size + " bytes, expected at most " + LARGEST);
        }
        int slash = path.length() <= NAME ? -1 : path.indexOf('/', path.length() - NAME - 1);
        if (path.length() > NAME && (slash < 1 || slash > PREFIX)) {
            throw new IllegalArgumentException("cannot create a tar header: the path " + path + " is too long");
        }
        return header(slash < 0 ? "" : path.substring(0, slash), path.substring(slash + 1), FILE, size);
    }

    /** As {@link #of}, for any path and any size: three blocks or more, as GNU tar writes long names. */
    public static byte[] ofAnyPath(String path, long size) {
        byte[] name = (path + '\0').getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(2 * BLOCK + name.length + padding(name.length))
                .put(header("", "././@LongLink", LONG_NAME, name.length))
                .put(Arrays.copyOf(name, name.length + padding(name.length)))
                .put(header("", "file", FILE, size))
                .array();
    }

    private static byte[] header(String prefix, String name, char kind, long size) {
        byte[] header = new byte[BLOCK];
        put(header, 0, name);
        put(header, MODE_AT, "0000644");
        put(header, 108, "0000000"); // owner
        put(header, 116, "0000000"); // its group
        if (size > LARGEST) {
            ByteBuffer.wrap(header).putInt(SIZE_AT, BASE_256).putLong(SIZE_AT + 4, size);
        } else {
            put(header, SIZE_AT, "%011o".formatted(size));
        }
        put(header, 136, "00000000000"); // time
        put(header, KIND_AT, String.valueOf(kind));
        put(header, MAGIC_AT, USTAR);
        put(header, 329, "0000000"); // device, major
        put(header, 337, "0000000"); // and minor
        put(header, PREFIX_AT, prefix);
        put(header, CHECKSUM_AT, "%06o\0 ".formatted(checksum(header)));
        return header;
    }

    private static void put(byte[] header, int at, String text) {
        byte[] some = text.getBytes(StandardCharsets.US_ASCII);
        System.arraycopy(some, 0, header, at, some.length);
    }

    /** Zeros that follow a member of so many bytes. */
    public static int padding(long size) {
        return (int) (-size & BLOCK - 1);
    }

    /** Whether all is zero, as at the end of an archive; some archives just end. */
    boolean isEnd() {
        for (byte one : bytes) {
            if (one != 0) {
                return false;
            }
        }
        return true;
    }

    /** Whether it is of a form that is known, and undamaged. */
    public boolean isValid() {
        String magic = text(MAGIC_AT, 8);
        return (magic.equals(USTAR) || magic.equals(GNU)) && number(CHECKSUM_AT, 8) == checksum(bytes);
    }

    /** The sum of all bytes, as if the field of the sum held blanks. */
    private static long checksum(byte[] header) {
        long sum = 8L * ' ';
        for (int i = 0; i < BLOCK; i++) {
            sum += i < CHECKSUM_AT || i >= KIND_AT ? header[i] & 0xff : 0;
        }
        return sum;
    }

    /** The path of the member. */
    public String name() {
        String name = word(0, NAME);
        String folder = text(MAGIC_AT, 8).equals(USTAR) ? word(PREFIX_AT, PREFIX) : "";
        String path = folder.isEmpty() ? name : folder + "/" + name;
        return new String(path.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }

    /** Bytes of the member; -1 if they cannot be read. */
    public long size() {
        ByteBuffer fields = ByteBuffer.wrap(bytes);
        if (fields.getInt(SIZE_AT) != BASE_256) {
            return number(SIZE_AT, 12);
        }
        long size = fields.getLong(SIZE_AT + 4);
        return size < 0 || size > LARGEST_BASE_256 ? -1 : size;
    }

    /** The target of a link. */
    String link() {
        return new String(word(LINK_AT, NAME).getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }

    /** Permissions; -1 if they cannot be read. */
    long mode() {
        return number(MODE_AT, 8);
    }

    char kind() {
        char kind = (char) (bytes[KIND_AT] & 0xff);
        return kind == 0 ? FILE : kind;
    }

    /** Whether the content describes the next member: a local or global pax header, or a GNU long name or link. */
    boolean isExtension() {
        return "xgLK".indexOf(kind()) >= 0;
    }

    TarReader.Type type() {
        return switch (kind()) {
            case FILE, '7' -> TarReader.Type.FILE;
            case '1' -> TarReader.Type.HARD_LINK;
            case '2' -> TarReader.Type.SYMBOLIC_LINK;
            case '5' -> TarReader.Type.FOLDER;
            case SPARSE_FILE -> TarReader.Type.SPARSE_FILE;
            default -> TarReader.Type.OTHER;
        };
    }

    /** Links, devices, folders and FIFOs have no content, whatever their size field contains. */
    boolean hasContent() {
        return kind() < '1' || kind() > '6';
    }

    /** Whether blocks of an old GNU sparse map follow this header. */
    boolean hasSparseMap() {
        return kind() == SPARSE_FILE && bytes[SPARSE_MAP_FOLLOWS_AT] != 0;
    }

    private long number(int at, int length) {
        String digits = word(at, length).strip();
        return OCTAL.matcher(digits).matches() ? Long.parseLong(digits, 8) : -1;
    }

    private String word(int at, int length) {
        String text = text(at, length);
        int end = text.indexOf('\0');
        return end < 0 ? text : text.substring(0, end);
    }

    private String text(int at, int length) {
        return new String(bytes, at, length, StandardCharsets.ISO_8859_1);
    }
}
