package org.bowline.volumes.state;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.bowline.api.Actor;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Slice;
import org.bowline.api.identity.HostId;
import org.bowline.base.hash.Sha256;
import org.bowline.base.json.Json;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** The hosts' last reports about their volumes. They are in the group's state, so they outlast a host. Thread-safe. */
@Component(service = VolumeInventories.class)
public final class VolumeInventories {
    /** The volumes of one host, sorted by id. */
    public record Inventory(List<StoredVolume> volumes) {
        public static final Inventory EMPTY = new Inventory(List.of());

        public Inventory {
            volumes = List.copyOf(volumes);
        }

        public String hash() {
            return volumes.isEmpty() ? "none" : Sha256.hex(Json.bytes(this));
        }
    }

    private final Group group;
    private final Slice<Inventory> slice;

    @Activate
    public VolumeInventories(@Reference Group group) {
        this.group = group;
        slice = group.slice("volumes", Inventory.class);
    }

    /**
     * Returns the inventories of the linked hosts. Each stays the same instance while it is unchanged. Does not block.
     */
    public Map<HostId, Inventory> all() {
        GroupView view = group.view();
        Map<HostId, Inventory> all = new TreeMap<>();
        slice.all().forEach((host, entry) -> all.put(new HostId(host), entry.value()));
        all.keySet().removeIf(host -> view.member(host).isEmpty());
        return all;
    }

    /** Blocks on the group's commit. */
    public void put(HostId host, Inventory inventory) throws IOException {
        if (!inventory.equals(all().getOrDefault(host, Inventory.EMPTY))) {
            group.commit(Commit.of(
                    Actor.SYSTEM,
                    inventory.volumes().isEmpty() ? slice.remove(host.value()) : slice.put(host.value(), inventory)));
        }
    }
}
