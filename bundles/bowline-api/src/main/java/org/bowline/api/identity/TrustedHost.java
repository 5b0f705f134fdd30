package org.bowline.api.identity;

import java.util.List;
import java.util.Objects;

/**
 * A trusted member of the group.
 *
 * @param id the host id, which is derived from {@code key}
 * @param name the host's name, for messages only; its id if the name is unknown
 * @param key the host's public key, as a base64-encoded DER SubjectPublicKeyInfo
 * @param endpoints the host's endpoints, starting with the preferred one; may be empty
 */
public record TrustedHost(HostId id, String name, String key, List<Endpoint> endpoints) {
    public TrustedHost {
        name = Objects.requireNonNullElse(name, id.toString());
        endpoints = List.copyOf(endpoints);
    }

    /** Creates a host whose name is unknown. */
    public TrustedHost(HostId id, String key, List<Endpoint> endpoints) {
        this(id, id.toString(), key, endpoints);
    }
}
