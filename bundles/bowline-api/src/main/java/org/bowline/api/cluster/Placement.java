package org.bowline.api.cluster;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.content.Digest;

/**
 * What a plan would have this host run.
 *
 * @param content the content bundle
 * @param images the digests for its image names; see {@link RoleDriver#images}
 * @param replaces the one that this host runs now, if the plan is an upgrade
 * @param self this host
 * @param nodes all nodes that the cluster would have, in their order
 */
public record Placement(
        Digest content,
        Map<String, Digest> images,
        Optional<Digest> replaces,
        Assignment.Peer self,
        List<Assignment.Peer> nodes) {
    public Placement {
        images = Map.copyOf(images);
        nodes = List.copyOf(nodes);
    }
}
