package org.bowline.driver.process.provider;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;

/** Builds valid and invalid tar archives. */
public final class Archive {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    /** Starts an archive whose first entry is the given provider.yaml. */
    public static Archive of(String manifest) {
        return new Archive().file("provider.yaml", manifest);
    }

    public Archive file(String name, String content) {
        return member(name, '0', content.getBytes(StandardCharsets.UTF_8), "0000644");
    }

    public Archive program(String name, String content) {
        return member(name, '0', content.getBytes(StandardCharsets.UTF_8), "0000755");
    }

    public Archive member(String name, char kind, byte[] content) {
        return member(name, kind, content, "0000644");
    }

    private Archive member(String name, char kind, byte[] content, String mode) {
        byte[] header = new byte[512];
        put(header, 0, name);
        put(header, 100, mode);
        put(header, 124, String.format(Locale.ROOT, "%011o", content.length));
        put(header, 148, "        ");
        header[156] = (byte) kind;
        put(header, 257, "ustar\00000");
        int sum = 0;
        for (byte one : header) {
            sum += one & 0xff;
        }
        put(header, 148, String.format(Locale.ROOT, "%06o\0 ", sum));
        return raw(header).raw(content).raw(new byte[(512 - content.length % 512) % 512]);
    }

    private static void put(byte[] header, int at, String text) {
        byte[] data = text.getBytes(StandardCharsets.ISO_8859_1);
        System.arraycopy(data, 0, header, at, data.length);
    }

    public Archive raw(byte[] data) {
        bytes.writeBytes(data);
        return this;
    }

    /** Returns the complete archive, including the end-of-archive marker. */
    public byte[] bytes() {
        return raw(new byte[1024]).unfinished();
    }

    private byte[] unfinished() {
        return bytes.toByteArray();
    }

    /** Returns the archive with the given number of bytes removed from its end. */
    byte[] cut(int last) {
        return Arrays.copyOf(unfinished(), bytes.size() - last);
    }
}
