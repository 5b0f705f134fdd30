package org.bowline.identity.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.iterable;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks that {@code docs/configuration.md} lists every key of {@code bowline.yaml}. */
class ConfigurationReferenceTest {
    @Test
    void everyKeyThatIsAlwaysReadIsDocumented() throws Exception {
        String reference = reference();
        BowlineYaml parser = new BowlineYaml(new byte[0]);

        parser.read();

        // The parser's YamlSection records each key that is read, whether or not the file contains it.
        assertThat(parser)
                .extracting("file.known", iterable(String.class))
                .contains("ports.ui")
                .allSatisfy(key -> assertThat(reference).contains("`" + key + "`"));
    }

    @Test
    void everyKeyThatIsReadOnlyIfPresentIsDocumented() throws Exception {
        String reference = reference();
        String source = Files.readString(Path.of("src/main/java/org/bowline/identity/host/BowlineYaml.java"));

        assertThat(Pattern.compile("file\\.\\w+\\(\"([\\w.]+)\"\\)")
                        .matcher(source)
                        .results())
                .map(match -> match.group(1))
                .contains("join.token")
                .allSatisfy(key -> assertThat(reference).contains("`" + key + "`"));
    }

    private static String reference() throws Exception {
        return Files.readString(Path.of("../../docs/configuration.md"));
    }
}
