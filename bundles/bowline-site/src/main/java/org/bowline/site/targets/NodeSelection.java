package org.bowline.site.targets;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.HostRow;
import org.bowline.site.file.SiteDefinition;
import org.bowline.site.file.SiteDefinition.Hosts;
import org.bowline.site.file.SiteRefusals;
import org.bowline.spi.monitoring.AreaSummary;

/**
 * The hosts that have to become nodes. Existing nodes count towards their roles, and never lose them.
 *
 * @param problems why the site cannot have the nodes that the site file asks for
 * @param remarks sentences about nodes that keep another role than the file names
 */
public record NodeSelection(List<JoiningNode> joining, List<Reason> problems, List<String> remarks) {
    /**
     * A pure function. Unless hosts are named, it takes this host first, then the one that writes the backups, and then
     * the other reachable ones by name.
     *
     * @param backupDirectory see {@link SiteDefinition#backupHost}
     */
    static NodeSelection of(
            SiteDefinition definition,
            List<HostRow> hosts,
            List<ClusterView.Node> nodes,
            List<String> backupDirectory) {
        NodeSelection selection = new NodeSelection(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        Map<HostId, NodeRole> roles = new HashMap<>();
        nodes.forEach(node -> roles.put(node.host(), node.role()));
        Optional<String> backupHost = definition.backupHost(backupDirectory);
        List<HostRow> ordered = hosts.stream()
                .sorted(Comparator.comparing((HostRow host) -> !host.self())
                        .thenComparing(host -> !backupHost.equals(Optional.of(host.name())))
                        .thenComparing(HostRow::name)
                        .thenComparing(HostRow::id))
                .toList();
        definition.kubernetes().ifPresent(desired -> {
            selection.addNamed(desired.controlPlane(), NodeRole.CONTROL_PLANE, ordered, roles);
            selection.addNamed(desired.workers(), NodeRole.WORKER, ordered, roles);
            selection.addAny(desired.controlPlane(), NodeRole.CONTROL_PLANE, ordered, roles);
            selection.addAny(desired.workers(), NodeRole.WORKER, ordered, roles);
        });
        backupHost.ifPresent(name -> selection.requireLeader(name, ordered, roles));
        return new NodeSelection(
                List.copyOf(selection.joining), List.copyOf(selection.problems), List.copyOf(selection.remarks));
    }

    private void addNamed(Hosts wanted, NodeRole role, List<HostRow> hosts, Map<HostId, NodeRole> roles) {
        for (String name : wanted.names()) {
            List<HostRow> matches =
                    hosts.stream().filter(host -> host.name().equals(name)).toList();
            if (matches.size() != 1) {
                String found = matches.isEmpty() ? "No linked host is named " : "Several linked hosts are named ";
                problems.add(new Reason(SiteRefusals.TOO_FEW_HOSTS, found + name));
                continue;
            }
            NodeRole existing = roles.get(matches.get(0).id());
            if (existing == null) {
                add(matches.get(0), role, roles);
            } else if (existing != role) {
                remarks.add(name + " remains a " + noun(existing) + ", because a site package never removes a node");
            }
        }
    }

    private void addAny(Hosts wanted, NodeRole role, List<HostRow> hosts, Map<HostId, NodeRole> roles) {
        if (!wanted.names().isEmpty()) {
            return;
        }
        List<HostRow> free =
                hosts.stream().filter(host -> !roles.containsKey(host.id())).toList();
        List<HostRow> reachable = free.stream().filter(Targets::isReachable).toList();
        int existing = Collections.frequency(roles.values(), role);
        int needed = wanted.allOthers() ? reachable.size() : Math.max(0, wanted.count() - existing);
        if (needed > reachable.size()) {
            problems.add(new Reason(
                    SiteRefusals.TOO_FEW_HOSTS,
                    "The site package needs %s, but only %d of the linked hosts can have that role"
                            .formatted(AreaSummary.count(wanted.count(), noun(role)), existing + reachable.size())));
        }
        reachable.stream().limit(needed).forEach(host -> add(host, role, roles));
        if (wanted.allOthers()) {
            free.stream()
                    .filter(host -> !Targets.isReachable(host))
                    .forEach(host -> remarks.add(host.name() + " does not become a node, because it is unreachable"));
        }
    }

    /** Otherwise the last step would fail, when the roles can no longer change. */
    private void requireLeader(String backupHost, List<HostRow> hosts, Map<HostId, NodeRole> roles) {
        List<String> leaders = hosts.stream()
                .filter(host -> roles.isEmpty() ? host.self() : roles.get(host.id()) == NodeRole.CONTROL_PLANE)
                .map(HostRow::name)
                .toList();
        if (problems.isEmpty() && !leaders.contains(backupHost)) {
            problems.add(new Reason(
                    SiteRefusals.BACKUP_HOST,
                    "%s cannot write the backups, because only %s can do that"
                            .formatted(backupHost, AreaSummary.names(leaders))));
        }
    }

    private void add(HostRow host, NodeRole role, Map<HostId, NodeRole> roles) {
        roles.put(host.id(), role);
        joining.add(new JoiningNode(host.id(), role));
    }

    private static String noun(NodeRole role) {
        return role == NodeRole.WORKER ? "worker" : "control-plane node";
    }
}
