package org.bowline.cli;

import java.io.File;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The files that the user wants to upload: each word of the form {@code @FILE}, and the files of {@code content:add}.
 * An agent that cannot read such a file asks this client for it. It gets no other file, because the client often runs
 * as root. The agent has no say in which files these are, since it may be hostile.
 */
final class NamedFiles {
    private NamedFiles() {}

    /** Those that are readable, by the word that names them. */
    static Map<String, File> of(List<String> command) {
        Map<String, File> files = new LinkedHashMap<>();
        for (int at = 1; at < command.size(); at++) {
            String word = command.get(at);
            boolean marked = word.startsWith("@");
            File file = new File(marked ? word.substring(1) : word);
            if ((marked || command.get(0).equals("content:add")) && file.isFile() && file.canRead()) {
                files.put(word, file);
            }
        }
        return files;
    }
}
