package org.bowline.volumes.tree;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

/**
 * A file, directory, symbolic link or FIFO. File names are arbitrary bytes, so all strings hold one byte per character.
 *
 * @param path each name preceded by {@link #SEPARATOR}; empty for the volume's root
 * @param target the target of a symbolic link; otherwise empty
 * @param attributes the extended attributes, including ACLs
 */
public record FileEntry(String path, FileStatus status, String target, Map<String, String> attributes) {
    /** Sorts before all characters of a name, so that sorted paths are in depth-first order. */
    public static final char SEPARATOR = 0;

    /** The maximum number of entries in a snapshot. */
    public static final int MAX_COUNT = 1_000_000;

    /** In bytes. The rest of Linux's PATH_MAX is for the directory that a snapshot is extracted into. */
    public static final int MAX_PATH = 3900;

    /** The maximum nesting of directories. */
    public static final int MAX_DEPTH = 128;

    /** The maximum size of an entry's extended attributes in bytes, with 100 for the memory overhead of each. */
    public static final int MAX_ATTRIBUTES = 80 << 10;

    /** Returns what an extended attribute counts towards {@link #MAX_ATTRIBUTES}. */
    public static int attributeSize(String name, String value) {
        return 100 + name.length() + value.length();
    }

    /** Returns the last name in the path. */
    public String name() {
        return path.substring(path.lastIndexOf(SEPARATOR) + 1);
    }

    /** Returns the path of the directory that contains this entry. The root is its own parent. */
    public String parent() {
        return path.substring(0, Math.max(0, path.lastIndexOf(SEPARATOR)));
    }

    void write(ByteBuffer out) {
        write(out, path);
        out.putInt(status.mode()).putInt(status.user()).putInt(status.group());
        out.putLong(status.size())
                .putLong(status.modified())
                .putLong(status.changed())
                .putLong(status.inode());
        out.put((byte) (status.linked() ? 1 : 0)).put((byte) (status.sparse() ? 1 : 0));
        write(out, target);
        attributes.forEach((name, value) -> {
            write(out, name);
            write(out, value);
        });
        write(out, "");
    }

    private static void write(ByteBuffer out, String text) {
        out.putInt(text.length()).put(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    static FileEntry read(ByteBuffer in) throws MalformedTreeException {
        String path = text(in, MAX_PATH);
        FileStatus status = new FileStatus(
                in.getInt(),
                in.getInt(),
                in.getInt(),
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.get() != 0,
                in.get() != 0);
        String target = text(in, 4096);
        Map<String, String> attributes = new TreeMap<>();
        int left = MAX_ATTRIBUTES;
        for (String name = text(in, left); !name.isEmpty(); name = text(in, left)) {
            String value = text(in, left);
            attributes.put(name, value);
            left -= attributeSize(name, value);
        }
        return new FileEntry(path, status, target, attributes);
    }

    private static String text(ByteBuffer in, int maxLength) throws MalformedTreeException {
        int length = in.getInt();
        MalformedTreeException.check(length >= 0 && length <= maxLength, "a name or an attribute is too long");
        byte[] bytes = new byte[length];
        in.get(bytes);
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }
}
