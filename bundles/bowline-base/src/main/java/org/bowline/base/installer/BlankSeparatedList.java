package org.bowline.base.installer;

import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

/** Parses and formats space-separated lists in the values of a properties file. */
public final class BlankSeparatedList {
    private BlankSeparatedList() {}

    public static Set<String> of(String line) {
        Set<String> words = new TreeSet<>(Arrays.asList(line.strip().split("\\s+")));
        words.remove("");
        return Collections.unmodifiableSet(words);
    }

    public static String line(Collection<String> words) {
        return String.join(" ", new TreeSet<>(words));
    }
}
