package org.bowline.base.release;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One package in an {@code Import-Package} or {@code Export-Package} header (OSGi Core 8, 3.2.4).
 *
 * @param version the version of an export or the version range of an import; {@code 0.0.0} if not specified
 * @param optional whether the OSGi bundle can resolve without this import
 */
public record PackageClause(String name, String version, boolean optional) {
    /** @param header the header value, or null if the manifest does not have the header */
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

    /** Splits the text, ignoring separators inside quotes. */
    private static List<String> split(String text, char separator) {
        return Pattern.compile("(?:[^\"" + separator + "]++|\"[^\"]*+\")++")
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .toList();
    }
}
