package org.bowline.spi.shell;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.felix.service.command.Process;
import org.apache.karaf.shell.api.console.Session;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.spi.rest.ApiJson;
import org.jline.reader.EndOfFileException;
import org.jline.reader.UserInterruptException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Prints a command's output and prompts the user for input. Each invocation has its own instance. */
public final class CommandOutput {
    private static final String[] UNITS = {"B", "KiB", "MiB", "GiB", "TiB"};
    private static final String PLAIN = "\u001B[0m";
    private static final int MAX_INPUT_LINE = 1 << 18; // characters

    private final Session session;
    private final ShellClient client;
    private final PrintStream out;
    private final PrintStream error;
    private final Map<Object, String> lastProgress = new HashMap<>(); // the last progress line for each subject
    private @Nullable BufferedReader in; // reused, because it may have buffered the next line

    /** Prints to the current standard streams of the running command. */
    CommandOutput(Session session) {
        this(session, System.out, System.err);
    }

    CommandOutput(Session session, PrintStream out, PrintStream error) {
        this.session = session;
        this.client = client(session);
        this.out = out;
        this.error = error;
    }

    static ShellClient client(Session session) {
        return session.get(ShellClient.VARIABLE) instanceof ShellClient client ? client : new ShellClient() {};
    }

    /** Whether standard input is a terminal, so that the user can answer prompts. */
    public boolean isInteractive() {
        return client.isInteractive() && isSessionStream(0);
    }

    /** Whether standard output is a terminal, not a pipe or a file. */
    public boolean terminal() {
        return client.terminal() && isSessionStream(1);
    }

    /**
     * Returns standard output for binary data. Do not close it.
     *
     * @throws UsageException if the output goes to a terminal or is piped to another command in this shell
     */
    public OutputStream binary() throws UsageException {
        return client.binary()
                .filter(bytes -> !client.terminal() && isSessionStream(1))
                .orElseThrow(() -> new UsageException("Specify a file with -o, or redirect bowline's output."));
    }

    /** Whether the stream is connected directly to the session, rather than to a pipe within the shell. */
    private static boolean isSessionStream(int stream) {
        Process process = Process.Utils.current();
        return process == null || process.isTty(stream);
    }

    /**
     * Keeps the user's wait going if this agent restarts. The client then reconnects and runs the given command, whose
     * exit code counts. A script or an interactive session ends as usual. Never blocks for long.
     *
     * @param command the words of a command that changes nothing, such as {@code update:status --wait 600}. If the
     *     running command has the same name, it is repeated with its own options
     * @since 1.1
     */
    public void resumeWith(String... command) {
        client.resumeWith(List.of(command));
    }

    /** Returns the user running the command, for the audit log. */
    public Actor actor() {
        return new Actor(session.get("USER") instanceof String user ? user : "local", "shell");
    }

    /**
     * Returns the user's {@linkplain org.bowline.api.rest.Accounts#hasLostRole account id}, or empty on the host's own
     * command line.
     */
    public Optional<String> account() {
        return session.get("ACCOUNT") instanceof String id && !id.isEmpty() ? Optional.of(id) : Optional.empty();
    }

    /**
     * Formats a value for display. Enums are written as in the REST API, lists are separated by spaces, and reasons
     * include their fix. Null and an empty Optional become an empty string.
     */
    public static String text(@Nullable Object value) {
        return switch (value) {
            case null -> "";
            case Optional<?> optional -> text(optional.orElse(null));
            case ColouredText coloured -> text(coloured.value());
            case Enum<?> word -> ApiJson.MAPPER.valueToTree(word).asString("");
            case Boolean yes -> yes ? "yes" : "no";
            case Collection<?> values ->
                values.stream().map(CommandOutput::text).collect(Collectors.joining(" "));
            case Map<?, ?> map ->
                new TreeMap<>(map)
                        .entrySet().stream()
                                .map(entry -> entry.getKey() + " " + entry.getValue())
                                .collect(Collectors.joining(", "));
            case Reason reason -> sentence(reason.title() + ": " + reason.detail(), reason.fix());
            default -> value.toString();
        };
    }

    /** Formats a number of bytes for display, such as {@code 1.5 MiB}. */
    public static String size(long bytes) {
        double value = bytes;
        int unit = 0;
        while (value >= 1024 && unit < UNITS.length - 1) {
            value /= 1024;
            unit++;
        }
        return unit == 0 ? bytes + " B" : String.format(Locale.ROOT, "%.1f %s", value, UNITS[unit]);
    }

    /** Returns "yes" if the action is allowed, or "no" followed by the reason. */
    public static String describePermission(Optional<Reason> obstacle) {
        return obstacle.map(reason -> "no: " + reason.detail()).orElse("yes");
    }

    /** Formats a state as the Local UI does, such as {@code InProgress}. */
    public static String title(Enum<?> state) {
        return Arrays.stream(state.name().split("_"))
                .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
                .collect(Collectors.joining());
    }

    /** Joins a problem and its fix into one line. */
    public static String sentence(String detail, String fix) {
        return detail + (detail.endsWith(".") ? " " : ". ") + fix;
    }

    /**
     * Prints one line.
     *
     * @param text a trusted format string; printed literally if there are no values
     * @param values any values that {@link #text} accepts
     */
    public void line(String text, Object... values) {
        out.println(values.length == 0 ? TerminalSanitizer.text(text) : formatted(text, values));
    }

    /**
     * Prints a progress line on standard error, so that standard output contains only the command's result.
     *
     * @param text a trusted format string
     * @param values any values that {@link #text} accepts
     */
    public void progress(String text, Object... values) {
        error.println(formatted(text, values));
    }

    /** Prints a progress line for a subject, such as a host. Consecutive duplicate lines are skipped. */
    public void progressOf(Object subject, String text, Object... values) {
        String line = formatted(text, values);
        if (!line.equals(lastProgress.put(subject, line))) {
            error.println(line);
        }
    }

    private String formatted(String text, Object... values) {
        return text.formatted(Arrays.stream(values)
                .map(value -> value instanceof Number // %d and %f need the number itself
                        ? value
                        : value instanceof ColouredText ? cell(value) : TerminalSanitizer.text(text(value)))
                .toArray());
    }

    /** Formats a value as a table cell, with its colour. */
    String cell(@Nullable Object value) {
        if (value instanceof Optional<?> optional) {
            return cell(optional.orElse(null));
        }
        String text = TerminalSanitizer.cell(text(value));
        if (value instanceof ColouredText coloured && !text.isEmpty() && client.colours() && terminal()) {
            return coloured.colour() + text + PLAIN;
        }
        return text;
    }

    /** Prints cells that have already been escaped. */
    void row(String cells) {
        out.println(cells);
    }

    /** Prints a record, or a tree of records, as JSON or YAML. */
    void tree(String format, Object value) {
        JsonNode tree = ApiJson.MAPPER.valueToTree(value);
        out.print(
                TerminalSanitizer.quoted(format.equals("yaml") ? YamlOutput.text(tree) : tree.toPrettyString() + "\n"));
    }

    static void requireFormat(String format, String... known) throws UsageException {
        if (!List.of(known).contains(format)) {
            throw new UsageException(
                    "Unknown output format " + format + ". Use one of: " + String.join(", ", known) + ".");
        }
    }

    /** Prints a warning on standard error. */
    public void warn(String text) {
        error.println(TerminalSanitizer.text(text));
    }

    /** Prints a refusal and its fix on standard error. */
    void refused(RefusedException refused) {
        Reason reason = refused.reason();
        String title = TerminalSanitizer.cell(reason.title());
        error.println((client.colours() ? ColouredText.RED + title + PLAIN : title)
                + TerminalSanitizer.text(": " + reason.detail() + "\n" + reason.fix()));
    }

    /**
     * Asks the user to confirm a change. If the user declines, the command is aborted with exit code 1.
     *
     * @param yes the value of the {@code -y} option, which skips the prompt
     * @throws UsageException if standard input is not a terminal
     */
    public void confirm(boolean yes, String question) throws IOException, UsageException {
        if (yes) {
            return;
        }
        if (!isInteractive()) {
            throw new UsageException(question + " Cannot ask for confirmation without a terminal. Add -y to confirm.");
        }
        String answer = prompt(question + " [y/N] ").toLowerCase(Locale.ROOT);
        if (!answer.equals("y") && !answer.equals("yes")) {
            throw new Declined();
        }
    }

    /** This exception is unchecked so that it propagates through the command to {@link BowlineCommand#execute}. */
    static final class Declined extends RuntimeException {}

    /**
     * Reads a line of typed or piped input. The prompt is shown only in a terminal. Ctrl-C or Ctrl-D aborts the command
     * with exit code 1 and reports that nothing was changed, so prompt before you change anything.
     *
     * @return the line without surrounding white space; empty at the end of piped input
     */
    public String prompt(String question) throws IOException {
        return prompt(question, null);
    }

    /** Like {@link #prompt}, but hides the typed input. */
    public String promptSecret(String question) throws IOException {
        return prompt(question, '*');
    }

    private String prompt(String question, @Nullable Character mask) throws IOException {
        String prompt = TerminalSanitizer.text(question);
        if (session.getTerminal() != null && isSessionStream(0)) {
            try {
                return stripped(session.readLine(prompt, mask));
            } catch (UserInterruptException | EndOfFileException e) {
                throw new Declined(); // the user pressed Ctrl-C or Ctrl-D
            }
        }
        if (isInteractive()) {
            if (mask != null) {
                client.hideInput();
            }
            error.print(prompt);
            error.flush();
        }
        if (in == null) {
            in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        }
        return stripped(readLine(in));
    }

    /** Reads a line of limited length, so that a remote client cannot exhaust the heap. */
    private String readLine(BufferedReader from) throws IOException {
        StringBuilder line = new StringBuilder();
        boolean typed = isInteractive(); // false once the input has ended
        int next = from.read();
        for (; next >= 0 && next != '\n'; next = from.read()) {
            if (line.length() == MAX_INPUT_LINE) {
                throw new RefusedException(Refusal.REQUEST_TOO_LARGE, "The input line is too long");
            }
            line.append((char) next);
        }
        if (next < 0 && typed) {
            throw new Declined(); // the user pressed Ctrl-D, possibly after a part of the answer
        }
        return line.toString();
    }

    private static String stripped(@Nullable String line) {
        return line == null ? "" : line.strip();
    }
}
