package org.bowline.spi.rest;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.ClusterChange;
import org.bowline.api.cluster.ClusterParameter;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.identity.HostId;

/**
 * Checks whether a cluster change needs a higher role than its route requires.
 *
 * <p>Every control-plane node is a leader, and an admin on a leader can create admins for the whole group. Changing the
 * set of leaders therefore requires the admin role, and so do changing an advanced parameter, rotating the keys and
 * removing a stolen host. If the cluster runs programs, all other changes except restarts require the deployer role,
 * because they install code, distribute the cluster's secret or erase data.
 */
public final class ClusterRoles {
    /** The only driver that starts no programs. */
    private static final String NO_PROGRAMS = "roles-only";

    private ClusterRoles() {}

    /** @throws RefusedException {@code FORBIDDEN} if the role is not allowed to make this change */
    public static void require(Role role, ClusterChange change, ClusterView view) throws RefusedException {
        if (change instanceof ClusterChange.Departure departure && departure.stolen()) {
            role.require(Role.ADMIN, "Removing a stolen host");
        } else if (change instanceof ClusterChange.RotateKeys) {
            role.require(Role.ADMIN, "Rotating the keys");
        } else if (changesLeaders(change, view)) {
            role.require(Role.ADMIN, "Changing which hosts lead the group");
        } else if (changesAdvancedParameters(change, view)) {
            role.require(Role.ADMIN, "Changing an advanced parameter");
        } else if (changesPrograms(change, view)) {
            role.require(Role.DEPLOYER, "Changing a cluster that runs programs");
        }
    }

    /**
     * The host that creates or deletes a cluster is already a leader and remains one, so this does not count as a
     * change of leaders.
     */
    private static boolean changesLeaders(ClusterChange change, ClusterView view) {
        List<HostId> leaders = view.cluster().stream()
                .flatMap(cluster -> cluster.nodes().stream())
                .filter(node -> node.role() == NodeRole.CONTROL_PLANE)
                .map(ClusterView.Node::host)
                .toList();
        if (change instanceof ClusterChange.Create create) {
            return controlPlaneSize(create.nodes()) > 1;
        }
        if (change instanceof ClusterChange.Add add) {
            return controlPlaneSize(add.nodes()) > 0;
        }
        if (change instanceof ClusterChange.Departure departure) {
            return leaders.contains(departure.node());
        }
        return change instanceof ClusterChange.Delete && leaders.size() > 1;
    }

    private static boolean changesAdvancedParameters(ClusterChange change, ClusterView view) {
        if (change instanceof ClusterChange.Create create) {
            return view.providers().stream()
                    .filter(provider -> provider.driver().equals(create.driver()))
                    .anyMatch(provider -> changesAdvanced(provider.parameters(), Map.of(), create.parameters()));
        }
        return change instanceof ClusterChange.Configure configure
                && view.cluster().stream()
                        .anyMatch(cluster -> changesAdvanced(
                                cluster.parameterDefinitions(), cluster.parameters(), configure.parameters()));
    }

    private static boolean changesAdvanced(
            List<ClusterParameter> definitions, Map<String, String> current, Map<String, String> requested) {
        return definitions.stream().filter(ClusterParameter::advanced).anyMatch(parameter -> {
            String before = current.getOrDefault(parameter.name(), parameter.defaultValue());
            return !requested.getOrDefault(parameter.name(), before).strip().equals(before);
        });
    }

    private static long controlPlaneSize(Map<HostId, NodeRole> nodes) {
        return nodes.values().stream().filter(NodeRole.CONTROL_PLANE::equals).count();
    }

    private static boolean changesPrograms(ClusterChange change, ClusterView view) {
        Optional<String> driver = change instanceof ClusterChange.Create create
                ? Optional.of(create.driver())
                : view.cluster().map(ClusterView.Details::driver);
        return !(change instanceof ClusterChange.Restart)
                && !driver.orElse(NO_PROGRAMS).equals(NO_PROGRAMS);
    }
}
