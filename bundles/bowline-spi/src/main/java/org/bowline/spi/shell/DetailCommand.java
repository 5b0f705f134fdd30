package org.bowline.spi.shell;

import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.support.completers.StringsCompleter;

/** A command that shows one record. */
public abstract class DetailCommand extends BowlineCommand {
    @Option(name = "-o", aliases = "--output", description = "table, json or yaml.")
    @Completion(
            value = StringsCompleter.class,
            values = {"table", "json", "yaml"})
    String format = "table";

    /**
     * Prints a record in the format that was asked for.
     *
     * @param forPeople prints the lines that people read
     */
    protected final void print(CommandOutput out, Object record, Runnable forPeople) {
        if (isForPeople()) {
            forPeople.run();
        } else {
            out.tree(format, record);
        }
    }

    /** Whether sentences may be printed: no program reads the output. */
    protected final boolean isForPeople() {
        return "table".equals(format);
    }

    @Override
    final void checkOptions() throws UsageException {
        CommandOutput.requireFormat(format, "table", "json", "yaml");
    }
}
