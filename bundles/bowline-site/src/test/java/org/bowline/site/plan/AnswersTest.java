package org.bowline.site.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.site.file.Variable;
import org.bowline.spi.rest.Role;
import org.junit.jupiter.api.Test;

class AnswersTest {
    private static final List<Variable> VARIABLES = List.of(
            new Variable("ip", "", Variable.Type.ADDRESS, Optional.empty(), Optional.empty()),
            new Variable("disk", "", Variable.Type.TEXT, Optional.of("/mnt"), Optional.empty()),
            new Variable("host", "", Variable.Type.HOST, Optional.empty(), Optional.empty()),
            new Variable("key", "", Variable.Type.SECRET, Optional.empty(), Optional.empty()));

    @Test
    void onlyWhatWasEnteredAndIsNotSecretIsRemembered() {
        Answers answers = new Answers(
                VARIABLES, Map.of("ip", "192.0.2.1", "host", "a"), Map.of("ip", "192.0.2.2", "key", "hunter2"));

        assertThat(answers.problems(List.of("a"))).isEmpty();
        assertThat(answers.values(false)).isEqualTo(Map.of("ip", "192.0.2.2", "disk", "/mnt", "host", "a"));
        assertThat(answers.toRemember()).isEqualTo(Map.of("ip", "192.0.2.2"));
        assertThat(answers.toString()).doesNotContain("hunter2");
    }

    @Test
    void anInvalidEntryDoesNotFallBackToTheRememberedValue() {
        Answers answers =
                new Answers(VARIABLES, Map.of("ip", "192.0.2.1", "host", "renamed"), Map.of("ip", "x", "typo", "1"));

        assertThat(answers.problems(List.of("a")))
                .satisfiesExactly(
                        problem -> assertThat(problem).startsWith("ip"),
                        problem -> assertThat(problem).contains("renamed"),
                        problem -> assertThat(problem).contains("typo"));
    }

    @Test
    void aUrlWithAPasswordIsNeitherAcceptedNorQuoted() {
        Answers answers = new Answers(
                VARIABLES, Map.of("ip", "192.0.2.1", "host", "a"), Map.of("disk", "nfs://kim:hunter2@nas/backups"));

        assertThat(answers.problems(List.of("a")))
                .singleElement()
                .asString()
                .startsWith("disk")
                .doesNotContain("hunter2");
        assertThat(answers.toRemember()).isEmpty();
    }

    @Test
    void aRememberedValueIsForgottenOnceItsVariableIsSecret() {
        Map<String, String> remembered = Map.of("key", "was public", "ofAnotherPackage", "1");
        SiteHistory.State site = new SiteHistory.State(null, null, remembered, List.of("key"));

        SiteHistory.State next = site.started(null, new Answers(VARIABLES, remembered, Map.of()), Role.ADMIN);

        assertThat(next.variables()).containsOnlyKeys("ofAnotherPackage");
        assertThat(next.unconfirmed()).isEmpty();
    }

    @Test
    void aRememberedValueIsNotUsedOnceItsVariableIsSecret() {
        assertThat(new Answers(VARIABLES, Map.of("key", "was public"), Map.of()).values(true))
                .isEmpty();
    }
}
