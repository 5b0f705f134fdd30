package org.bowline.base.release;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One package of the header {@code Import-Package} or {@code Export-Package} (OSGi Core 8, 3.2.4).
 *
 * @param version a version if it is exported, a range if it is imported; {@code 0.0.0} if the header has none
 * @param optional whether the bundle resolves without that import
 */
public record PackageClause(String name, String version, boolean optional) {
    /** @param header null if the manifest has none */
    public static List<PackageClause> parse(@Nullable String header) {
        List<PackageClause> packages = new ArrayList<>();
        for (String clause : split(header == null ? "" : header, ',')) {
            List<String> parts = split(clause, ';').stream()
                    .map(part -> part.replaceAll("[\\s\"]", ""))
                    .toList();
            String version = parts.stream()
                    .filter(part -> part.matches("version(:Version)?=.*"))
                    .map(part -> part.substring(part.indexOf('=') + 1))
                    .findFirst()
                    .orElse("0.0.0");
            boolean optional = parts.contains("resolution:=optional");
            parts.stream()
                    .filter(part -> !part.isEmpty() && !part.contains("="))
                    .forEach(name -> packages.add(new PackageClause(name, version, optional)));
        }
        return packages;
    }

    /** A separator between quotes does not count. */
    private static List<String> split(String text, char separator) {
        return Pattern.compile("(?:[^\"" + separator + "]++|\"[^\"]*+\")++")
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .toList();
    }
}
