package org.bowline.applications;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PackageOrderTest {
    private static final Path SOURCES = Path.of("src/main/java/org/bowline/applications");
    private static final Pattern REFERENCE = Pattern.compile("org\\.bowline\\.applications\\.([a-z]*)\\.?[A-Z]");

    /** Lowest first. The empty name is the module's root package. */
    private static final List<String> ORDER = List.of(
            "api",
            "model",
            "values",
            "chart",
            "helm",
            "privilege",
            "state",
            "status",
            "origin",
            "plan",
            "operation",
            "",
            "shell");

    @Test
    void aPackageUsesOnlyLowerOnesSoThatThereIsNoCycle() throws IOException {
        try (Stream<Path> tree = Files.walk(SOURCES)) {
            for (Path file : tree.filter(Files::isRegularFile).toList()) {
                String own = SOURCES.relativize(file.resolveSibling("")).toString();
                Stream<String> used =
                        REFERENCE.matcher(Files.readString(file)).results().map(match -> match.group(1));

                assertThat(used).as("used by %s", file).isSubsetOf(ORDER.subList(0, ORDER.indexOf(own) + 1));
            }
        }
    }
}
