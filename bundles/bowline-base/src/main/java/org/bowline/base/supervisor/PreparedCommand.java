package org.bowline.base.supervisor;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * A command whose variables have been expanded.
 *
 * @param words the program and its arguments, which are visible to all users of the host
 * @param environment the complete environment apart from PATH, HOME and LANG; visible only to the process owner
 * @param within the timeout; ignored for the long-running main process
 */
public record PreparedCommand(List<String> words, Map<String, String> environment, Duration within) {
    /** The search path for programs, unless the command's environment overrides it. */
    public static final String PATH =
            System.getenv().getOrDefault("PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");

    public PreparedCommand {
        words = List.copyOf(words);
        environment = Map.copyOf(environment);
    }

    /** Omits the environment, because it contains secrets. */
    @Override
    public String toString() {
        return String.join(" ", words);
    }
}
