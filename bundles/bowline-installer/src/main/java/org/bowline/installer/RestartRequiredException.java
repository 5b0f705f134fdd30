package org.bowline.installer;

/** Thrown when the only way to recover from a failure is to restart the agent. */
final class RestartRequiredException extends Exception {
    private final boolean predatesRequest;

    /** @param predatesRequest whether the problem predates the request and is fixed by clearing Karaf's cache */
    RestartRequiredException(String message, boolean predatesRequest) {
        super(message);
        this.predatesRequest = predatesRequest;
    }

    boolean predatesRequest() {
        return predatesRequest;
    }
}
