package org.bowline.volumes;

import java.util.List;
import java.util.Optional;

/**
 * The volumes of all hosts, sorted by claim. A claim's current volume precedes its earlier ones.
 *
 * @param ageSeconds the time since the Kubernetes API last confirmed this state; empty if it never has
 */
public record VolumeList(List<VolumeStatus> items, Optional<Long> ageSeconds) {
    public VolumeList {
        items = List.copyOf(items);
    }
}
