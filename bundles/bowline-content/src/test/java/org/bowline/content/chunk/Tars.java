package org.bowline.content.chunk;

import java.io.ByteArrayOutputStream;
import java.util.Random;
import org.bowline.base.archive.TarHeader;

/** Builds tar archives for tests. */
public final class Tars {
    private Tars() {}

    /** Builds an archive from the given entries, using each entry's length as its name. */
    public static byte[] of(byte[]... members) {
        return in("blobs/", members);
    }

    /** Like {@link #of}, but with the entries in the given directory, which ends with a slash. */
    public static byte[] in(String directory, byte[]... members) {
        ByteArrayOutputStream tar = new ByteArrayOutputStream();
        for (byte[] member : members) {
            tar.writeBytes(TarHeader.of(directory + member.length, member.length));
            tar.writeBytes(member);
            tar.writeBytes(new byte[TarHeader.padding(member.length)]);
        }
        tar.writeBytes(new byte[2 * TarHeader.BLOCK]);
        return tar.toByteArray();
    }

    /** Returns random bytes, using the length as the seed. */
    public static byte[] member(int length) {
        byte[] bytes = new byte[length];
        new Random(length).nextBytes(bytes);
        return bytes;
    }

    /** Like {@link #member}, but starts with the gzip magic number. */
    public static byte[] gzipMember(int length) {
        byte[] bytes = member(length);
        bytes[0] = 0x1f;
        bytes[1] = (byte) 0x8b;
        return bytes;
    }
}
