package org.bowline.driver.kubernetes.node;

import java.io.IOException;

/** Calls {@link org.bowline.api.cluster.ClusterStorage#fence} for the {@link Recovery} with the given epoch. */
public interface StorageFence {
    void apply(long epoch) throws IOException;
}
