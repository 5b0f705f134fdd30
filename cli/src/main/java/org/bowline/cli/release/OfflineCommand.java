package org.bowline.cli.release;

import java.io.IOException;
import java.io.PrintStream;

/** One command that runs in the client. */
interface OfflineCommand {
    /** What {@code --help} shows. */
    String help();

    /** Carries it out and prints the result. */
    void run(CommandLine line, PrintStream out) throws IOException;
}
