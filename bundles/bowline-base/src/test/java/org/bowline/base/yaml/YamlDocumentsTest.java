package org.bowline.base.yaml;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import org.bowline.api.MemoryBudget;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class YamlDocumentsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {"*hunter2", "!!hunter2", "!hunter2!x", "@hunter2", "%hunter2", "|hunter2", "\"\\Uhunter2x\""})
    void anErrorDoesNotQuoteAPasswordThatLooksLikeSyntax(String password) throws IOException {
        try (MemoryBudget budget = MemoryBudget.open("The values")) {
            StringReader yaml = new StringReader("user: a\npassword: " + password);

            assertThatExceptionOfType(YamlException.class)
                    .isThrownBy(() -> YamlDocuments.forEach(yaml, budget, root -> {}))
                    .withMessageStartingWith("line 2: invalid YAML")
                    .withMessageNotContainingAny("hunter2", "h(104)");
        }
    }

    @Test
    void bothParsersRejectAnEscapeThatOverflows() {
        String yaml = "a: \"\\UFFFFFFFF\"";
        try (MemoryBudget budget = MemoryBudget.open("The values")) {
            assertThatExceptionOfType(YamlException.class)
                    .isThrownBy(() -> YamlDocuments.forEach(new StringReader(yaml), budget, root -> {}));
            assertThatExceptionOfType(YamlException.class)
                    .isThrownBy(() -> YamlParser.parse(yaml.getBytes(StandardCharsets.UTF_8), budget));
        }
    }
}
