package org.bowline.api;

/**
 * A named reason for refusing a request, with its fix. REST, the Local UI and the shell all report it in the same form.
 * {@link Refusal} has the types of the core. A module declares its own as constants, with {@link #of}; they need no
 * registration.
 *
 * <p>Clients rely on the code, so never reuse one or change its meaning.
 */
public interface RefusalType {
    /** The name on the wire, such as {@code token-expired}. */
    String code();

    /** The HTTP status. */
    int status();

    /** One sentence without a final period, the same each time. */
    String title();

    /** What the user should do. */
    String fix();

    /** The exit code of a command: 1 internal, 2 usage, 3 auth, 4 not found, 5 precondition, 6 token, 7 peer. */
    default int exitCode() {
        return switch (status()) {
            case 400, 405, 413, 415 -> 2;
            case 401, 403 -> 3;
            case 404 -> 4;
            case 500 -> 1;
            case 502, 503, 504 -> 7;
            default -> 5;
        };
    }

    /**
     * Declares a type whose exit code follows from its status.
     *
     * @param code lower-case words joined by dashes
     * @param status 400 to 599
     */
    static RefusalType of(String code, int status, String title, String fix) {
        record Declared(String code, int status, String title, String fix) implements RefusalType {}
        if (!code.matches("[a-z0-9]+(-[a-z0-9]+)*") || status < 400 || status > 599) {
            throw new IllegalArgumentException("invalid refusal code or status: " + code + ", " + status);
        }
        return new Declared(code, status, title, fix);
    }
}
