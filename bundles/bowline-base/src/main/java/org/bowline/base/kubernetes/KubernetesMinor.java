package org.bowline.base.kubernetes;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * What Bowline knows about one minor version of Kubernetes. The table is in the parent pom. Immutable.
 *
 * @param number the second number of the version, such as 34
 * @param endOfLife the last day of upstream's support
 * @param tested whether Bowline's tests run this version
 * @param components the default version of each other component of a bundle, such as {@code etcd}
 * @param flags words of the form {@code PROGRAM:FLAG}, for the flags that not all versions have
 */
public record KubernetesMinor(
        int number, LocalDate endOfLife, boolean tested, Map<String, String> components, List<String> flags) {
    /** The known versions, oldest first. Older ones cannot be packed. */
    public static final List<KubernetesMinor> KNOWN = load();

    private static final int FIRST_COMPONENT = 3; // the column
    private static final int MAX_TABLE = 64 << 10; // bytes

    public KubernetesMinor {
        components = Map.copyOf(components);
        flags = List.copyOf(flags);
    }

    private static List<KubernetesMinor> load() {
        try (InputStream in = Objects.requireNonNull(KubernetesMinor.class.getResourceAsStream("versions.txt"))) {
            List<List<String>> rows = new String(in.readNBytes(MAX_TABLE), StandardCharsets.UTF_8)
                    .strip()
                    .lines()
                    .map(line -> List.of(line.strip().split(" +")))
                    .toList();
            return rows.stream().skip(1).map(row -> parse(rows.get(0), row)).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static KubernetesMinor parse(List<String> header, List<String> row) {
        int firstFlag = header.indexOf("flags");
        Map<String, String> components = new HashMap<>();
        for (int column = FIRST_COMPONENT; column < firstFlag; column++) {
            components.put(header.get(column), row.get(column));
        }
        return new KubernetesMinor(
                numberOf(row.get(0)),
                LocalDate.parse(row.get(1)),
                Boolean.parseBoolean(row.get(2)),
                components,
                row.subList(firstFlag, row.size()));
    }

    /** Returns the second number of a version such as {@code 1.34.3}. */
    public static int numberOf(String version) {
        return Integer.parseInt(version.split("\\.", -1)[1]);
    }

    /** Returns the row of a version such as {@code 1.34.3}, or the nearest row if the version is unknown. */
    public static KubernetesMinor nearest(String version) {
        return KNOWN.stream()
                .min(Comparator.comparingInt(minor -> Math.abs(minor.number() - numberOf(version))))
                .orElseThrow();
    }

    /** Returns the flags that this version of a program needs in addition to those of all versions. */
    public List<String> flagsOf(String program) {
        return flags.stream()
                .filter(word -> word.startsWith(program + ":"))
                .map(word -> word.substring(program.length() + 1))
                .toList();
    }

    /**
     * Returns a sentence without a full stop if upstream no longer supports a version, and another one if Bowline was
     * not tested with it.
     */
    public static List<String> warnings(String version, LocalDate today) {
        KubernetesMinor row = nearest(version);
        boolean known = row.number() == numberOf(version);
        String name = "Kubernetes 1." + numberOf(version);
        List<String> warnings = new ArrayList<>();
        if (numberOf(version) <= row.number() && today.isAfter(row.endOfLife())) {
            warnings.add(name + " is no longer supported upstream, and gets no security fixes"
                    + (known ? " after " + row.endOfLife() : ""));
        }
        if (!known || !row.tested()) {
            String tested = KNOWN.stream()
                    .filter(KubernetesMinor::tested)
                    .map(minor -> "1." + minor.number())
                    .collect(Collectors.joining(" and "));
            warnings.add("Bowline was tested with Kubernetes " + tested + ", but not with 1." + numberOf(version)
                    + ". Run cluster:check before you rely on the cluster");
        }
        return warnings;
    }
}
