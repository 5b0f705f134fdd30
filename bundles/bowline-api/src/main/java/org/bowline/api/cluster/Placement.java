package org.bowline.api.cluster;

import java.util.List;
import java.util.Optional;
import org.bowline.api.content.Digest;

/**
 * What a plan would have this host run.
 *
 * @param content the content bundle
 * @param replaces the one that this host runs now, if the plan is an upgrade
 * @param self this host
 * @param nodes all nodes that the cluster would have, in their order
 */
public record Placement(Digest content, Optional<Digest> replaces, Assignment.Peer self, List<Assignment.Peer> nodes) {
    public Placement {
        nodes = List.copyOf(nodes);
    }
}
