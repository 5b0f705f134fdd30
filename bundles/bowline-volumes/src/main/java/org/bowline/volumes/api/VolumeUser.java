package org.bowline.volumes.api;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * The module that changes applications. It registers this as a service, so that restores, moves and snapshots respect
 * its operations and versions. Called on any thread of a control-plane node.
 */
@ConsumerType
public interface VolumeUser {
    /** Returns the titles of the running operations that affect claims in a namespace. Must not block. */
    List<String> runningOperations(String namespace);

    /**
     * Compares data with the application that would run on it. May block on the API server.
     *
     * @param claim the claim that would get the data, as {@code namespace/name}
     * @return a sentence without secrets for each difference that matters; empty if no application uses the claim
     */
    List<String> mismatches(String claim, Origin origin) throws IOException;

    /**
     * Returns the version that would run on a claim's data if etcd returned to an earlier time. Must not block, and
     * must work without a quorum.
     *
     * @return empty unless that version is known to differ from the origin's
     */
    Optional<String> otherVersionAt(Instant time, String claim, Origin origin);
}
