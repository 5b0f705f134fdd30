package org.bowline.registry.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.registry.api.ImageRegistry;
import org.bowline.testkit.CommandRunner;
import org.bowline.testkit.CommandRunner.Result;
import org.junit.jupiter.api.Test;

class RegistryCommandTest {
    private static final ImageRegistry.Mirror PODMAN =
            new ImageRegistry.Mirror("podman", "/etc/containers/bowline.conf", "[[registry]]\n", "No restart needed.");

    private final List<String> written = new ArrayList<>();
    private Optional<String> problem = Optional.empty();

    private final CommandRunner shell = new CommandRunner(List.of(RegistryCommand.class), new ImageRegistry() {
        @Override
        public View view() {
            return new View("127.0.0.1:5082", problem, true, List.of(PODMAN));
        }

        @Override
        public Mirror write(String engine, Actor actor) {
            written.add(engine);
            return PODMAN;
        }
    });

    @Test
    void theFileOfAnEngineIsPrintedAndWrittenOnlyOnRequest() throws Exception {
        assertThat(shell.run("content:registry", "podman").out()).isEqualTo(PODMAN.text());
        assertThat(shell.run("content:registry", "lxc", "--write").code()).isEqualTo(2);
        assertThat(shell.run("content:registry", "podman", "--write", "-o", "xml")
                        .code())
                .isEqualTo(2);
        assertThat(written).isEmpty();

        assertThat(shell.run("content:registry", "podman", "--write").code()).isZero();
        assertThat(written).containsExactly("podman");
    }

    @Test
    void aRegistryThatIsDownIsReported() throws Exception {
        problem = Optional.of("The port is taken.");

        Result result = shell.run("content:registry");

        assertThat(result.code()).isEqualTo(9);
        assertThat(result.error()).contains("The port is taken.");
    }
}
