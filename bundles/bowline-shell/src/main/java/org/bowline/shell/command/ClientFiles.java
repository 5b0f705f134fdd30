package org.bowline.shell.command;

import java.io.InputStream;
import java.util.Map;
import java.util.function.Function;

/**
 * Files that the client of a single command offers to send, in case the agent's user may not read them.
 *
 * @param sizes in bytes, by the word of the command that names the file
 * @param open takes such a word; the bytes come in place of standard input, so a command can read only one file
 * @param remote whether the client is on another machine, so that no word names a file of this one
 */
public record ClientFiles(Map<String, Long> sizes, Function<String, InputStream> open, boolean remote) {
    /** The session variable that holds it. */
    public static final String VARIABLE = "bowline.files";
}
