package org.bowline.shell.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Manager;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.apache.karaf.shell.impl.action.command.ManagerImpl;
import org.bowline.api.Refusal;
import org.bowline.shell.server.TestShell.Ran;
import org.bowline.spi.rest.Role;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.DetailCommand;
import org.bowline.testkit.AwaitDefaults;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the commands of a plug-in, which can be registered and unregistered at any time. */
class ModuleCommandsTest {
    @AutoClose
    private TestShell shell;

    private Manager plugin;

    /** A command in a scope that is unknown to the shell. */
    @Service
    @Command(scope = "acme", name = "greet")
    public static final class GreetCommand extends DetailCommand {
        @Argument(multiValued = true)
        List<String> words;

        @Override
        protected int run(CommandOutput out) throws Exception {
            String name = required(words, "name");
            if (name.startsWith("@")) {
                open(name).close();
            }
            print(out, Map.of("name", name), () -> out.line("Hello, %s", name));
            return OK;
        }
    }

    @BeforeEach
    void openShell(@TempDir Path base) throws Exception {
        shell = new TestShell(base);
        plugin = new ManagerImpl(shell.factory, shell.factory);
    }

    @Test
    void aPluginCommandWorksRemotelyUntilItIsRemoved() throws Exception {
        plugin.register(GreetCommand.class);

        assertThat(remotely("acme:greet", "ann")).isEqualTo(new Ran(0, "Hello, ann\n", ""));
        assertThat(remotely("acme:greet", "ann", "-o=yaml").out()).isEqualTo("name: \"ann\"\n");
        assertThat(remotely("help", "acme:greet").out()).contains("--output");

        plugin.unregister(GreetCommand.class);

        assertThat(remotely("acme:greet", "ann").code()).isEqualTo(127);
        assertThat(shell.run("", "acme:greet", "ann").code()).isEqualTo(127);
        assertThat(remotely("help").out()).contains("help COMMAND").doesNotContain("acme");
    }

    @Test
    void aRemoteClientCannotUseKarafCommandsScriptsOrFiles() throws Exception {
        plugin.register(GreetCommand.class);
        shell.install(HangCommand.class); // a plain Karaf action
        String file = "@" + shell.base.resolve("etc/org.apache.karaf.shell.cfg");

        for (String line : List.of("shell:echo", "echo", "test:hang", "acme:greet ann; echo", "acme:greet ann")) {
            assertThat(remotely(line).code()).as(line).isEqualTo(2);
        }
        assertThat(remotely("help", "shell:echo").code()).isEqualTo(2);
        assertThat(remotely("acme:greet", file).code()).isEqualTo(2);
        assertThat(shell.run("", "acme:greet", file).code()).isZero();
    }

    @Test
    void aMissingCommandIsReportedAsBeingUpdatedDuringAnUpdate() throws Exception {
        shell.ofServer.add((Supplier<?>) () -> Map.of("updating", "true", "trouble", ""));

        for (Ran result :
                List.of(shell.run("", "acme:greet", "ann"), shell.run("", "acme:greet"), remotely("acme:greet"))) {
            assertThat(result.code()).isEqualTo(7);
            assertThat(result.error()).contains(Refusal.BEING_UPDATED.title(), "acme:greet");
        }
        try (TestClient client = TestClient.terminal(shell.socket())) {
            client.awaitScreen("> ");
            client.type("acme:greet ann\r");
            client.awaitScreen(Refusal.BEING_UPDATED.title());
        }
    }

    @Test
    void theShellWaitsForCommandsThatAreRegisteredLateInStartup() throws Exception {
        shell.stopServer();
        shell.open(AwaitDefaults.LIMIT);

        try (TestClient client = TestClient.command(shell.socket(), "", "\"acme:greet\", \"ann\"")) {
            plugin.register(GreetCommand.class);

            assertThat(client.awaitExit()).isZero();
        }
    }

    private Ran remotely(String... words) throws Exception {
        return shell.runRemotely(Role.ADMIN, words);
    }
}
