package org.bowline.base.release;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;

/** Reads and writes keys in PEM format. */
public final class Pem {
    private static final int MAX_FILE_SIZE = 64 << 10; // bytes

    private Pem() {}

    /** Returns the PEM encoding of a key. */
    public static String text(String label, byte[] der) {
        String lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
        return "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n".formatted(label, lines);
    }

    /** Returns the DER bytes of the first block with the given label in a file. */
    public static byte[] read(Path file, String label) throws IOException {
        String text = new String(SmallFile.read(file, MAX_FILE_SIZE), StandardCharsets.ISO_8859_1);
        String begin = "-----BEGIN " + label + "-----";
        int from = text.indexOf(begin);
        int to = text.indexOf("-----END " + label + "-----", Math.max(from, 0));
        if (from < 0 || to < 0) {
            throw new IOException(file.getFileName() + " does not contain " + begin);
        }
        try {
            return Base64.getMimeDecoder().decode(text.substring(from + begin.length(), to));
        } catch (IllegalArgumentException e) {
            throw new IOException(file.getFileName() + " is damaged: " + e.getMessage(), e);
        }
    }
}
