package org.bowline.shell.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.bowline.base.shell.ShellFrame;
import org.bowline.cli.Main;
import org.bowline.shell.FakePairing;
import org.bowline.shell.link.HostsCommand;
import org.bowline.shell.link.JoinCommand;
import org.bowline.shell.link.TokenCommand;
import org.bowline.spi.shell.BowlineCommand;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.UsageException;
import org.bowline.testkit.AwaitDefaults;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the client in a separate process against a shell in this JVM. */
class ClientTest {
    private final FakePairing pairing = new FakePairing();
    private TestShell shell;

    /** Prints the length of a secret. */
    @Service
    @Command(scope = "test", name = "secret")
    public static final class SecretCommand extends BowlineCommand {
        @Override
        protected int run(CommandOutput out) throws IOException {
            out.line("length %d", out.promptSecret("Secret: ").length());
            return OK;
        }
    }

    /** Reads standard input to its end, and then asks for confirmation. */
    @Service
    @Command(scope = "test", name = "drain")
    public static final class DrainCommand extends BowlineCommand {
        @Override
        protected int run(CommandOutput out) throws IOException, UsageException {
            out.line("reading");
            System.in.readAllBytes();
            out.confirm(false, "Continue?");
            return OK;
        }
    }

    @BeforeEach
    void openShell(@TempDir Path base) throws Exception {
        shell = new TestShell(base);
        shell.install(List.of(HostsCommand.class, TokenCommand.class, JoinCommand.class, SecretCommand.class), pairing);
        shell.install(HangCommand.class);
        shell.install(DrainCommand.class);
    }

    @AfterEach
    void closeShell() throws Exception {
        shell.close();
    }

    @Test
    void oneCommandReturnsItsOutputAndItsCode() throws Exception {
        assertThat(client("", "host:list", "-o", "json").out()).contains("\"name\" : \"alpha\"");
        TestShell.Ran unknown = client("", "no:such");
        assertThat(unknown.code()).isEqualTo(127);
        assertThat(unknown.error()).startsWith("Command not found: no:such");
    }

    @Test
    void standardInputReachesACommandThatReadsIt() throws Exception {
        TestShell.Ran result = client(FakePairing.TOKEN + "\n", "link:join", "-y");

        assertThat(result.error()).isEmpty();
        assertThat(result.code()).isZero();
        assertThat(pairing.acts).containsExactly("link");
    }

    @Test
    void withoutATerminalStandardInputIsTheScript() throws Exception {
        TestShell.Ran result = client("echo one\necho two\n");

        assertThat(result.out()).isEqualTo("one\ntwo\n");
    }

    @Test
    void controlSequencesAreStrippedWithoutATerminal() throws Exception {
        String text = "é €\t[x]\n".repeat(200);

        assertThat(client("\u001B[1mbold\u001B[22m\u001B[?1h\u001B[38;5;1m" + text, "cat")
                        .out())
                .isEqualTo("bold" + text);
    }

    @Test
    void aFullDiskIsReportedButAClosedPipeIsNot() throws Exception {
        Process full =
                command("host:list").redirectOutput(new File("/dev/full")).start();
        TestShell.Ran cut = ended(full);
        Process unread = start(); // runs nothing until it has read the whole script
        unread.getInputStream().close();
        try (OutputStream script = unread.getOutputStream()) {
            script.write("host:list".getBytes(StandardCharsets.UTF_8));
        }

        assertThat(cut.error()).startsWith("bowline: the output is incomplete: ");
        assertThat(cut.code()).isEqualTo(1);
        assertThat(text(unread.getErrorStream())).isEmpty();
        assertThat(unread.waitFor()).isEqualTo(1);
    }

    @Test
    void withoutAnAgentTheClientExplainsHowToStartOne() throws Exception {
        shell.stopServer();

        TestShell.Ran result = client("", "host:list");

        assertThat(result.code()).isEqualTo(7);
        assertThat(result.error()).contains("no agent is listening").contains("bin/bowline-agent");
    }

    @Test
    void aWaitingClientIsNotifiedWhenTheShellStops() throws Exception {
        Process waiting = start("test:hang", "3");
        StringBuffer screen = pump(waiting.getInputStream());
        awaitText(screen, "hanging 3");

        shell.stopServer();

        assertThat(text(waiting.getErrorStream()))
                .startsWith("The agent is stopping")
                .contains("update:status --wait 300")
                .doesNotContain("killed");
        assertThat(waiting.waitFor()).isEqualTo(8);
        await().until(() -> HangCommand.ENDED.contains("3"));
    }

    @Test
    void anAbruptDisconnectIsReportedAsAPossibleKill() throws Exception {
        shell.stopServer();
        try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            server.bind(UnixDomainSocketAddress.of(shell.socket()));
            Process waiting = start("host:list");
            try (SocketChannel client = server.accept()) {
                assertThat(ShellFrame.read(client)).isPresent();
            }

            TestShell.Ran result = ended(waiting);
            assertThat(result.error()).contains("it was killed");
            assertThat(result.code()).isEqualTo(7);
        }
    }

    @Test
    void theTerminalIsRestoredAfterAnInteractiveSession() throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/script")), "util-linux is not installed");
        String line = "stty rows 41 cols 123; "
                + String.join(" ", java("-Dbowline.tty=io"))
                + " --base "
                + shell.base
                + "; echo code=$?; stty -a";
        Process process = new ProcessBuilder("script", "-qec", line, "/dev/null").start();
        StringBuffer screen = pump(process.getInputStream());
        OutputStream keys = process.getOutputStream();

        awaitText(screen, "@alpha()> ");
        type(keys, "echo size-$COLUMNS-$LINES\r");
        awaitText(screen, "size-123-41");
        type(keys, "test:hang 9\r");
        awaitText(screen, "hanging 9");
        type(keys, "\u0003");
        await().until(() -> HangCommand.ENDED.contains("9"));
        type(keys, "link:tok\t");
        awaitText(screen, "link:token");
        type(keys, "\r");
        awaitText(screen, FakePairing.TOKEN);
        type(keys, "\u0004");

        awaitText(screen, "code=0");
        assertThat(process.waitFor(AwaitDefaults.LIMIT.toSeconds(), TimeUnit.SECONDS))
                .isTrue();
        awaitText(screen, " icanon");
        awaitText(screen, " echo ");
    }

    @Test
    void aSecretIsNotEchoed() throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/script")), "util-linux is not installed");
        String line = String.join(" ", java("-Dbowline.tty=io")) + " --base " + shell.base + " test:secret; stty -a";
        Process process = new ProcessBuilder("script", "-qec", line, "/dev/null").start();
        StringBuffer screen = pump(process.getInputStream());

        awaitText(screen, "Secret: ");
        type(process.getOutputStream(), "hunter2\n");

        awaitText(screen, " echo ");
        assertThat(screen.toString()).contains("length 7").doesNotContain("hunter2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"abc\u0003", "\u0004"})
    void ctrlCAndCtrlDAtAPromptOfTheShellCancelTheCommand(String keys) throws Exception {
        try (TestClient client = TestClient.terminal(shell.socket())) {
            client.awaitScreen("> ");
            client.type("test:secret\r");
            client.awaitScreen("Secret: ");
            client.type(keys);
            client.awaitPrompt(2);

            assertThat(client.screen()).contains("Nothing was changed").doesNotContain("length");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "test:secret, Secret:, '', Nothing was changed",
        "test:secret, Secret:, half, Nothing was changed",
        "test:drain, reading, '', Add -y"
    })
    void ctrlDCancelsAPromptOfASingleCommandAndEndsItsInput(String command, String ready, String typed, String expected)
            throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/script")), "util-linux is not installed");
        String line = "%s --base %s %s; echo code=$?"
                .formatted(String.join(" ", java("-Dbowline.tty=io")), shell.base, command);
        Process process = new ProcessBuilder("script", "-qec", line, "/dev/null").start();
        StringBuffer screen = pump(process.getInputStream());

        awaitText(screen, ready);
        type(
                process.getOutputStream(),
                typed.isEmpty() ? "\u0004" : typed + "\u0004\u0004"); // the first sends the text

        awaitText(screen, "code=");
        assertThat(screen.toString()).contains(expected).doesNotContain("length");
    }

    private static void awaitText(StringBuffer screen, String text) {
        await("screen with " + text).until(() -> screen.indexOf(text) >= 0);
    }

    private static void type(OutputStream keys, String text) throws IOException {
        keys.write(text.getBytes(StandardCharsets.UTF_8));
        keys.flush();
    }

    private TestShell.Ran client(String input, String... words) throws Exception {
        Process process = start(words);
        try (OutputStream in = process.getOutputStream()) {
            in.write(input.getBytes(StandardCharsets.UTF_8));
        }
        return ended(process);
    }

    private Process start(String... words) throws Exception {
        return command(words).start();
    }

    private ProcessBuilder command(String... words) throws Exception {
        List<String> command = java("-Dbowline.tty=");
        command.addAll(List.of("--base", shell.base.toString()));
        command.addAll(List.of(words));
        return new ProcessBuilder(command);
    }

    private static TestShell.Ran ended(Process process) throws Exception {
        String out = text(process.getInputStream());
        String error = text(process.getErrorStream());
        return new TestShell.Ran(process.waitFor(), out, error);
    }

    private static String text(InputStream from) throws IOException {
        return new String(from.readAllBytes(), StandardCharsets.UTF_8);
    }

    private static List<String> java(String option) throws Exception {
        Path classes = Path.of(
                Main.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        return new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                option,
                "-cp",
                classes.toString(),
                Main.class.getName()));
    }

    private static StringBuffer pump(InputStream from) {
        StringBuffer text = new StringBuffer();
        Thread pump = new Thread(
                () -> {
                    try (from) {
                        byte[] bytes = new byte[4096];
                        for (int n = from.read(bytes); n >= 0; n = from.read(bytes)) {
                            text.append(new String(bytes, 0, n, StandardCharsets.UTF_8));
                        }
                    } catch (IOException e) {
                        text.append(e);
                    }
                },
                "test-screen");
        pump.setDaemon(true);
        pump.start();
        return text;
    }
}
