package org.bowline.cluster;

import java.util.Map;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.Assignment;
import org.bowline.api.cluster.RoleDriver;
import org.bowline.api.cluster.RoleState;
import org.bowline.api.content.Digest;
import org.osgi.service.component.annotations.Component;

/** Assigns roles to hosts without running anything, for sites that start their own workload. */
@Component
public final class RolesOnlyDriver implements RoleDriver {
    @Override
    public String name() {
        return "roles-only";
    }

    @Override
    public String inspect(Optional<Digest> content) throws RefusedException {
        if (content.isPresent()) {
            throw new RefusedException(Refusal.PROVIDER_INVALID, "The roles-only driver does not accept a provider");
        }
        return "Roles only";
    }

    @Override
    public RoleState reconcile(Assignment assignment) {
        return RoleState.running(Map.of());
    }

    @Override
    public Optional<Reason> health() {
        return Optional.empty();
    }

    @Override
    public void stop(boolean erase) {
        // this driver has no processes to stop and no data to erase
    }
}
