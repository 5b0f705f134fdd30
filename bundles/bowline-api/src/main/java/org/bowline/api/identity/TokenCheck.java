package org.bowline.api.identity;

import org.osgi.annotation.versioning.ProviderType;

/** Checks this host's API tokens for a module that has a listener of its own. Safe for use by any thread. */
@ProviderType
public interface TokenCheck {

    /**
     * Whether the text is an API token that is valid now, with any role. A wrong one is written into the audit log.
     *
     * @param source the IP address that sent it
     */
    boolean isValid(String token, String source);
}
