package org.bowline.testkit;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;

/**
 * Turns a valid YAML document into inputs that are small but expensive to interpret. One word is made very long, and a
 * block that refers to it by name or by alias is repeated many times.
 */
public final class YamlAmplifier {
    private static final int LONG_WORD = 10_000; // characters
    private static final Pattern WORD = Pattern.compile("(?<=[ \\[{])[A-Za-z][\\w.-]*");
    private static final Pattern KEY = Pattern.compile("^( *[\\w./-]+)(?=:)");
    private static final Pattern VALUE = Pattern.compile("(?<=: |- )[^:{}\\[\\]]+(?=[}\\]]*$)");

    private YamlAmplifier() {}

    /**
     * Returns an amplified input. The same seed always gives the same result.
     *
     * @param size the approximate size in bytes
     */
    public static byte[] amplify(long seed, String valid, int size) {
        Random random = new Random(seed * 0x9e3779b97f4a7c15L); // otherwise consecutive seeds give similar first values
        List<String> lines = new ArrayList<>(valid.lines().toList());
        int start = 1 + random.nextInt(lines.size() - 1);
        int end = start + 1;
        while (end < lines.size() && indent(lines.get(end)) > indent(lines.get(start))) {
            end++;
        }
        String block = String.join("\n", lines.subList(start, end));
        int inflated = random.nextInt(start);
        lines.set(inflated, inflate(lines.get(inflated), random));
        if (lines.get(inflated).contains("&long") && random.nextBoolean()) {
            block = VALUE.matcher(block).replaceFirst("*long");
        }
        StringBuilder copies = new StringBuilder();
        for (int i = 0; copies.length() < size - 2 * LONG_WORD; i++) {
            copies.append(KEY.matcher(block).replaceFirst("$1" + i)).append('\n');
        }
        lines.add(end, copies.toString());
        return String.join("\n", lines).getBytes(StandardCharsets.UTF_8);
    }

    /** A key of more than 1024 characters needs the explicit form, {@code ? key}. */
    private static String inflate(String line, Random random) {
        String word = "x".repeat(LONG_WORD);
        String margin = " ".repeat(indent(line));
        if (KEY.matcher(line).find() && random.nextInt(4) == 0) {
            return margin + "? " + word + "\n" + margin + ": x\n" + line;
        }
        return (random.nextBoolean() ? VALUE : WORD).matcher(line).replaceFirst("&long " + word);
    }

    private static int indent(String line) {
        return line.length() - line.stripLeading().length();
    }
}
