package org.bowline.base.installer;

import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

/** Parses and formats space-separated lists in the values of a properties file. */
public final class SpaceSeparatedList {
    private SpaceSeparatedList() {}

    public static Set<String> parse(String line) {
        Set<String> words = new TreeSet<>(Arrays.asList(line.strip().split("\\s+")));
        words.remove("");
        return Collections.unmodifiableSet(words);
    }

    public static String format(Collection<String> words) {
        return String.join(" ", new TreeSet<>(words));
    }
}
