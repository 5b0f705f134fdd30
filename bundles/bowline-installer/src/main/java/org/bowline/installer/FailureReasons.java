package org.bowline.installer;

import java.nio.file.Path;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Summarises each failure in one human-readable line. */
final class FailureReasons {
    private static final int MAX_LENGTH = 400;
    private static final Pattern OWN_NAMES = Pattern.compile("(java\\.io\\.IO|org\\.bowline\\.[\\w.$]+)Exception: ");
    private static final String CAUSED = "Caused by: ";
    private static final String REFLECTION = "java.lang.reflect.InvocationTargetException";
    private static final String SPACE = ". Free some space on the disk of ";
    private static final String OWNER = ". Some files belong to another user; run as root: ";
    private static final String UNRESOLVED = "Unable to resolve ";

    private FailureReasons() {}

    /**
     * Summarises the root cause. For a resolver error, the innermost message is used, because it names the missing
     * requirement.
     */
    @SuppressWarnings("ReferenceEquality") // exceptions are compared by identity
    static String of(Throwable thrown) {
        Throwable root = thrown;
        while (root.getCause() != null && root.getCause() != root) {
            root = root.getCause();
        }
        String text = root.getMessage() == null ? root.toString() : root.getMessage();
        int innermost = text.lastIndexOf(UNRESOLVED);
        String own = innermost > 0 ? text.substring(innermost) : text;
        String whole = root == thrown
                        || thrown.getMessage() == null
                        || thrown.getMessage().contains(own)
                ? own
                : thrown.getMessage() + ": " + own;
        return oneLine(whole);
    }

    /** Returns the line of a stack trace that describes the exception, skipping reflection wrappers. */
    static String firstLine(@Nullable String trace) {
        if (trace == null || trace.isBlank()) {
            return "its activation failed";
        }
        return trace.lines()
                .filter(line -> line.startsWith(CAUSED) || !line.startsWith("\t"))
                .filter(line -> !line.contains(REFLECTION))
                .findFirst()
                .map(line -> oneLine(line.replace(CAUSED, "")))
                .orElse("its activation failed");
    }

    /** Returns each cause in a stack trace and the frame that threw it, skipping reflection wrappers. */
    static String causes(String trace) {
        StringBuilder causes = new StringBuilder();
        boolean place = false;
        for (String line :
                trace.lines().filter(one -> !one.contains(REFLECTION)).toList()) {
            boolean cause = !line.startsWith("\t");
            if (cause || place) {
                causes.append(cause && !causes.isEmpty() ? "; " : " ").append(line.strip());
            }
            place = cause;
        }
        return causes.toString().strip();
    }

    /**
     * Appends a suggested fix for a full disk or wrong file ownership.
     *
     * @param base the base directory
     */
    static String withFix(String reasons, Path base) {
        String text = OWN_NAMES.matcher(reasons).replaceAll("");
        if (text.contains("No space left on device") && !text.contains(SPACE)) {
            return text + SPACE + base;
        }
        if ((text.contains("AccessDeniedException") || text.contains("Operation not permitted"))
                && !text.contains(OWNER)) {
            return text + OWNER + "chown -R %s %s".formatted(System.getProperty("user.name"), base.resolve("data"));
        }
        return text;
    }

    private static String oneLine(String text) {
        String line = text.replaceAll("\\s+", " ").strip();
        return line.length() <= MAX_LENGTH ? line : line.substring(0, MAX_LENGTH) + "...";
    }
}
