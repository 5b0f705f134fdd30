package org.bowline.driver.kubernetes.node;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds out why etcd has exited. Its last line is usually part of its shutdown or of a stack trace. */
final class EtcdLog {
    private static final Pattern ENTRY = Pattern.compile(
            "\\{\"level\":\"(?<level>\\w+)\".*?\"msg\":\"(?<message>[^\"]*)\"(?:.*?\"error\":\"(?<error>(?:[^\"\\\\]|\\\\.)*+)\")?");

    private EtcdLog() {}

    /** Returns the last fatal error in a process's output, or empty if it has logged none. */
    static Optional<String> causeOfExit(List<String> lines) {
        Optional<String> cause = Optional.empty();
        for (String line : lines) {
            Matcher entry = ENTRY.matcher(line);
            if (entry.lookingAt() && isFatal(entry)) {
                String error = entry.group("error");
                cause = Optional.of(entry.group("message") + (error == null ? "" : ": " + error));
            }
        }
        return cause;
    }

    /** A member that was removed logs only a warning, and exits with the code 0. */
    private static boolean isFatal(Matcher entry) {
        return List.of("fatal", "panic").contains(entry.group("level"))
                || entry.group("message").equals("server error");
    }
}
