package org.bowline.monitoring.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.bowline.api.cluster.LogPage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AgentLogTest {
    private static final String SETUP =
            "First run: set up this host in its Local UI with the setup code k7qx-m2vr-w9zd-p4ht";

    private Path file;
    private AgentLog log;

    @BeforeEach
    void create(@TempDir Path folder) {
        file = folder.resolve("bowline.log");
        log = new AgentLog(file);
    }

    private void append(String text) throws IOException {
        Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    @Test
    void aCursorReturnsTheNextCompleteLines() throws IOException {
        append("one\ntwö\nthree\nfo");
        LogPage first = log.page(2, "");
        LogPage none = log.page(9, first.cursor());
        append("ur\nfive\n");

        assertThat(first.lines()).containsExactly("twö", "three");
        assertThat(none.lines()).isEmpty();
        assertThat(log.page(9, none.cursor()).lines()).containsExactly("four", "five");
    }

    @Test
    void aLogThatWasRolledOverIsReadFromItsBeginning() throws IOException {
        append("old\n");
        String cursor = log.page(9, "").cursor();
        Files.move(file, file.resolveSibling("bowline.log.1"));
        append("new and longer\n");

        assertThat(log.page(9, cursor).lines()).containsExactly("new and longer");
        assertThat(log.tail(100)).isEqualTo("old\nnew and longer\n");
    }

    @Test
    void noCursorOrLimitRevealsPartOfTheSetupCode() throws IOException {
        append(SETUP + "\nnext\n");
        String prefix = log.page(0, "").cursor().replaceFirst("[0-9]+$", "");

        for (int offset = 0; offset < SETUP.length() + 10; offset++) {
            assertThat(log.page(9, prefix + offset).lines() + log.tail(offset)).doesNotContain("k7qx", "p4ht", "ht\n");
        }
        assertThat(log.page(9, "").lines()).first().asString().endsWith("setup code (hidden)");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "got bowline_AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA-_ here | got (hidden) here",
                "join eyJ2IjoxLCJpcCI6WyIxOTIuMC4yLjEwIl0= | join (hidden)",
                "hash $argon2id$v=19$m=1,t=2$c2FsdA$aGFzaA | hash (hidden)",
                "-----BEGIN EC PRIVATE KEY-----\\nMHc= | -----BEGIN EC PRIVATE KEY-----(hidden)",
                "Authorization: Bearer abc | Authorization: Bearer (hidden)",
                "via http://ann:pw@proxy:3128 now | via http://(hidden)@proxy:3128 now",
                "[\"https://chat.example/hooks/key\"] | [\"https://chat.example/(hidden)\"]",
                "dbPassword=abc user=ann | dbPassword=(hidden) user=ann",
                "{\"token\" : \"abc\", \"a\": 1} | {\"token\" : \"(hidden)\", \"a\": 1}",
                "The token expired; use https://192.0.2.1:5080 | The token expired; use https://192.0.2.1:5080"
            })
    void whatLooksLikeASecretIsHidden(String written, String shown) throws IOException {
        append(written + "\n");

        assertThat(log.page(1, "").lines()).containsExactly(shown);
    }
}
