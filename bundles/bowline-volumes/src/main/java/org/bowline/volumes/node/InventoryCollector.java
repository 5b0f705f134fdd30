package org.bowline.volumes.node;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.bowline.api.Subscription;
import org.bowline.api.group.Group;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Presence;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.volumes.state.VolumeInventories;
import org.bowline.volumes.state.VolumeInventories.Inventory;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * On the leader, copies the hosts' changed inventories into the group's state. Owns the thread
 * {@code bowline-volumes-collect}, and one for each host that it is calling.
 */
@Component(
        immediate = true,
        service = {})
public final class InventoryCollector {
    private static final Logger LOG = LoggerFactory.getLogger(InventoryCollector.class);
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    // A host that keeps changing its inventory must not flood the log.
    private static final Duration MIN_PAUSE = Duration.ofMillis(500);
    private static final Duration PAUSE_PER_VOLUME = Duration.ofMillis(20);

    private final Group group;
    private final Presence presence;
    private final VolumeHosts hosts;
    private final VolumeInventories inventories;
    private final ReconcileLoop loop = new ReconcileLoop("bowline-volumes-collect", this::round);
    private final HostWorkers workers = new HostWorkers("bowline-volumes-list", loop::wake);
    private final Map<HostId, Long> dueAt = new ConcurrentHashMap<>(); // nanoTime
    private final List<Subscription> watches;

    // Confined to the loop. With these, an idle round costs the same for any number of volumes.
    private Map<HostId, Inventory> hashed = Map.of();
    private final Map<HostId, String> hashes = new HashMap<>();

    @Activate
    public InventoryCollector(
            @Reference Group group,
            @Reference Presence presence,
            @Reference VolumeHosts hosts,
            @Reference VolumeInventories inventories) {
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
        workers.close();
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
        Duration next = INTERVAL;
        for (HostId host : changedHosts()) {
            if (workers.isBusy(host)) {
                continue;
            }
            long now = System.nanoTime();
            long remaining = dueAt.getOrDefault(host, now) - now;
            if (remaining > 0) {
                next = ReconcileLoop.min(next, Duration.ofNanos(remaining));
            } else {
                workers.start(host, () -> collect(host));
            }
        }
        return next;
    }

    private List<HostId> changedHosts() {
        List<HostId> changed = new ArrayList<>();
        presence.reports().forEach((host, report) -> {
            String known = hashes.getOrDefault(host, Inventory.EMPTY.hash());
            if (report.reachable()
                    && !report.text(VolumeHosts.PRESENCE_KEY).orElse(known).equals(known)) {
                changed.add(host);
            }
        });
        return changed;
    }

    private void collect(HostId host) {
        Duration pause = MIN_PAUSE;
        try {
            Inventory inventory = hosts.list(host);
            pause = pause.plus(PAUSE_PER_VOLUME.multipliedBy(inventory.volumes().size()));
            inventories.put(host, inventory);
        } catch (IOException e) {
            LOG.debug("Cannot record the volumes of {}; will retry", host, e);
        } finally {
            dueAt.put(host, System.nanoTime() + pause.toNanos());
        }
    }
}
