package org.bowline.api.identity;

import org.osgi.annotation.versioning.ProviderType;

/** Validates this host's API tokens for a module that runs its own server. Thread-safe. */
@ProviderType
public interface TokenCheck {

    /**
     * Returns whether the text is a currently valid API token whose role allows pulling images. A failed check is
     * recorded in the audit log with its reason.
     *
     * @param source the client's IP address
     */
    boolean isValid(String token, String source);
}
