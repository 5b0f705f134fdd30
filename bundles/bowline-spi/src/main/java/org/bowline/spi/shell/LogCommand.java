package org.bowline.spi.shell;

import java.io.IOException;
import java.time.Duration;
import org.apache.karaf.shell.api.action.Option;
import org.bowline.api.cluster.LogPage;

/** A command that prints the end of a log and can optionally follow it. */
public abstract class LogCommand extends BowlineCommand {
    /** Hosts do not push new lines, so following a log means polling. */
    private static final Duration POLL_PAUSE = Duration.ofMillis(500);

    @Option(name = "-n", aliases = "--lines", description = "The number of recent lines to show, up to 1000.")
    String lines = "100";

    @Option(name = "-f", aliases = "--follow", description = "Keeps printing new lines until you press Ctrl-C.")
    boolean follow;

    /** Reads one page of a log. */
    public interface Pages {
        /** @param after the cursor of the previous page; empty for the last lines */
        LogPage read(int lines, String after) throws IOException;
    }

    /** Prints the log. With {@code -f}, keeps printing until the thread is interrupted. */
    protected final void print(CommandOutput out, Pages pages) throws Exception {
        LogPage page = pages.read(number("--lines", lines, 0, LogPage.MAX_LINES), "");
        page.lines().forEach(out::line);
        while (follow) {
            Thread.sleep(POLL_PAUSE.toMillis());
            page = pages.read(LogPage.MAX_LINES, page.cursor());
            page.lines().forEach(out::line);
        }
    }
}
