package org.bowline.power;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.cluster.ClusterView.Details;
import org.bowline.api.cluster.Clusters;
import org.bowline.api.cluster.NodeDrainer;
import org.bowline.api.group.Group;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Peers;
import org.bowline.api.peers.Presence;
import org.bowline.power.PowerProtocol.Request;
import org.bowline.power.PowerProtocol.Step;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;

/** Sends the requests of a rolling reboot, and knows whether the hosts are ready for them. Thread-safe. */
@Component(service = SiteHosts.class)
public final class SiteHosts implements RebootSteps.Hosts {
    @Reference(policy = ReferencePolicy.DYNAMIC, policyOption = ReferencePolicyOption.GREEDY)
    volatile List<NodeDrainer> drainers = List.of();

    private final Power power;
    private final Group group;
    private final Peers peers;
    private final Presence presence;
    private final Clusters clusters;

    @Activate
    public SiteHosts(
            @Reference Power power,
            @Reference Group group,
            @Reference Peers peers,
            @Reference Presence presence,
            @Reference Clusters clusters) {
        this.power = power;
        this.group = group;
        this.peers = peers;
        this.presence = presence;
        this.clusters = clusters;
    }

    @Override
    public String send(HostId host, Step step, Actor actor) throws IOException {
        Request request = new Request(step, actor);
        return host.equals(group.view().self())
                ? PowerProtocol.execute(power, request)
                : PowerProtocol.send(peers, host, request);
    }

    @Override
    public Optional<Details> cluster() {
        return clusters.view().cluster();
    }

    @Override
    public Optional<Reason> obstacle(HostId host) {
        Set<HostId> reachable = presence.reports().entrySet().stream()
                .filter(report -> report.getValue().reachable())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        return RebootRules.obstacle(host, group.view(), cluster(), reachable);
    }

    @Override
    public Optional<NodeDrainer> drainer(String driver) {
        return drainers.stream().filter(one -> one.driver().equals(driver)).findFirst();
    }
}
