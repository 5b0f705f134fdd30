package org.bowline.cluster.host;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.api.Reason;
import org.bowline.api.cluster.StolenHost;
import org.bowline.api.group.Group;
import org.bowline.api.group.SetAsideChanges;
import org.bowline.api.peers.HealthCheck;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Reports a stolen host that is a member again, because the host that took over had missed its removal. An admin must
 * remove it again: if one host's word were enough, a stolen host could remove any other. Thread-safe.
 */
@Component
public final class ForgottenTheftCheck implements HealthCheck {
    private final Group group;

    @Activate
    public ForgottenTheftCheck(@Reference Group group) {
        this.group = group;
    }

    @Override
    public String name() {
        return "stolen-hosts";
    }

    @Override
    public Optional<Reason> problem() {
        Set<String> stolen = group.setAsideChanges().stream()
                .flatMap(changes -> changes.items().stream())
                .filter(item -> item.slice().equals(StolenHost.SLICE))
                .map(SetAsideChanges.Item::key)
                .collect(Collectors.toSet());
        if (stolen.isEmpty()) {
            return Optional.empty();
        }
        return group.view().members().stream()
                .filter(member -> stolen.contains(member.id().value()))
                .map(member -> member.facts().name())
                .findFirst()
                .map(name -> new Reason(
                        name + " was removed as stolen, but a takeover has made it a member again",
                        "Run cluster:remove " + name + " --stolen. Without a cluster, forget the host."));
    }
}
