package org.bowline.api.identity;

import org.osgi.annotation.versioning.ProviderType;

/** Checks this host's API tokens for a module that has a listener of its own. Safe for use by any thread. */
@ProviderType
public interface TokenCheck {

    /**
     * Whether the text is an API token that is valid now and whose role may pull images. Any other text is recorded in
     * the audit log, with the reason.
     *
     * @param source the IP address that sent it
     */
    boolean isValid(String token, String source);
}
