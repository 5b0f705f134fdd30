package org.bowline.cli;

import java.io.File;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The files that a command uploads. An agent that runs as another user may not be able to read them, and then asks this
 * client for the bytes. It gets no other file, because the client often runs as root.
 */
final class NamedFiles {
    private static final List<String> UPLOADING = List.of("content:add", "host:restore");

    private NamedFiles() {}

    /** The size in bytes of each, by the word that names it. */
    static Map<String, Long> of(List<String> command) {
        Map<String, Long> sizes = new LinkedHashMap<>();
        if (!command.isEmpty() && UPLOADING.contains(command.get(0))) {
            for (String word : command.subList(1, command.size())) {
                File file = new File(word);
                if (file.isFile() && file.canRead()) {
                    sizes.put(word, file.length());
                }
            }
        }
        return sizes;
    }
}
