package org.bowline.spi.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.karaf.shell.api.console.Session;
import org.apache.karaf.shell.api.console.Terminal;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Checks that text from other hosts cannot inject escape sequences, even when colours are enabled. */
class CommandOutputTest {
    private static final String EVIL = "b\u001B[31mx\u009b2J\u001B[0m";
    private static final String SANITIZED = "b?[31mx?2J?[0m";

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream error = new ByteArrayOutputStream();
    private final List<String> prompts = new ArrayList<>();
    private final CommandOutput screen = new CommandOutput(session(), stream(out), stream(error));

    private static PrintStream stream(ByteArrayOutputStream to) {
        return new PrintStream(to, true, StandardCharsets.UTF_8);
    }

    /** Returns a colour terminal session in which the user always answers yes. */
    private Session session() {
        ShellClient client = (ShellClient) Proxy.newProxyInstance(
                ShellClient.class.getClassLoader(), new Class<?>[] {ShellClient.class}, (self, method, args) -> true);
        return (Session) Proxy.newProxyInstance(
                Session.class.getClassLoader(),
                new Class<?>[] {Session.class},
                (self, method, args) -> switch (method.getName()) {
                    case "get" -> client;
                    case "getTerminal" -> terminal();
                    case "readLine" -> answer((String) args[0]);
                    default -> null;
                });
    }

    private static @Nullable Object terminal() {
        return Proxy.newProxyInstance(
                Terminal.class.getClassLoader(), new Class<?>[] {Terminal.class}, (self, method, args) -> null);
    }

    private String answer(String prompt) {
        prompts.add(prompt);
        return "y";
    }

    private static String text(ByteArrayOutputStream from) {
        return from.toString(StandardCharsets.UTF_8);
    }

    @Test
    void linesAreSanitizedButKeepTheirColours() {
        screen.line("%s is %s", EVIL, ColouredText.state(EVIL, true, false));
        screen.line(EVIL);
        screen.warn(EVIL);

        assertThat(text(out)).isEqualTo(SANITIZED + " is \u001B[32m" + SANITIZED + "\u001B[0m\n" + SANITIZED + "\n");
        assertThat(text(error)).isEqualTo(SANITIZED + "\n");
    }

    @Test
    void refusalsAreSanitized() {
        screen.refused(new RefusedException(Refusal.NOT_FOUND, EVIL));

        assertThat(text(error)).startsWith("\u001B[31m" + Refusal.NOT_FOUND.title() + "\u001B[0m: " + SANITIZED);
    }

    @Test
    void aRepeatedColumnIsPrintedOnce() throws Exception {
        Table<String> listing = new Table<String>().column("name", row -> row);

        listing.print(screen, "csv", "name,name,NAME", true, List.of("alpha"), "");

        assertThat(text(out)).isEqualTo("alpha\n");
    }

    @Test
    void tableCellsAreSanitizedAndStayOnOneLine() throws Exception {
        Table<String> listing = new Table<String>()
                .column("name", row -> row + "\n\t")
                .column("state", row -> ColouredText.state(row, true, false));

        listing.print(screen, "table", null, false, List.of(EVIL), "");
        listing.print(screen, "table", null, true, List.of(EVIL), "");
        listing.print(screen, "csv", null, true, List.of(EVIL), "");

        String painted = "\u001B[32m" + SANITIZED + "\u001B[0m";
        assertThat(text(out).lines().skip(1))
                .containsExactly(
                        SANITIZED + "??  " + painted,
                        SANITIZED + "??\t" + SANITIZED,
                        "\"" + SANITIZED,
                        "\t\"," + SANITIZED);
    }

    @Test
    void csvCellsCannotBeFormulas() throws Exception {
        Table<String> listing = new Table<String>().column("name", row -> row);
        List<String> rows = List.of("=1+1", "+cmd", "@sum", "-2+3", "-5", "-", "a=b", "=a,b");

        listing.print(screen, "csv", null, true, rows, "");

        assertThat(text(out).lines())
                .containsExactly("'=1+1", "'+cmd", "'@sum", "'-2+3", "-5", "-", "a=b", "\"'=a,b\"");
    }

    @Test
    void jsonAndYamlEscapeControlCharacters() throws Exception {
        screen.tree("json", Map.of("a", EVIL));
        screen.tree("yaml", Map.of(EVIL, EVIL));

        String escaped = "\"b\\u001B[31mx\\u009b2J\\u001B[0m\"";
        assertThat(text(out)).isEqualTo("{\n  \"a\" : " + escaped + "\n}\n" + escaped + ": " + escaped + "\n");
    }

    @Test
    void promptsAndUsageErrorsAreSanitized() throws Exception {
        screen.confirm(false, "Unlink " + EVIL + "?");

        assertThat(prompts).containsExactly("Unlink " + SANITIZED + "? [y/N] ");
        assertThatThrownBy(() -> {
                    throw new UsageException(EVIL);
                })
                .hasMessage(SANITIZED);
    }

    @Test
    void completionOmitsWordsWithControlCharacters() {
        assertThat(Stream.of("beta", EVIL, "a\nb", "\u202Egnp").filter(TerminalSanitizer::isSafe))
                .containsExactly("beta");
    }
}
