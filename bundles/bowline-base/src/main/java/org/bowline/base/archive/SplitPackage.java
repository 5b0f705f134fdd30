package org.bowline.base.archive;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The file names of a package that {@code bowline pack --split} has written: {@code FILE.part1of3} and so on. The
 * concatenation of these files is the package.
 *
 * @param whole the path that the package would have as one file
 * @param count the number of parts
 */
public record SplitPackage(String whole, int count) {
    private static final Pattern PART = Pattern.compile("(.*)\\.part\\d+of([1-9]\\d{0,5})");

    /** Returns the package that a path belongs to, if it has the name of a part. */
    public static Optional<SplitPackage> ofPart(String path) {
        Matcher name = PART.matcher(path);
        return name.matches()
                ? Optional.of(new SplitPackage(name.group(1), Integer.parseInt(name.group(2))))
                : Optional.empty();
    }

    /** Returns the paths of the parts in order. Their numbers have leading zeros, so that a shell sorts them too. */
    public List<String> parts() {
        int digits = String.valueOf(count).length();
        return IntStream.rangeClosed(1, count)
                .mapToObj(String::valueOf)
                .map(number -> whole + ".part" + "0".repeat(digits - number.length()) + number + "of" + count)
                .toList();
    }
}
