package org.bowline.spi.monitoring;

import java.util.Set;
import org.bowline.api.identity.HostId;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Names the hosts that an operation is restarting on purpose, so that the site's status does not report them as lost. A
 * module registers this as a service. Alerts are not affected.
 *
 * @since 2.1
 */
@ConsumerType
public interface PlannedRestarts {
    /**
     * Returns the hosts that may be down or still starting now. The operation must give up on a host that does not
     * return. Called on any host and from any thread, and must not block.
     */
    Set<HostId> restartingHosts();
}
