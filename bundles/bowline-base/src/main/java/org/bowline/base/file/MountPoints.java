package org.bowline.base.file;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds mount points in the kernel's mount table. Comparing device ids would miss a bind mount from the same disk. */
public final class MountPoints {
    private static final Path TABLE = Path.of("/proc/self/mounts");
    /** The table escapes spaces, tabs, newlines and backslashes as octal numbers; see fstab(5). */
    private static final Pattern ESCAPE = Pattern.compile("\\\\([0-7]{3})");

    private MountPoints() {}

    /**
     * Returns a mount point at or under an existing directory. Returns empty if there is none, or if {@code /proc} is
     * missing.
     */
    public static Optional<String> within(Path directory) throws IOException {
        return find(directory.toRealPath() + "/", false);
    }

    /** Like {@link #within}, but ignores a mount point at the directory itself. */
    public static Optional<String> below(Path directory) throws IOException {
        return find(directory.toRealPath() + "/", true);
    }

    private static Optional<String> find(String prefix, boolean strictly) throws IOException {
        // Files.readString would fail if the name of any mount point is not valid UTF-8.
        String table = Files.exists(TABLE) ? new String(Files.readAllBytes(TABLE), StandardCharsets.UTF_8) : "";
        return find(table, prefix, strictly);
    }

    static Optional<String> find(String table, String prefix, boolean strictly) {
        return Stream.of(table.split("\n"))
                .map(line -> line.split(" "))
                .filter(fields -> fields.length > 1)
                .map(fields -> ESCAPE.matcher(fields[1])
                        .replaceAll(octal ->
                                Matcher.quoteReplacement(Character.toString(Integer.parseInt(octal.group(1), 8)))))
                .filter(mount -> (strictly ? mount : mount + "/").startsWith(prefix))
                .findFirst();
    }
}
