package org.bowline.networkpolicy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * The driver removes the plug-in on its own thread when the host leaves the cluster. A later cluster must start clean.
 */
@EnabledOnOs(OS.LINUX)
class CniPluginTest {
    @TempDir
    Path directory;

    @Test
    void aRulesetThatArrivesAfterTheRemovalLeavesNoState() {
        Path state = directory.resolve("state");
        CniPlugin removed = new CniPlugin(directory.resolve("plugin"), state);

        assertThatIOException().isThrownBy(() -> removed.apply(Ruleset.CLEAR));

        assertThat(state).doesNotExist();
    }

    @Test
    void aScriptThatIsRemovedWhileItRunsLeavesNoState() throws IOException {
        // The temporary directory may be mounted with noexec, or have a space in its path.
        Path work = Files.createTempDirectory(Path.of("target"), "cni-plugin");
        Path state = work.resolve("state");
        String removedAtItsStart =
                CniPlugin.SCRIPT.replace("state=" + CniPlugin.STATE, "rm \"$0\"; state='" + state + "'");
        Path script = work.resolve("plugin");
        Files.writeString(script, removedAtItsStart);
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));

        assertThatIOException()
                .isThrownBy(() -> new CniPlugin(script, state).apply(Ruleset.CLEAR))
                .withMessageContaining("has been removed");

        assertThat(state).doesNotExist();
    }
}
