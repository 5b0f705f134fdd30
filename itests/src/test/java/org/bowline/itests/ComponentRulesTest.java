package org.bowline.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks the descriptors that the build generates for Declarative Services. */
class ComponentRulesTest {
    private static final Pattern WHITEBOARD = Pattern.compile("<reference [^>]*cardinality=\"0\\.\\.n\"[^>]* bind=");

    private List<Path> descriptors;

    @BeforeEach
    void findDescriptors() throws IOException {
        try (Stream<Path> found = Files.find(
                Path.of("../bundles"),
                5,
                (file, attributes) -> file.getParent().endsWith("target/classes/OSGI-INF")
                        && file.toString().endsWith(".xml"))) {
            descriptors = found.toList();
        }
        assertThat(descriptors).isNotEmpty();
    }

    /** bnd takes the type from a bind method's first parameter, so a wildcard there binds nothing. */
    @Test
    void everyReferenceNamesItsService() {
        assertThat(descriptors)
                .allSatisfy(file -> assertThat(file).content().doesNotContain("interface=\"java.lang.Object\""));
    }

    /** The class {@code Bindings} gives the reason. */
    @Test
    void everyWhiteboardWithBindMethodsOrdersTheirCalls() throws IOException {
        for (Path descriptor : descriptors) {
            if (WHITEBOARD.matcher(Files.readString(descriptor)).find()) {
                String component = descriptor.getFileName().toString().replace(".xml", "");
                Path source = descriptor
                        .resolveSibling("../../../src/main/java")
                        .resolve(component.replace('.', '/') + ".java");
                assertThat(source).content().contains("new Bindings()");
            }
        }
    }
}
