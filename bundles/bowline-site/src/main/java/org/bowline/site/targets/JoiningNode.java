package org.bowline.site.targets;

import org.bowline.api.cluster.NodeRole;
import org.bowline.api.identity.HostId;

/** A host that is to become a node. */
public record JoiningNode(HostId host, NodeRole role) {}
