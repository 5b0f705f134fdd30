package org.bowline.spi.shell;

import java.util.List;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.support.completers.StringsCompleter;
import org.jspecify.annotations.Nullable;

/** A command that lists records. */
public abstract class ListingCommand extends BowlineCommand {
    @Option(
            name = "-o",
            aliases = "--output",
            description = "The output format: table, wide (all columns), json, yaml or csv.")
    @Completion(
            value = StringsCompleter.class,
            values = {"table", "wide", "json", "yaml", "csv"})
    String format = "table";

    @Option(name = "-c", aliases = "--columns", description = "The columns to show, separated by commas.")
    @Nullable
    String columns;

    @Option(name = "--no-format", description = "Omits the heading and separates cells with tabs.")
    boolean bare;

    /**
     * Prints records in the requested format. JSON and YAML have the form {@code {"items": [...]}}.
     *
     * @param empty the message to print instead of an empty table
     */
    protected final <T> void print(CommandOutput out, Table<T> table, List<T> rows, String empty)
            throws UsageException {
        table.print(out, format, columns, bare, rows, empty);
    }

    /** Like the other {@code print} overload, but JSON and YAML output contains {@code all} instead of the rows. */
    protected final <T> void print(CommandOutput out, Object all, Table<T> table, List<T> rows, String empty)
            throws UsageException {
        if (format.equals("json") || format.equals("yaml")) {
            out.tree(format, all);
        } else {
            print(out, table, rows, empty);
        }
    }

    /** Whether the output is human-readable, so that messages may be added to the table. */
    protected final boolean isHumanReadable() {
        return !bare && ("table".equals(format) || "wide".equals(format));
    }

    /** Whether the user asked for all details with {@code -o wide}. */
    protected final boolean isWide() {
        return "wide".equals(format);
    }

    @Override
    final void checkOptions() throws UsageException {
        CommandOutput.requireFormat(format, "table", "wide", "json", "yaml", "csv");
    }
}
