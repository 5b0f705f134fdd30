package org.bowline.shell.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.bowline.shell.command.UsageException;
import org.bowline.testkit.Fuzz;
import org.junit.jupiter.api.Test;

class SettingsBackupTest {
    private static String backup(String fields) {
        return "{\"bowlineSettings\":1,\"host\":\"a\",\"group\":{\"bowline.proxy\":" + fields + "},\"own\":{}}";
    }

    @Test
    void nullsAndAmplifyingTextsAreRefused() throws UsageException {
        assertThat(SettingsBackup.read(backup("{\"user\":[\"x\"]}")).group()).containsOnlyKeys("bowline.proxy");

        for (String text : List.of(
                "null",
                backup("null"),
                backup("{\"user\":null}"),
                backup("{\"user\":[null]}"),
                backup("{\"user\":[" + "1,".repeat(1_000_000) + "1]}"),
                backup("{}},\"other\":{\"a\":" + "[".repeat(100) + "]".repeat(100)))) {
            assertThatThrownBy(() -> SettingsBackup.read(text)).isInstanceOf(UsageException.class);
        }
    }

    @Test
    void anyText() {
        Fuzz.feed(
                bytes -> {
                    try {
                        return SettingsBackup.read(new String(bytes, StandardCharsets.UTF_8))
                                .forHost(List.of());
                    } catch (UsageException e) {
                        throw new IOException(e);
                    }
                },
                backup("{\"user\":[\"x\"]}").getBytes(StandardCharsets.UTF_8));
    }
}
