package org.bowline.volumes.api;

import java.io.IOException;
import java.util.List;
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
}
