package org.bowline.volumes.node;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bowline.api.Subscription;
import org.bowline.api.group.Group;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Presence;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.volumes.state.Inventories;
import org.bowline.volumes.state.Inventories.Inventory;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * On the leader, copies the hosts' changed inventories into the group's state. Owns the thread
 * {@code bowline-volumes-collect}.
 */
@Component(
        immediate = true,
        service = {})
public final class InventoryCollector {
    private static final Logger LOG = LoggerFactory.getLogger(InventoryCollector.class);
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private final Group group;
    private final Presence presence;
    private final VolumeHosts hosts;
    private final Inventories inventories;
    private final ReconcileLoop loop = new ReconcileLoop("bowline-volumes-collect", this::round);
    private final List<Subscription> watches;

    // Confined to the loop. With these, an idle round costs the same for any number of volumes.
    private Map<HostId, Inventory> hashed = Map.of();
    private final Map<HostId, String> hashes = new HashMap<>();

    @Activate
    public InventoryCollector(
            @Reference Group group,
            @Reference Presence presence,
            @Reference VolumeHosts hosts,
            @Reference Inventories inventories) {
        this.group = group;
        this.presence = presence;
        this.hosts = hosts;
        this.inventories = inventories;
        watches = List.of(presence.watch(loop::wake), group.watch(loop::wake));
        loop.start();
    }

    @Deactivate
    public void close() {
        watches.forEach(Subscription::close);
        loop.close();
    }

    private Duration round() {
        if (!group.view().leads()) {
            return INTERVAL;
        }
        Map<HostId, Inventory> recorded = inventories.all();
        if (!recorded.equals(hashed)) {
            hashes.clear();
            recorded.forEach((host, inventory) -> hashes.put(host, inventory.hash()));
        }
        hashed = recorded;
        presence.reports().forEach((host, report) -> {
            String known = hashes.getOrDefault(host, Inventory.EMPTY.hash());
            if (report.reachable()
                    && !report.text(VolumeHosts.PRESENCE_KEY).orElse(known).equals(known)) {
                collect(host);
            }
        });
        return INTERVAL;
    }

    private void collect(HostId host) {
        try {
            inventories.put(host, hosts.list(host));
        } catch (IOException e) {
            LOG.debug("Cannot record the volumes of {}; will retry", host, e);
        }
    }
}
