package org.bowline.cli.pack;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bowline.site.file.SiteDefinition.Application;
import org.bowline.site.file.SiteFileException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class SiteSecretsTest {
    /** The chart's schema marks the value "licence" as secret. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # value  | in the file | its example | secret variable | notSecret | accepted
            password | hunter2     | hunter2     | false           | colour    | false
            password | hunter2     | hunter2     | false           | password  | true
            password | ${text}     | example     | false           | colour    | false
            password | ${optional} | ''          | false           | colour    | false
            password | ${secret}   | example     | true            | colour    | true
            password | ''          | ''          | false           | colour    | true
            licence  | 1234        | 1234        | false           | colour    | false
            licence  | ${secret}   | example     | true            | colour    | true
            title    | ${secret}   | example     | true            | colour    | false
            title    | ${text}     | example     | false           | colour    | true
            url      | ?pwd=$${P}  | ?pwd=${P}   | false           | colour    | true
            url      | ?pwd=abc    | ?pwd=abc    | false           | colour    | false
            """)
    void secretValuesAndOnlyTheyComeFromSecretVariables(
            String key, String written, String example, boolean secretVariable, String notSecret, boolean accepted) {
        ObjectMapper json = new ObjectMapper();
        JsonNode entry = json.valueToTree(Map.of("values", Map.of(key, written), "notSecret", List.of(notSecret)));
        Application application = new Application(
                "shop",
                "shop",
                "",
                json.valueToTree(Map.of(key, example)),
                secretVariable ? Map.of("/" + key, "secret") : Map.of(),
                List.of(),
                false,
                Optional.empty());

        assertThat(SiteSecrets.problems("/applications/0", entry, application, Set.of("/licence")))
                .extracting(SiteFileException::pointer)
                .isEqualTo(accepted ? List.of() : List.of("/applications/0/values/" + key));
    }
}
