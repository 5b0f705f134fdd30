package org.bowline.testkit;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.bowline.base.archive.TarHeader;

/** Writes tar archives with members of any type, including ones that no tar program would write. Not thread-safe. */
public final class TestTar {
    private static final int CHECKSUM_AT = 148;
    private static final int TYPE_AT = 156;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    public TestTar file(String path, byte[] content) {
        return member(path, '0', content);
    }

    /** Adds a pax header with one record, which applies to the next member. */
    public TestTar pax(String keyword, String value) {
        String record = " " + keyword + "=" + value + "\n";
        int length = record.getBytes(StandardCharsets.UTF_8).length;
        int total = length
                + Integer.toString(length + Integer.toString(length).length()).length();
        return member("PaxHeader", 'x', (total + record).getBytes(StandardCharsets.UTF_8));
    }

    /** @param type the type flag of the header */
    public TestTar member(String path, char type, byte[] content) {
        byte[] header = TarHeader.of(path, content.length);
        header[TYPE_AT] = (byte) type;
        out.writeBytes(withChecksum(header));
        out.writeBytes(Arrays.copyOf(content, content.length + TarHeader.padding(content.length)));
        return this;
    }

    /** Returns the archive, including the end-of-archive marker. */
    public byte[] end() {
        return Arrays.copyOf(out.toByteArray(), out.size() + 2 * TarHeader.BLOCK);
    }

    /**
     * Returns a copy of an archive with all header checksums recomputed, so that a reader does not reject modified
     * headers.
     */
    public static byte[] withValidChecksums(byte[] archive) {
        byte[] copy = archive.clone();
        for (int at = 0; at + TarHeader.BLOCK <= copy.length; at += TarHeader.BLOCK) {
            if (new String(copy, at + 257, 5, StandardCharsets.US_ASCII).equals("ustar")) {
                byte[] header = withChecksum(Arrays.copyOfRange(copy, at, at + TarHeader.BLOCK));
                System.arraycopy(header, 0, copy, at, header.length);
            }
        }
        return copy;
    }

    private static byte[] withChecksum(byte[] header) {
        Arrays.fill(header, CHECKSUM_AT, TYPE_AT, (byte) ' ');
        int sum = 0;
        for (byte one : header) {
            sum += one & 0xff;
        }
        byte[] digits = (Integer.toOctalString(01000000 | sum).substring(1) + '\0').getBytes(StandardCharsets.US_ASCII);
        System.arraycopy(digits, 0, header, CHECKSUM_AT, digits.length);
        return header;
    }
}
