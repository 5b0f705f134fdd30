package org.bowline.api.group;

import org.bowline.api.identity.HostFacts;
import org.bowline.api.identity.HostId;

/**
 * A host that belongs to the group.
 *
 * @param id the host id
 * @param key the host's public key, as a base64-encoded DER SubjectPublicKeyInfo
 * @param facts the host's most recent description of itself
 * @param link the link number, which is the revision at which the host was admitted. It prevents an old removal from
 *     affecting a host that has linked again
 */
public record Member(HostId id, String key, HostFacts facts, long link) {
    public Member { // the value may come from another host
        if (id == null || key == null || facts == null) {
            throw new IllegalArgumentException("a member requires an id, a key and facts");
        }
    }
}
