package org.bowline.volumes.tree;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bowline.api.DisplayName;

/**
 * Converts between the bytes of file names and text that is safe to print and can be typed again. A name that is not
 * visible UTF-8, or that contains a backslash, has its special bytes written as {@code \xNN}.
 */
public final class FileNames {
    private static final Pattern SPECIAL = Pattern.compile("[^ -~]|\\\\");
    private static final Pattern ESCAPE = Pattern.compile("\\\\x(\\p{XDigit}{2})");

    private FileNames() {}

    /** Returns the text for a name, a link's target or a {@link FileEntry#path}. */
    public static String format(String raw) {
        String path = raw.replace(FileEntry.SEPARATOR, '/');
        String text = new String(path.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
        if (encode(text).equals(path)
                && !text.contains("\\")
                && DisplayName.firstInvisible(text).isEmpty()) {
            return text;
        }
        return SPECIAL.matcher(path)
                .replaceAll(
                        special -> "\\\\x%02x".formatted((int) special.group().charAt(0)));
    }

    /** Returns the {@link FileEntry#path} for a path from the volume's root. The first slash is optional. */
    public static String parse(String text) {
        String path = ESCAPE.matcher(encode(text))
                .replaceAll(escape ->
                        Matcher.quoteReplacement(Character.toString(HexFormat.fromHexDigits(escape.group(1)))));
        return Arrays.stream(path.split("/", -1))
                .filter(name -> !name.isEmpty() && !name.equals("."))
                .map(name -> FileEntry.SEPARATOR + name)
                .collect(Collectors.joining());
    }

    private static String encode(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }
}
