package org.bowline.driver.kubernetes.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.bowline.api.cluster.LogPage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ApiAuditLogTest {
    private final ApiAuditLog log;

    ApiAuditLogTest(@TempDir Path directory) {
        log = new ApiAuditLog(directory.resolve("audit.log"));
    }

    private static String event(String uri) {
        return """
                {"kind":"Event","requestURI":"%s","verb":"get","user":{"username":"ann","groups":[]},\
                "sourceIPs":["203.0.113.1","192.0.2.7"],"responseStatus":{"code":403},"stageTimestamp":"noon"}
                """.formatted(uri);
    }

    private void append(String text) throws IOException {
        Files.writeString(log.file(), text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    @Test
    void aSummaryHasTheRealAddressAndNoQuery() throws IOException {
        assertThat(log.read(1, "")).isEqualTo(LogPage.EMPTY);
        append(event("/old").repeat(10_000) + event("/exec?command=password"));

        assertThat(log.read(1, "").lines()).containsExactly("noon 192.0.2.7 ann 403 get /exec");
    }

    @Test
    void aCursorContinuesAfterAPartialEventAndARotation() throws IOException {
        append(event("/a") + event("/b").substring(0, 30));
        LogPage first = log.read(10, "");
        append(event("/b").substring(30));
        LogPage second = log.read(10, first.cursor());
        Files.move(log.file(), log.file().resolveSibling("rotated.log"));
        append(event("/c").repeat(3));

        assertThat(first.lines()).singleElement().asString().endsWith("/a");
        assertThat(second.lines()).singleElement().asString().endsWith("/b");
        assertThat(log.read(10, second.cursor()).lines()).hasSize(3);
    }
}
