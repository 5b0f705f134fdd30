package org.bowline.base.archive;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Pattern;

/** The 512-byte header that precedes each member of a tar archive, in POSIX.1-1988 (ustar) or GNU format. */
public final class TarHeader {
    /** The size of a header in bytes. The content of each member is padded with zeros to a multiple of this size. */
    public static final int BLOCK = 512;

    /** The maximum size of a ustar member in bytes, which is the largest number with 11 octal digits. */
    public static final long MAX_USTAR_SIZE = (1L << 33) - 1;

    private static final char FILE = '0';
    private static final char DIRECTORY = '5';
    private static final char SPARSE_FILE = 'S';
    private static final String READABLE = "0000644";
    private static final String EXECUTABLE = "0000755";

    /** A pax header (POSIX.1-2001): its content overrides fields of the next member. */
    static final char PAX = 'x';

    /** Like {@link #LONG_NAME}, but for the target of a link. */
    static final char LONG_LINK = 'K';

    /** The offset of the continuation flag in an old GNU sparse map block. */
    static final int SPARSE_MAP_CONTINUES_AT = 504;

    /** A GNU extension header whose content is the long name of the next member. */
    static final char LONG_NAME = 'L';

    /** The size in bytes of the name field, which is at the start of the header. */
    public static final int NAME_LENGTH = 100;

    private static final int MODE_AT = 100;
    private static final int SIZE_AT = 124;
    /** The first four bytes of a size in GNU's base-256 format. The size follows in big-endian order. */
    private static final int BASE_256 = 0x8000_0000;

    private static final long MAX_BASE_256 = 1L << 49; // bytes; prevents overflow when sizes are added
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

    /** @param bytes the raw header; shorter than {@link #BLOCK} if the archive ends within the header */
    public TarHeader(byte[] bytes) {
        this.bytes = bytes;
    }

    /**
     * Returns a deterministic header for a regular file, which is world-readable and has no owner or timestamp.
     *
     * @throws IllegalArgumentException if the path or the size does not fit in a header
     */
    public static byte[] of(String path, long size) {
        return of(path, FILE, READABLE, size);
    }

    /** Like {@link #of}, but everyone may execute the file. */
    public static byte[] ofProgram(String path, long size) {
        return of(path, FILE, EXECUTABLE, size);
    }

    /** Like {@link #of}, but for a directory. */
    public static byte[] ofDirectory(String path) {
        return of(path, DIRECTORY, EXECUTABLE, 0);
    }

    private static byte[] of(String path, char kind, String mode, long size) {
        if (size < 0 || size > MAX_USTAR_SIZE) {
            throw new IllegalArgumentException("cannot create a tar header: " + path + " is " + size
                    + " bytes long, expected at most " + MAX_USTAR_SIZE);
        }
        int slash = path.length() <= NAME_LENGTH ? -1 : path.indexOf('/', path.length() - NAME_LENGTH - 1);
        if (path.length() > NAME_LENGTH && (slash < 1 || slash > PREFIX)) {
            throw new IllegalArgumentException("cannot create a tar header: the path " + path + " is too long");
        }
        return header(slash < 0 ? "" : path.substring(0, slash), path.substring(slash + 1), kind, mode, size);
    }

    /**
     * Like {@link #of}, but for any path and size. The result uses a GNU long name, so it is at least three blocks
     * long.
     */
    public static byte[] ofAnyPath(String path, long size) {
        byte[] name = (path + '\0').getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(2 * BLOCK + name.length + padding(name.length))
                .put(header("", "././@LongLink", LONG_NAME, READABLE, name.length))
                .put(Arrays.copyOf(name, name.length + padding(name.length)))
                .put(header("", "file", FILE, READABLE, size))
                .array();
    }

    private static byte[] header(String prefix, String name, char kind, String mode, long size) {
        byte[] header = new byte[BLOCK];
        put(header, 0, name);
        put(header, MODE_AT, mode);
        put(header, 108, "0000000"); // owner
        put(header, 116, "0000000"); // group
        if (size > MAX_USTAR_SIZE) {
            ByteBuffer.wrap(header).putInt(SIZE_AT, BASE_256).putLong(SIZE_AT + 4, size);
        } else {
            put(header, SIZE_AT, "%011o".formatted(size));
        }
        put(header, 136, "00000000000"); // modification time
        put(header, KIND_AT, String.valueOf(kind));
        put(header, MAGIC_AT, USTAR);
        put(header, 329, "0000000"); // device major number
        put(header, 337, "0000000"); // device minor number
        put(header, PREFIX_AT, prefix);
        put(header, CHECKSUM_AT, "%06o\0 ".formatted(checksum(header)));
        return header;
    }

    private static void put(byte[] header, int offset, String text) {
        byte[] ascii = text.getBytes(StandardCharsets.US_ASCII);
        System.arraycopy(ascii, 0, header, offset, ascii.length);
    }

    /** Returns the number of padding bytes that follow a member of the given size. */
    public static int padding(long size) {
        return (int) (-size & BLOCK - 1);
    }

    /** Returns whether the block is all zeros, which marks the end of an archive. Also true if the block is missing. */
    boolean isEnd() {
        for (byte value : bytes) {
            if (value != 0) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether the header has a supported format and a correct checksum. */
    public boolean isValid() {
        String magic = text(MAGIC_AT, 8);
        return (magic.equals(USTAR) || magic.equals(GNU)) && number(CHECKSUM_AT, 8) == checksum(bytes);
    }

    /** Returns the sum of all bytes, counting the checksum field as spaces. */
    private static long checksum(byte[] header) {
        long sum = 8L * ' ';
        for (int i = 0; i < BLOCK; i++) {
            sum += i < CHECKSUM_AT || i >= KIND_AT ? header[i] & 0xff : 0;
        }
        return sum;
    }

    /** Returns the path of the member. */
    public String name() {
        String name = nulTerminated(0, NAME_LENGTH);
        String prefix = text(MAGIC_AT, 8).equals(USTAR) ? nulTerminated(PREFIX_AT, PREFIX) : "";
        String path = prefix.isEmpty() ? name : prefix + "/" + name;
        return new String(path.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }

    /** Returns the size of the member in bytes, or -1 if the field is malformed. */
    public long size() {
        ByteBuffer fields = ByteBuffer.wrap(bytes);
        if (fields.getInt(SIZE_AT) != BASE_256) {
            return number(SIZE_AT, 12);
        }
        long size = fields.getLong(SIZE_AT + 4);
        return size < 0 || size > MAX_BASE_256 ? -1 : size;
    }

    /** Returns the target of a link. */
    String link() {
        return new String(
                nulTerminated(LINK_AT, NAME_LENGTH).getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }

    /** Returns the permission bits, or -1 if the field is malformed. */
    long mode() {
        return number(MODE_AT, 8);
    }

    char kind() {
        char kind = (char) (bytes[KIND_AT] & 0xff);
        return kind == 0 ? FILE : kind;
    }

    /**
     * Returns whether this is an extension header (pax, GNU long name or GNU long link) that describes the next member.
     */
    boolean isExtension() {
        return "xgLK".indexOf(kind()) >= 0;
    }

    TarReader.Type type() {
        return switch (kind()) {
            case FILE, '7' -> TarReader.Type.FILE;
            case '1' -> TarReader.Type.HARD_LINK;
            case '2' -> TarReader.Type.SYMBOLIC_LINK;
            case DIRECTORY -> TarReader.Type.DIRECTORY;
            case SPARSE_FILE -> TarReader.Type.SPARSE_FILE;
            default -> TarReader.Type.OTHER;
        };
    }

    /** Links, devices, directories and FIFOs have no content, regardless of their size field. */
    boolean hasContent() {
        return kind() < '1' || kind() > '6';
    }

    /** Returns whether this header is followed by sparse map blocks in the old GNU format. */
    boolean hasSparseMap() {
        return kind() == SPARSE_FILE && bytes[SPARSE_MAP_FOLLOWS_AT] != 0;
    }

    private long number(int offset, int length) {
        String digits = nulTerminated(offset, length).strip();
        return OCTAL.matcher(digits).matches() ? Long.parseLong(digits, 8) : -1;
    }

    private String nulTerminated(int offset, int length) {
        String text = text(offset, length);
        int end = text.indexOf('\0');
        return end < 0 ? text : text.substring(0, end);
    }

    private String text(int offset, int length) {
        return new String(bytes, offset, length, StandardCharsets.ISO_8859_1);
    }
}
