package org.bowline.cli;

import java.io.IOException;
import java.io.PrintStream;

/** A command that runs in the client. */
public interface OfflineCommand {
    /** Returns the text that {@code --help} prints. */
    String help();

    /** Runs the command and prints the result. */
    void run(CommandLine line, PrintStream out) throws IOException;
}
