package org.bowline.spi.shell;

import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.support.completers.StringsCompleter;

/** A command that shows one record. */
public abstract class DetailCommand extends BowlineCommand {
    @Option(name = "-o", aliases = "--output", description = "The output format: table, json or yaml.")
    @Completion(
            value = StringsCompleter.class,
            values = {"table", "json", "yaml"})
    String format = "table";

    /**
     * Prints a record in the requested format.
     *
     * @param forPeople prints the human-readable form
     */
    protected final void print(CommandOutput out, Object record, Runnable forPeople) {
        if (isHumanReadable()) {
            forPeople.run();
        } else {
            out.tree(format, record);
        }
    }

    /** Whether the output is human-readable, so that messages may be added to it. */
    protected final boolean isHumanReadable() {
        return "table".equals(format);
    }

    @Override
    final void checkOptions() throws UsageException {
        CommandOutput.requireFormat(format, "table", "json", "yaml");
    }
}
