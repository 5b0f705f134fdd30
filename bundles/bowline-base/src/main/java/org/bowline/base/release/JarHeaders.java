package org.bowline.base.release;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Reads the main section of an untrusted jar's manifest, using a bounded amount of memory. */
public final class JarHeaders {
    private static final int MAX_HEADERS = 512 << 10; // bytes
    private static final int MAX_DIRECTORY = 8 << 20; // bytes; ZipFile loads the entire central directory

    // The end of central directory record: APPNOTE.TXT 4.3.16.
    private static final int END_SIGNATURE = 0x06054b50;
    private static final int END_LENGTH = 22;
    private static final int END_ENTRIES = 10; // offset
    private static final int END_DIRECTORY_SIZE = 12; // offset
    private static final int END_COMMENT_LENGTH = 20; // offset
    private static final int MAX_COMMENT = 0xffff;
    private static final short ZIP64_ENTRIES = -1;

    private JarHeaders() {}

    /**
     * Returns the main attributes, or empty if the jar has no manifest. No other entry is decompressed.
     *
     * @throws IOException if the file is not a jar or exceeds a limit
     */
    public static Optional<Attributes> read(Path jar) throws IOException {
        requireSmallDirectory(jar);
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            ZipEntry entry = zip.getEntry(JarFile.MANIFEST_NAME);
            if (entry == null) {
                return Optional.empty();
            }
            try (InputStream in = zip.getInputStream(entry)) {
                byte[] main = mainSection(in.readNBytes(MAX_HEADERS + 1));
                return Optional.of(new Manifest(new ByteArrayInputStream(main)).getMainAttributes());
            }
        } catch (IllegalArgumentException e) {
            throw new IOException("the jar cannot be read: " + e.getMessage(), e);
        }
    }

    /** Returns the bytes up to the first empty line. In a signed jar, they are followed by one section per file. */
    private static byte[] mainSection(byte[] manifest) throws IOException {
        for (int i = 1; i < manifest.length; i++) {
            if (manifest[i - 1] == '\n' && (manifest[i] == '\n' || manifest[i] == '\r')) {
                return Arrays.copyOf(manifest, i);
            }
        }
        if (manifest.length > MAX_HEADERS) {
            throw new IOException("the jar's manifest has more than " + MAX_HEADERS + " bytes of headers");
        }
        return manifest;
    }

    /**
     * Limits the size of the central directory. The last end record must be at the very end of the file, because
     * ZipFile could otherwise use an earlier record that was not checked.
     */
    private static void requireSmallDirectory(Path jar) throws IOException {
        byte[] tail;
        try (RandomAccessFile file = new RandomAccessFile(jar.toFile(), "r")) {
            tail = new byte[(int) Math.min(file.length(), END_LENGTH + MAX_COMMENT)];
            file.seek(file.length() - tail.length);
            file.readFully(tail);
        }
        ByteBuffer bytes = ByteBuffer.wrap(tail).order(ByteOrder.LITTLE_ENDIAN);
        int end = tail.length - END_LENGTH;
        while (end >= 0 && bytes.getInt(end) != END_SIGNATURE) {
            end--;
        }
        if (end < 0
                || end + END_LENGTH + Short.toUnsignedInt(bytes.getShort(end + END_COMMENT_LENGTH)) != tail.length) {
            throw new IOException("the file is not a valid zip archive");
        }
        if (bytes.getShort(end + END_ENTRIES) == ZIP64_ENTRIES
                || Integer.toUnsignedLong(bytes.getInt(end + END_DIRECTORY_SIZE)) > MAX_DIRECTORY) {
            throw new IOException("the jar has more than 65534 entries, or a central directory larger than "
                    + MAX_DIRECTORY + " bytes");
        }
    }
}
