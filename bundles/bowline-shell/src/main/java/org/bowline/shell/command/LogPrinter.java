package org.bowline.shell.command;

import java.io.IOException;
import java.time.Duration;
import org.bowline.api.cluster.LogPage;

/** Prints the last lines of a log, and follows it. */
public final class LogPrinter {
    /** A host answers at once and does not announce new lines, so following means asking again. */
    private static final Duration POLL_PAUSE = Duration.ofMillis(500);

    private LogPrinter() {}

    /** Reads one page of a log. */
    public interface Pages {
        LogPage read(int lines, String after) throws IOException;
    }

    /** @param follow whether to go on with new lines until the thread is interrupted */
    public static void print(CommandOutput out, int lines, boolean follow, Pages pages)
            throws IOException, InterruptedException {
        String cursor = print(out, pages.read(lines, ""));
        while (follow) {
            Thread.sleep(POLL_PAUSE.toMillis());
            cursor = print(out, pages.read(LogPage.MAX_LINES, cursor));
        }
    }

    private static String print(CommandOutput out, LogPage page) {
        page.lines().forEach(line -> out.line("%s", line));
        return page.cursor();
    }
}
