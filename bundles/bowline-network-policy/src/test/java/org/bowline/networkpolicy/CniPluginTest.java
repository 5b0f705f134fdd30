package org.bowline.networkpolicy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.bowline.base.process.SystemProgram;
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
        Installation plugin = install(CniPlugin.SCRIPT.replace("set -eu", "set -eu; rm \"$0\""));

        assertThatIOException().isThrownBy(plugin::applyRuleset).withMessageContaining("has been removed");

        assertThat(plugin.state()).doesNotExist();
    }

    @Test
    void theRemovalDeletesTheScriptAndItsState() throws IOException {
        Installation plugin = install(CniPlugin.SCRIPT);
        plugin.applyRuleset();
        assertThat(plugin.state().resolve("ruleset")).hasContent(Ruleset.CLEAR);

        plugin.remove();

        assertThat(plugin.script().getParent()).isEmptyDirectory();
    }

    @Test
    void aRemovalThatIsKilledOnceTheScriptIsGoneLeavesNoRules() throws IOException {
        Installation plugin = install(CniPlugin.SCRIPT.replace("rm \"$0\"", "rm \"$0\"; kill -9 $$"));
        plugin.applyRuleset();
        Path address = Files.writeString(plugin.state().resolve("addresses/10.244.0.2"), "c uid shop 10.244.0.2");

        assertThatIOException().isThrownBy(plugin::remove);

        assertThat(plugin.script()).doesNotExist();
        assertThat(plugin.state().resolve("ruleset")).doesNotExist();
        assertThat(address).doesNotExist();
    }

    @Test
    void aRulesetThatArrivesAfterAKilledRemovalIsNotLeftBehind() throws IOException {
        Installation plugin = install(CniPlugin.SCRIPT.replace("rm \"$0\"", "rm \"$0\"; kill -9 $$"));
        assertThatIOException().isThrownBy(plugin::remove);

        assertThatIOException().isThrownBy(plugin::applyRuleset);

        assertThat(plugin.state().resolve("ruleset")).doesNotExist();
    }

    /** Installs a script with its own state, and without nft, which needs root. */
    private static Installation install(String text) throws IOException {
        // The temporary directory may be mounted with noexec, or have a space in its path.
        Path work = Files.createTempDirectory(Path.of("target"), "cni-plugin");
        Path state = work.resolve("state");
        Path script = work.resolve("plugin");
        Files.writeString(script, text.replace("state=" + CniPlugin.STATE, "nft() { :; }; state='" + state + "'"));
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
        return new Installation(script, state);
    }

    private record Installation(Path script, Path state) {
        void applyRuleset() throws IOException {
            new CniPlugin(script, state).apply(Ruleset.CLEAR);
        }

        void remove() throws IOException {
            SystemProgram.run("nft", List.of(script.toString(), "remove"), code -> false);
        }
    }
}
