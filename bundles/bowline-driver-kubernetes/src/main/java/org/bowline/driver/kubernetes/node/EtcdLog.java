package org.bowline.driver.kubernetes.node;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds out why etcd has exited. Its last line is usually part of its shutdown or of a stack trace. */
final class EtcdLog {
    /** The number of lines that cover the shutdown of a member with six peers. */
    static final int LINES = 200;

    /** Both etcd 3.4 and 3.5 log this when they start. */
    private static final String START = "\"msg\":\"loaded server configuration";

    /** Not parsed as JSON, because an entry with a stack trace is truncated. */
    private static final Pattern ENTRY = Pattern.compile(
            "\\{\"level\":\"(?<level>\\w+)\".*?\"msg\":\"(?<message>[^\"]*)\"(?:.*?\"error\":\"(?<error>(?:[^\"\\\\]|\\\\.)*+)\")?");

    private EtcdLog() {}

    /** Returns the last fatal error of the last process, or empty if it has logged none. */
    static Optional<String> causeOfExit(List<String> lines) {
        Optional<String> cause = Optional.empty();
        for (String line : lines) {
            Matcher entry = ENTRY.matcher(line);
            if (line.contains(START)) {
                cause = Optional.empty();
            } else if (entry.lookingAt() && isFatal(entry)) {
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
