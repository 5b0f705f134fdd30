package org.bowline.shell.command;

import java.util.List;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.support.completers.StringsCompleter;
import org.jspecify.annotations.Nullable;

/** A command that lists records. */
public abstract class ListingCommand extends BowlineCommand {
    @Option(name = "-o", aliases = "--output", description = "table, wide (all columns), json, yaml or csv.")
    @Completion(
            value = StringsCompleter.class,
            values = {"table", "wide", "json", "yaml", "csv"})
    String format = "table";

    @Option(name = "-c", aliases = "--columns", description = "Columns, comma-separated.")
    @Nullable
    String columns;

    @Option(name = "--no-format", description = "No heading, cells separated by a tab.")
    boolean bare;

    /**
     * Prints records in the format that was asked for.
     *
     * @param empty what to say in a table if there is none
     */
    protected final <T> void print(CommandOutput out, Table<T> table, List<T> rows, String empty)
            throws UsageException {
        table.print(out, format, columns, bare, rows, empty);
    }

    /** Prints all there is, where {@link #isTree}. */
    protected final void tree(CommandOutput out, Object all) throws UsageException {
        out.tree(format, all);
    }

    /** Whether the output is for a program that wants all there is, not rows and columns. */
    protected final boolean isTree() {
        return "json".equals(format) || "yaml".equals(format);
    }

    /** Whether it is for people, who are told more than a table holds. */
    protected final boolean isForPeople() {
        return !bare && ("table".equals(format) || "wide".equals(format));
    }

    /** For a command that changes something before it lists: refuses an unknown format first. */
    protected final void requireFormat() throws UsageException {
        if (!isTree() && !List.of("table", "wide", "csv").contains(format)) {
            throw CommandOutput.unknown(format);
        }
    }
}
