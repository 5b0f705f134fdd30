package org.bowline.identity.host;

/** The operator's file says something that cannot be; the message names key, line and fix. */
public final class HostConfigException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    HostConfigException(String message) {
        super(message);
    }
}
