package org.bowline.driver.kubernetes.volume;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bowline.api.Actor;
import org.bowline.api.ChangeListeners;
import org.bowline.api.Subscription;
import org.bowline.api.cluster.Assignment;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Slice;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Peers;
import org.bowline.api.peers.Presence;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.transport.Channel;
import org.bowline.base.hash.Sha256;
import org.bowline.base.json.Json;
import org.bowline.base.rpc.Rpc;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.driver.kubernetes.volume.LocalVolumes.Volume;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The volumes of all linked hosts, with or without a cluster. Each host publishes a hash of its list, and the leader
 * copies changed lists into the group's state, so the volumes of a dead host can still be named.
 *
 * <p>Thread-safe. Owns the threads {@code bowline-volumes-measure} and {@code bowline-volumes-collect}.
 */
@Component(
        immediate = true,
        service = {Volumes.class, ProtocolHandler.class})
public final class Volumes implements ProtocolHandler {
    private static final Logger LOG = LoggerFactory.getLogger(Volumes.class);
    private static final String KEY = "volumes"; // in presence, and the name of the slice
    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final int IDLE_FACTOR = 100; // measuring large volumes takes at most 1 % of the time

    private enum Operation {
        LIST,
        CREATE,
        ERASE
    }

    private record Inventory(List<Volume> volumes) {
        Inventory {
            volumes = List.copyOf(volumes);
        }

        String hash() {
            return volumes.isEmpty() ? "none" : Sha256.hex(Json.bytes(this));
        }
    }

    /**
     * A volume on a linked host.
     *
     * @param name the name of its PersistentVolume
     * @param claim the claim that it was created for, as {@code namespace/name}
     * @param cluster the id of the cluster that created it
     * @param bytes the approximate size of its files when the host last measured them
     */
    public record HostVolume(String name, String claim, String cluster, HostId host, long bytes) {}

    /**
     * The volumes at one revision of the group. It is kept so that idle rounds cost the same for any number of volumes.
     *
     * @param hashes the hash of each host's inventory
     */
    private record Listing(String group, long revision, List<HostVolume> volumes, Map<HostId, String> hashes) {}

    private final LocalVolumes local;
    private final Group group;
    private final Presence presence;
    private final Rpc rpc;
    private final Slice<Inventory> slice;
    private final ReconcileLoop measuring = new ReconcileLoop("bowline-volumes-measure", this::measure);
    private final ReconcileLoop collecting = new ReconcileLoop("bowline-volumes-collect", this::collect);
    private volatile Inventory own = new Inventory(List.of());
    private final ChangeListeners changes = new ChangeListeners();
    private final List<Subscription> watches;
    private volatile Listing listing = new Listing("", -1, List.of(), Map.of());
    private List<HostVolume> announced = List.of(); // confined to the collecting thread

    @Activate
    public Volumes(@Reference Group group, @Reference Presence presence, @Reference Peers peers) {
        this(group, presence, peers, Path.of("/var/lib/bowline-volumes"));
    }

    /** @param root the directory that contains this host's volumes */
    public Volumes(Group group, Presence presence, Peers peers, Path root) {
        local = new LocalVolumes(root);
        this.group = group;
        this.presence = presence;
        rpc = new Rpc(peers, protocol());
        slice = group.slice(KEY, Inventory.class);
        watches = List.of(presence.watch(collecting::wake), group.watch(collecting::wake));
        measuring.start();
        collecting.start();
    }

    @Deactivate
    public void close() {
        watches.forEach(Subscription::close);
        measuring.close();
        collecting.close();
    }

    /** Returns all known volumes, sorted by claim. Does not block. */
    public List<HostVolume> all() {
        return listing().volumes();
    }

    /** Registers a listener for changes of {@link #all}. It must not block. */
    public Subscription watch(Runnable changed) {
        return changes.watch(changed);
    }

    private Listing listing() {
        GroupView view = group.view();
        Listing known = listing;
        if (known.group().equals(view.id()) && known.revision() == view.revision()) {
            return known;
        }
        List<HostVolume> volumes = new ArrayList<>();
        Map<HostId, String> hashes = new HashMap<>();
        slice.all().forEach((key, entry) -> {
            HostId host = new HostId(key);
            hashes.put(host, entry.value().hash());
            if (view.member(host).isPresent()) {
                for (Volume one : entry.value().volumes()) {
                    volumes.add(new HostVolume(one.name(), one.claim(), one.cluster(), host, one.bytes()));
                }
            }
        });
        volumes.sort(Comparator.comparing(HostVolume::claim));
        Listing current = new Listing(view.id(), view.revision(), List.copyOf(volumes), hashes);
        listing = current;
        return current;
    }

    /** Creates a volume on a host unless it exists, and returns its path there. Blocks on that host. */
    public String create(HostId host, String name, String claim, Assignment cluster) throws IOException {
        return call(host, Operation.CREATE, new Volume(name, claim, cluster.cluster(), 0), String.class);
    }

    /** Returns the directory with the files of a volume on this host. */
    public Path path(String name) {
        return local.data(name);
    }

    public Path stagingPath() {
        return local.root().resolve("staging");
    }

    /** Moves files from below {@link #stagingPath} into a new volume on this host. */
    public void importFiles(String name, String claim, String cluster, Path files) throws IOException {
        local.importFiles(new Volume(name, claim, cluster, 0), files);
        measuring.wake();
    }

    /** Erases a volume's data. Blocks on its host. */
    public void erase(HostVolume volume) throws IOException {
        call(
                volume.host(),
                Operation.ERASE,
                new Volume(volume.name(), volume.claim(), volume.cluster(), 0),
                Boolean.class);
    }

    private <T> T call(HostId host, Operation operation, Object argument, Class<T> type) throws IOException {
        return host.equals(group.view().self())
                ? type.cast(execute(host, Rpc.Request.of(operation, argument)))
                : rpc.call(host, operation, argument, type);
    }

    @Override
    public String protocol() {
        return "volumes/1";
    }

    @Override
    public void handle(Channel channel) throws IOException {
        Rpc.serve(channel, this::execute);
    }

    private Object execute(HostId client, Rpc.Request request) throws IOException {
        if (!group.view().voters().contains(client)) {
            throw new IOException(client + " is not a leader");
        }
        Operation operation = request.operation(Operation.class);
        if (operation == Operation.LIST) {
            return own;
        }
        try {
            if (operation == Operation.CREATE) {
                return local.create(request.argument(Volume.class)).toString();
            }
            local.erase(request.argument(Volume.class));
            return true;
        } finally {
            measuring.wake();
        }
    }

    private Duration measure() {
        long start = System.nanoTime();
        try {
            own = new Inventory(local.list());
            presence.publish(KEY, own.hash().getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            LOG.warn("Cannot list the volumes in {}: {}", local.root(), e.toString());
        }
        return INTERVAL.plusNanos(IDLE_FACTOR * (System.nanoTime() - start));
    }

    private Duration collect() {
        Listing current = listing();
        boolean changed = !current.volumes().equals(announced);
        announced = current.volumes();
        if (changed) {
            changes.notifyListeners();
        }
        if (!group.view().leads()) {
            return INTERVAL;
        }
        presence.reports().forEach((host, report) -> {
            String known = current.hashes().getOrDefault(host, "none");
            if (report.reachable()
                    && report.text(KEY).filter(hash -> !hash.equals(known)).isPresent()) {
                try {
                    Inventory inventory = call(host, Operation.LIST, "", Inventory.class);
                    if (!inventory.hash().equals(known)) {
                        group.commit(Commit.of(
                                Actor.SYSTEM,
                                inventory.volumes().isEmpty()
                                        ? slice.remove(host.value())
                                        : slice.put(host.value(), inventory)));
                    }
                } catch (IOException e) {
                    LOG.debug("Cannot record the volumes of {}; will retry", host, e);
                }
            }
        });
        return INTERVAL;
    }
}
