package org.bowline.driver.process.provider;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;

/** Makes tar archives, good and bad ones. */
public final class Archive {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    /** One that begins as a provider does. */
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
        byte[] some = text.getBytes(StandardCharsets.ISO_8859_1);
        System.arraycopy(some, 0, header, at, some.length);
    }

    public Archive raw(byte[] some) {
        bytes.writeBytes(some);
        return this;
    }

    /** All of it, with its end. */
    public byte[] bytes() {
        return raw(new byte[1024]).unfinished();
    }

    private byte[] unfinished() {
        return bytes.toByteArray();
    }

    /** Without its last bytes. */
    byte[] cut(int last) {
        return Arrays.copyOf(unfinished(), bytes.size() - last);
    }
}
