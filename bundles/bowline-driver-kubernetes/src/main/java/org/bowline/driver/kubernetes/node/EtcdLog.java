package org.bowline.driver.kubernetes.node;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds out why etcd has exited. Its last line is usually part of its shutdown or of a stack trace. */
final class EtcdLog {
    private static final Pattern ENTRY = Pattern.compile(
            "\\{\"level\":\"(?<level>\\w+)\".*?\"msg\":\"(?<message>[^\"]*)\"(?:.*?\"error\":\"(?<error>(?:[^\"\\\\]|\\\\.)*+)\")?");

    /** Precedes the cause of an exit that only new data can repair. */
    static final String DAMAGED = "its data is damaged: ";

    private static final Pattern GO_PANIC = Pattern.compile("(panic|fatal error): .*");
    private static final Pattern OF_DATA =
            Pattern.compile("(?i)database|backend|snap|\\bwal|crc|corrupt|unexpected EOF|out of range");

    private static final Pattern OF_LOG = Pattern.compile("(?i)\\bwal|tocommit");

    /** A new member would fail in the same way. */
    private static final Pattern OF_HOST = Pattern.compile(
            "(?i)no space|quota|too many open|permission denied|read-only|(of|allocate) memory|input/output|version|downgrad|\\block");

    private EtcdLog() {}

    /** Returns the last fatal error in a process's output, or empty if it has logged none. */
    static Optional<String> causeOfExit(List<String> lines) {
        Optional<String> logged = Optional.empty();
        for (String line : lines) {
            Matcher entry = ENTRY.matcher(line);
            if (entry.lookingAt() && isFatal(entry)) {
                String error = entry.group("error");
                logged = Optional.of(entry.group("message") + (error == null ? "" : ": " + error));
            }
        }
        if (logged.isPresent()) {
            return logged.map(cause -> describe(cause, OF_DATA.matcher(cause).find()));
        }
        return lines.stream()
                .filter(GO_PANIC.asMatchPredicate())
                .findFirst()
                .map(panic -> describe(panic, isInDatabase(lines.subList(lines.indexOf(panic), lines.size()))));
    }

    /** Returns whether the cause of an exit leaves the database usable for a recovery, which ignores the log. */
    static boolean concernsOnlyTheLog(String cause) {
        return OF_LOG.matcher(cause).find();
    }

    /** Returns whether the first stack trace, which is that of the failing goroutine, includes the storage engine. */
    private static boolean isInDatabase(List<String> panic) {
        return panic.stream()
                .dropWhile(line -> !line.startsWith("goroutine "))
                .skip(1)
                .takeWhile(line -> !line.startsWith("goroutine "))
                .anyMatch(line -> line.contains("bbolt"));
    }

    private static String describe(String cause, boolean concernsData) {
        return concernsData && !OF_HOST.matcher(cause).find() ? DAMAGED + cause : cause;
    }

    /** A member that was removed logs only a warning, and exits with the code 0. */
    private static boolean isFatal(Matcher entry) {
        return List.of("fatal", "panic").contains(entry.group("level"))
                || entry.group("message").equals("server error");
    }
}
