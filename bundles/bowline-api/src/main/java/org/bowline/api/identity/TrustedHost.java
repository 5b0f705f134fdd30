package org.bowline.api.identity;

import java.util.List;

/**
 * A trusted member of the group.
 *
 * @param id the host id, which is derived from {@code key}
 * @param key the host's public key, as a base64-encoded DER SubjectPublicKeyInfo
 * @param endpoints the host's endpoints, starting with the preferred one; may be empty
 */
public record TrustedHost(HostId id, String key, List<Endpoint> endpoints) {
    public TrustedHost {
        endpoints = List.copyOf(endpoints);
    }
}
