package org.bowline.spi.shell;

import com.fasterxml.jackson.databind.JsonNode;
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
import org.bowline.api.RefusedException;
import org.bowline.spi.rest.ApiJson;
import org.jline.reader.EndOfFileException;
import org.jline.reader.UserInterruptException;
import org.jspecify.annotations.Nullable;

/** Prints what a command answers, and asks its user. For one run of one command. */
public final class CommandOutput {
    private static final String[] UNITS = {"B", "KiB", "MiB", "GiB", "TiB"};
    private static final String PLAIN = "\u001B[0m";

    private final Session session;
    private final ShellClient client;
    private final PrintStream out;
    private final PrintStream error;
    private final Map<Object, String> told = new HashMap<>(); // the last line of progress of each thing
    private @Nullable BufferedReader in; // kept, as it may hold the next line already

    /** Prints to what the running command's standard streams are now. */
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

    /** Whether somebody is there to answer. */
    public boolean answers() {
        return client.answers() && isOfSession(0);
    }

    /** Whether standard output is a terminal, not a pipe or a file. */
    public boolean terminal() {
        return client.terminal() && isOfSession(1);
    }

    /**
     * Standard output for bytes of any kind. Do not close it.
     *
     * @throws UsageException if a terminal or another command of this shell reads it
     */
    public OutputStream binary() throws UsageException {
        return client.binary()
                .filter(bytes -> !client.terminal() && isOfSession(1))
                .orElseThrow(() -> new UsageException("Name a file with -o, or redirect the output of bin/bowline."));
    }

    /** Whether this stream is the session's own: within a pipe of the shell it is not. */
    private static boolean isOfSession(int stream) {
        Process process = Process.Utils.current();
        return process == null || process.isTty(stream);
    }

    /** Who runs the command, for the audit. */
    public Actor actor() {
        return new Actor(session.get("USER") instanceof String user ? user : "local", "shell");
    }

    /**
     * A value as people read it: enums as in the JSON of REST, lists with blanks, reasons with their fix, and nothing
     * for null and an empty Optional.
     */
    public static String text(@Nullable Object value) {
        if (value == null) {
            return "";
        } else if (value instanceof Optional<?> optional) {
            return text(optional.orElse(null));
        } else if (value instanceof ColouredText coloured) {
            return text(coloured.value());
        } else if (value instanceof Enum<?> word) {
            return ApiJson.MAPPER.valueToTree(word).asText();
        } else if (value instanceof Boolean yes) {
            return yes ? "yes" : "no";
        } else if (value instanceof Collection<?> values) {
            return values.stream().map(CommandOutput::text).collect(Collectors.joining(" "));
        } else if (value instanceof Map<?, ?> map) {
            return new TreeMap<>(map)
                    .entrySet().stream()
                            .map(entry -> entry.getKey() + " " + entry.getValue())
                            .collect(Collectors.joining(", "));
        } else if (value instanceof Reason reason) {
            return sentence(reason.title() + ": " + reason.detail(), reason.fix());
        }
        return value.toString();
    }

    /** A number of bytes as people read it, such as {@code 1.5 MiB}. */
    public static String size(long bytes) {
        double value = bytes;
        int unit = 0;
        while (value >= 1024 && unit < UNITS.length - 1) {
            value /= 1024;
            unit++;
        }
        return unit == 0 ? bytes + " B" : String.format(Locale.ROOT, "%.1f %s", value, UNITS[unit]);
    }

    /** Whether something is allowed, or why not. */
    public static String allowed(Optional<Reason> obstacle) {
        return obstacle.map(reason -> "no: " + reason.detail()).orElse("yes");
    }

    /** A state as the Local UI shows it, such as {@code InProgress}. */
    public static String title(Enum<?> state) {
        return Arrays.stream(state.name().split("_"))
                .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
                .collect(Collectors.joining());
    }

    /** What is wrong, and what to do about it, in one line. */
    public static String sentence(String detail, String fix) {
        return detail + (detail.endsWith(".") ? " " : ". ") + fix;
    }

    /**
     * Prints one line.
     *
     * @param text a format of our own; without values just what is to be printed
     * @param values that {@link #text} takes
     */
    public void line(String text, Object... values) {
        out.println(values.length == 0 ? TerminalSanitizer.text(text) : formatted(text, values));
    }

    /**
     * Prints a line about the progress on standard error, so that standard output stays what the command answers.
     *
     * @param text a format of our own
     * @param values that {@link #text} takes
     */
    public void progress(String text, Object... values) {
        error.println(formatted(text, values));
    }

    /** Prints progress of one thing, such as a host, unless its last line was the same. */
    public void progressOf(Object thing, String text, Object... values) {
        String line = formatted(text, values);
        if (!line.equals(told.put(thing, line))) {
            error.println(line);
        }
    }

    private String formatted(String text, Object... values) {
        return text.formatted(Arrays.stream(values)
                .map(value -> value instanceof Number // formats ask for them as they are
                        ? value
                        : value instanceof ColouredText ? cell(value) : TerminalSanitizer.text(text(value)))
                .toArray());
    }

    /** A value as one cell of a table, with its colour. */
    String cell(@Nullable Object value) {
        if (value instanceof Optional<?> optional) {
            return cell(optional.orElse(null));
        }
        String text = TerminalSanitizer.cell(text(value));
        boolean painted = value instanceof ColouredText && !text.isEmpty() && client.colours() && terminal();
        return painted ? ((ColouredText) value).colour() + text + PLAIN : text;
    }

    /** Prints cells that were escaped already. */
    void row(String cells) {
        out.println(cells);
    }

    /** Prints a record or a tree of them as JSON or YAML. */
    void tree(String format, Object value) {
        JsonNode tree = ApiJson.MAPPER.valueToTree(value);
        out.print(
                TerminalSanitizer.quoted(format.equals("yaml") ? YamlOutput.text(tree) : tree.toPrettyString() + "\n"));
    }

    static void requireFormat(String format, String... known) throws UsageException {
        if (!List.of(known).contains(format)) {
            throw new UsageException("No output format " + format + ": use " + String.join(", ", known) + ".");
        }
    }

    /** Says on standard error what is missing from the output. */
    public void warn(String text) {
        error.println(TerminalSanitizer.text(text));
    }

    /** Says why something is refused, once, on standard error. */
    void refused(RefusedException refused) {
        Reason reason = refused.reason();
        String title = TerminalSanitizer.cell(reason.title());
        error.println((client.colours() ? ColouredText.RED + title + PLAIN : title)
                + TerminalSanitizer.text(": " + reason.detail() + "\n" + reason.fix()));
    }

    /**
     * Asks before a change. If the user says no, this does not return, and the command ends with exit code 1.
     *
     * @param yes the value of the option {@code -y}, which skips the question
     * @throws UsageException if nobody is there to answer
     */
    public void confirm(boolean yes, String question) throws IOException, UsageException {
        if (yes) {
            return;
        }
        if (!answers()) {
            throw new UsageException(question + " Nobody can answer here: say it with -y.");
        }
        String answer = ask(question + " [y/N] ").toLowerCase(Locale.ROOT);
        if (!answer.equals("y") && !answer.equals("yes")) {
            throw new Declined();
        }
    }

    /** Unchecked, so that it passes through the command to {@link BowlineCommand#execute}. */
    static final class Declined extends RuntimeException {}

    /** Reads a line that somebody types or pipes in; asks for it only in a terminal. */
    public String ask(String question) throws IOException {
        return ask(question, null);
    }

    /** Like {@link #ask}, but the terminal does not show what is typed. */
    public String askSecret(String question) throws IOException {
        return ask(question, '*');
    }

    private String ask(String question, @Nullable Character mask) throws IOException {
        String prompt = TerminalSanitizer.text(question);
        if (session.getTerminal() != null && isOfSession(0)) {
            try {
                return stripped(session.readLine(prompt, mask));
            } catch (UserInterruptException | EndOfFileException e) {
                return ""; // Ctrl-C or Ctrl-D: no answer
            }
        }
        if (answers()) {
            if (mask != null) {
                client.hideInput();
            }
            error.print(prompt);
            error.flush();
        }
        if (in == null) {
            in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        }
        return stripped(in.readLine());
    }

    private static String stripped(@Nullable String line) {
        return line == null ? "" : line.strip();
    }
}
