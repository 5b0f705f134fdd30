package org.bowline.api.cluster;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.content.Digest;

/**
 * The role that this host would have if a planned change were applied.
 *
 * @param content the content item to run
 * @param images the image digests by image name; see {@link RoleDriver#images}
 * @param replaces the content item that this host currently runs, if the change is an upgrade or changes parameters
 * @param self this host
 * @param nodes all nodes that the cluster would have, in join order
 * @param parameters the value that each {@linkplain RoleDriver#parameters parameter} would have
 * @param workersFirst whether the change is an upgrade that starts with the workers
 */
public record Placement(
        Digest content,
        Map<String, Digest> images,
        Optional<Digest> replaces,
        Assignment.Peer self,
        List<Assignment.Peer> nodes,
        Map<String, String> parameters,
        boolean workersFirst) {
    public Placement {
        images = Map.copyOf(images);
        nodes = List.copyOf(nodes);
        parameters = Map.copyOf(parameters);
    }
}
