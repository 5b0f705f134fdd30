package org.bowline.spi.shell;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The columns of a listing. The same definition is used for tables, CSV and tab-separated output. */
public final class Table<T> {
    private static final Pattern FORMULA = Pattern.compile("[=+@\\t\\r-]");
    private static final Pattern NUMBER = Pattern.compile("[+-]?[0-9.,]*");

    private final List<Column<T>> columns = new ArrayList<>();

    private record Column<T>(String name, boolean wide, Function<T, ?> value) {}

    /**
     * Adds a column that is always shown.
     *
     * @param name the name used with {@code -c}; the heading is this name in upper case
     * @param value returns any value that {@link CommandOutput#text} accepts
     */
    public Table<T> column(String name, Function<T, ?> value) {
        columns.add(new Column<>(name, false, value));
        return this;
    }

    /** Adds a column that is shown only with {@code -o wide} or {@code -c}, and in CSV. */
    public Table<T> wide(String name, Function<T, ?> value) {
        columns.add(new Column<>(name, true, value));
        return this;
    }

    /**
     * Prints records.
     *
     * @param format table, wide (a table with all columns), json, yaml or csv
     * @param names the comma-separated columns for table and csv; null for the default columns
     * @param bare whether to omit the heading and separate cells with tabs instead of padding them
     * @param empty the message to print instead of an empty table
     */
    void print(CommandOutput out, String format, @Nullable String names, boolean bare, List<T> rows, String empty)
            throws UsageException {
        switch (format) {
            case "table", "wide" -> {
                List<Column<T>> chosen = chosen(names, format.equals("wide"));
                if (bare) {
                    rows.forEach(row -> out.row(joined(chosen, row, "\t", TerminalSanitizer::cell)));
                } else if (rows.isEmpty()) {
                    out.line(empty);
                } else {
                    padded(out, chosen, rows);
                }
            }
            case "csv" -> {
                List<Column<T>> chosen = chosen(names, true);
                if (!bare) {
                    out.line(chosen.stream().map(Column::name).collect(Collectors.joining(",")));
                }
                rows.forEach(row -> out.line(joined(chosen, row, ",", Table::quoted)));
            }
            default -> out.tree(format, Map.of("items", rows));
        }
    }

    private List<Column<T>> chosen(@Nullable String names, boolean all) throws UsageException {
        if (names == null) {
            return columns.stream().filter(column -> all || !column.wide()).toList();
        }
        String known = columns.stream().map(Column::name).collect(Collectors.joining(", "));
        List<Column<T>> chosen = new ArrayList<>();
        for (String name : names.split(",")) {
            chosen.add(columns.stream()
                    .filter(column -> column.name().equalsIgnoreCase(name.strip()))
                    .findFirst()
                    .orElseThrow(() -> new UsageException(
                            "Unknown column " + name.strip() + ". Available columns: " + known + ".")));
        }
        return chosen.stream().distinct().toList(); // repeated columns could exhaust the heap
    }

    private static <T> String joined(
            List<Column<T>> chosen, T row, String separator, Function<String, String> escaped) {
        return chosen.stream()
                .map(column -> escaped.apply(CommandOutput.text(column.value().apply(row))))
                .collect(Collectors.joining(separator));
    }

    private static <T> void padded(CommandOutput out, List<Column<T>> chosen, List<T> rows) {
        List<Object> heading = cells(chosen, column -> column.name().toUpperCase(Locale.ROOT));
        List<List<Object>> lines = rows.stream()
                .map(row -> cells(chosen, column -> column.value().apply(row)))
                .toList();
        int[] widths = heading.stream().mapToInt(Table::width).toArray();
        lines.forEach(line -> Arrays.setAll(widths, at -> Math.max(widths[at], width(line.get(at)))));
        out.row(out.cell(ColouredText.strong(padded(out, heading, widths))));
        lines.forEach(line -> out.row(padded(out, line, widths)));
    }

    private static <T> List<Object> cells(List<Column<T>> chosen, Function<Column<T>, Object> cell) {
        return chosen.stream().map(cell).toList();
    }

    private static String padded(CommandOutput out, List<Object> cells, int[] widths) {
        StringBuilder line = new StringBuilder();
        for (int at = 0; at < widths.length; at++) {
            int padding = at == widths.length - 1 ? 0 : widths[at] - width(cells.get(at)) + 2;
            line.append(out.cell(cells.get(at))).append(" ".repeat(padding));
        }
        return line.toString();
    }

    /** Returns the display width of a cell, not counting colour codes. */
    private static int width(@Nullable Object cell) {
        return CommandOutput.text(cell).length();
    }

    /**
     * Quotes a CSV cell as defined by RFC 4180. A cell that a spreadsheet would evaluate as a formula is prefixed with
     * {@code '}, because it may contain a name from another host. Numbers are left unchanged.
     */
    private static String quoted(String cell) {
        boolean formula =
                FORMULA.matcher(cell).lookingAt() && !NUMBER.matcher(cell).matches();
        String text = formula ? "'" + cell : cell;
        return text.matches("[^\",\r\n]*") ? text : '"' + text.replace("\"", "\"\"") + '"';
    }
}
