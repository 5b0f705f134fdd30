package org.bowline.api;

/**
 * A reason for refusing a request, together with a suggested fix. REST, the Local UI and the shell all report it in the
 * same form. The built-in types are in {@link Refusal}. A module declares its own types as constants, using
 * {@link #of}; they do not need to be registered.
 *
 * <p>Clients rely on the code, so never reuse a code or change its meaning.
 */
public interface RefusalType {
    /** Returns the machine-readable code, such as {@code token-expired}. */
    String code();

    /** Returns the HTTP status code. */
    int status();

    /** Returns a one-sentence summary without a final period. The title is the same for every refusal of this type. */
    String title();

    /** Returns what the user should do to resolve the problem. */
    String fix();

    /**
     * Returns the exit code of a refused command: 1 for an internal error, 2 for a usage error, 3 for an authentication
     * or authorisation failure, 4 for not found, 5 for a failed precondition, 6 for a token error, and 7 for an
     * unreachable peer.
     */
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
     * Creates a refusal type whose exit code is derived from its HTTP status.
     *
     * @param code lower-case words separated by hyphens
     * @param status the HTTP status code, from 400 to 599
     */
    static RefusalType of(String code, int status, String title, String fix) {
        record Declared(String code, int status, String title, String fix) implements RefusalType {}
        if (!code.matches("[a-z0-9]+(-[a-z0-9]+)*+") || status < 400 || status > 599) {
            throw new IllegalArgumentException("invalid refusal code or status: " + code + ", " + status);
        }
        return new Declared(code, status, title, fix);
    }
}
