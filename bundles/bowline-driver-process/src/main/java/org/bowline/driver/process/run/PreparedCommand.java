package org.bowline.driver.process.run;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * A command with nothing left to be filled in.
 *
 * @param words the program and its arguments, as every user of the host can see them
 * @param environment for its owner's eyes alone; besides PATH, HOME and LANG it is all there is
 * @param within how long it may take; for a process that is to stay it says nothing
 */
public record PreparedCommand(List<String> words, Map<String, String> environment, Duration within) {
    /** Where programs are looked for, unless the environment of a command says otherwise. */
    public static final String PATH =
            System.getenv().getOrDefault("PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");

    public PreparedCommand {
        words = List.copyOf(words);
        environment = Map.copyOf(environment);
    }

    /** Without the environment: there are secrets in it. */
    @Override
    public String toString() {
        return String.join(" ", words);
    }
}
