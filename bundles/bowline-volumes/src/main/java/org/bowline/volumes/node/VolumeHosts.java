package org.bowline.volumes.node;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.bowline.api.ConditionWait;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Peers;
import org.bowline.api.peers.Presence;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.transport.Channel;
import org.bowline.base.rpc.Rpc;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.volumes.node.LocalVolumes.Description;
import org.bowline.volumes.node.LocalVolumes.Position;
import org.bowline.volumes.state.ClaimRecords;
import org.bowline.volumes.state.Job;
import org.bowline.volumes.state.Jobs;
import org.bowline.volumes.state.Snapshot.Source;
import org.bowline.volumes.state.SnapshotCatalog;
import org.bowline.volumes.state.SnapshotRefusals;
import org.bowline.volumes.state.StoredVolume;
import org.bowline.volumes.state.StoredVolume.Stage;
import org.bowline.volumes.state.VolumeInventories.Inventory;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates, fences and erases volumes on their hosts, with or without a cluster. Each host applies the
 * {@link FenceRules} itself, and publishes a hash of its inventory.
 *
 * <p>Thread-safe. Calls block on the other host, and need a leader. Owns the threads {@code bowline-volumes-fence} and
 * {@code bowline-volumes-measure}.
 */
@Component(
        immediate = true,
        service = {VolumeHosts.class, ProtocolHandler.class})
public final class VolumeHosts implements ProtocolHandler {
    static final String PRESENCE_KEY = "volumes";

    private static final Logger LOG = LoggerFactory.getLogger(VolumeHosts.class);
    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final Duration ERASE_TURN = Duration.ofSeconds(10); // well within the timeout of a request
    private static final int MAX_ERASE_TURNS = 360;
    private static final int IDLE_FACTOR = 100; // measuring large volumes takes at most 1 % of the time
    private static final Set<Stage> DISPOSABLE = Set.of(Stage.NEW, Stage.EPHEMERAL);

    private enum Method {
        LIST,
        CREATE,
        CREATE_EPHEMERAL,
        SEAL,
        DISCARD,
        CHECK_ERASE,
        ERASE
    }

    /** The host acts only when it has caught up with the caller's group and revision. */
    private record Call(Source volume, String group, long revision) {}

    private final Group group;
    private final Presence presence;
    private final LocalVolumes local;
    private final ClaimRecords records;
    private final Jobs jobs;
    private final SnapshotCatalog catalog;
    private final LocalStore store;
    private final Rpc rpc;
    private final Map<String, Long> sizes = new ConcurrentHashMap<>();
    private final ReconcileLoop fencing = new ReconcileLoop("bowline-volumes-fence", this::round);
    private final ReconcileLoop measuring = new ReconcileLoop("bowline-volumes-measure", this::measure);
    private final Subscription watch;
    private String published = ""; // guarded by this

    @Activate
    public VolumeHosts(
            @Reference Group group,
            @Reference Presence presence,
            @Reference Peers peers,
            @Reference LocalVolumes local,
            @Reference ClaimRecords records,
            @Reference Jobs jobs,
            @Reference SnapshotCatalog catalog,
            @Reference LocalStore store) {
        this.group = group;
        this.presence = presence;
        this.local = local;
        this.records = records;
        this.jobs = jobs;
        this.catalog = catalog;
        this.store = store;
        rpc = new Rpc(new NamedPeers(peers, group), protocol());
        watch = group.watch(fencing::wake);
        fencing.start();
        measuring.start();
    }

    @Deactivate
    public void close() {
        watch.close();
        measuring.close();
        fencing.close();
    }

    /**
     * Creates an empty volume unless it exists. Pods can mount it once it is recorded, or at once if it is ephemeral.
     */
    public void create(Source volume, boolean ephemeral) throws IOException {
        change(ephemeral ? Method.CREATE_EPHEMERAL : Method.CREATE, volume);
    }

    /** Returns whether the volume is fenced and not mounted, so that its files can no longer change. */
    public boolean seal(Source volume) throws IOException {
        return change(Method.SEAL, volume);
    }

    /**
     * Deletes a volume that is ephemeral or has never been current. The host refuses any other. A large volume stays
     * listed until enough calls have been made.
     */
    public void discard(Source volume) throws IOException {
        change(Method.DISCARD, volume);
    }

    /** Throws if the host is unreachable or would refuse an {@link #erase}. */
    public void checkErase(Source volume) throws IOException {
        change(Method.CHECK_ERASE, volume);
    }

    /** Erases a volume's data unless it is mounted. Has no effect if it does not exist. */
    public void erase(Source volume) throws IOException {
        for (int turn = 0; turn < MAX_ERASE_TURNS && !Thread.currentThread().isInterrupted(); turn++) {
            if (change(Method.ERASE, volume)) {
                return;
            }
        }
        throw new IOException("only some of the files were erased. Repeat the deletion to erase the rest");
    }

    /** Returns a host's current inventory. */
    public Inventory list(HostId host) throws IOException {
        return call(host, Method.LIST, "", Inventory.class);
    }

    private boolean change(Method method, Source volume) throws IOException {
        GroupView view = group.view();
        return call(volume.host(), method, new Call(volume, view.id(), view.revision()), Boolean.class);
    }

    private <T> T call(HostId host, Method method, Object argument, Class<T> type) throws IOException {
        if (host.equals(group.view().self())) {
            return type.cast(execute(host, Rpc.Request.of(method, argument)));
        }
        return rpc.call(host, method, argument, type);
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
        Method method = request.operation(Method.class);
        if (method == Method.LIST) {
            return reconcile();
        }
        Call call = request.argument(Call.class);
        awaitState(call);
        String id = call.volume().volume();
        reconcile();
        if (method == Method.SEAL) {
            return isSealed(id);
        }
        if (method == Method.CHECK_ERASE) {
            LocalVolumes.requireUnmounted(id);
        } else if (method == Method.DISCARD || method == Method.ERASE) {
            Set<Stage> allowed = method == Method.DISCARD ? DISPOSABLE : EnumSet.allOf(Stage.class);
            if (!local.erase(id, allowed, ERASE_TURN)) {
                return false;
            }
        } else {
            Stage stage = method == Method.CREATE ? Stage.NEW : Stage.EPHEMERAL;
            local.create(id, new Description(call.volume().claim(), stage, Position.of(group.view())));
        }
        fencing.wake();
        return true;
    }

    private void awaitState(Call call) throws IOException {
        BooleanSupplier caughtUp = () -> {
            GroupView view = group.view();
            return view.id().equals(call.group()) && view.revision() >= call.revision();
        };
        try {
            if (!ConditionWait.until(group::watch, caughtUp, INTERVAL)) {
                throw new IOException("the host is catching up with the site's state");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    /** Saves the fence again, because the caller relies on it even after a power cut, and must see a failed write. */
    private synchronized boolean isSealed(String id) throws IOException {
        if (local.isOpen(id)) {
            return false;
        }
        Optional<Description> stored = local.describe(id);
        if (stored.isEmpty() || stored.get().stage() == Stage.RETIRED) {
            throw new RefusedException(
                    SnapshotRefusals.FAILED, "The volume " + id + " is missing or has been replaced");
        }
        local.fence(id, new Description(stored.get().claim(), stored.get().stage(), Position.of(group.view())));
        return !LocalVolumes.isMounted(id);
    }

    private Duration round() {
        try {
            reconcile();
        } catch (IOException e) {
            LOG.warn("Cannot list the volumes in {}: {}", local.root(), e.toString());
        }
        return INTERVAL;
    }

    /** Opens and fences this host's volumes, and publishes the result. */
    private synchronized Inventory reconcile() throws IOException {
        // In this order: a job leaves FINALISING with the same commit that replaces its volumes.
        GroupView view = group.view();
        boolean importing = store.awaitsImport();
        List<Job> running = jobs.unfinished();
        FenceRules rules = FenceRules.of(view.self(), running, records.all(), catalog.index());
        if (importing) { // the machine may still have the old site's volumes, and writes to those would be dropped
            rules.suspended().addAll(rules.current().keySet());
        }

        Map<String, StoredVolume> found = new TreeMap<>();
        rules.current().forEach((id, claim) -> found.put(id, new StoredVolume(id, claim, Stage.MISSING, null)));
        for (String id : local.ids()) {
            try {
                Optional<Description> stored = local.describe(id);
                if (stored.isPresent()) {
                    found.put(id, reconcileVolume(id, stored.get(), rules, view));
                }
            } catch (IOException e) {
                LOG.warn("Cannot read the volume {}: {}", id, e.toString());
            }
        }
        Inventory inventory = new Inventory(List.copyOf(found.values()));
        String hash = inventory.hash();
        if (!hash.equals(published)) {
            presence.publish(PRESENCE_KEY, hash.getBytes(StandardCharsets.US_ASCII));
            published = hash;
            if (!sizes.keySet().containsAll(local.ids())) {
                measuring.wake();
            }
        }
        return inventory;
    }

    private StoredVolume reconcileVolume(String id, Description stored, FenceRules rules, GroupView view) {
        if (!Files.isDirectory(local.data(id))) {
            // The remains of an interrupted deletion keep their stage, so that they are listed or discarded.
            return new StoredVolume(
                    id, stored.claim(), rules.current().containsKey(id) ? Stage.MISSING : stored.stage(), null);
        }
        Description next = stored;
        Position position = Position.of(view);
        if (view.hasState() && position.mayOverride(stored.decidedAt())) {
            next = new Description(rules.claim(id, stored.claim()), rules.nextStage(id, stored.stage()), position);
            boolean open = rules.mayMount(id, next.stage());
            if (open != local.isOpen(id) || next.stage() != stored.stage()) {
                apply(id, next, open);
            }
        }
        boolean blocked = next.stage() != Stage.EPHEMERAL && rules.mayMount(id, next.stage()) && !local.isOpen(id);
        return new StoredVolume(id, next.claim(), blocked ? Stage.BLOCKED : next.stage(), sizes.get(id));
    }

    private void apply(String id, Description next, boolean open) {
        try {
            if (open) {
                local.open(id, next);
            } else {
                local.fence(id, next);
            }
        } catch (IOException e) {
            LOG.warn("Cannot {} the volume of {}; will retry: {}", open ? "open" : "fence", next.claim(), e.toString());
        }
    }

    private Duration measure() {
        long start = System.nanoTime();
        try {
            List<String> ids = local.ids();
            sizes.keySet().retainAll(Set.copyOf(ids));
            ids.forEach(this::measureVolume);
            discardAfterLeaving(ids);
        } catch (IOException e) {
            LOG.warn("Cannot maintain the volumes in {}: {}", local.root(), e.toString());
        }
        fencing.wake();
        return INTERVAL.plusNanos(IDLE_FACTOR * (System.nanoTime() - start));
    }

    private void measureVolume(String id) {
        try {
            sizes.put(id, local.measure(id));
        } catch (IOException e) {
            LOG.warn("Cannot measure the volume {}: {}", id, e.toString());
        }
    }

    /** No controller discards the ephemeral volumes of a host that is no longer a node. */
    private void discardAfterLeaving(List<String> ids) throws IOException {
        GroupView view = group.view();
        if (!view.hasState() || catalog.mayHold(view.self())) {
            return;
        }
        for (String id : ids) {
            Description stored = local.describe(id).orElse(null);
            if (stored != null
                    && stored.stage() == Stage.EPHEMERAL
                    && Position.of(view).mayOverride(stored.decidedAt())) {
                local.erase(id, DISPOSABLE, ERASE_TURN.multipliedBy(MAX_ERASE_TURNS));
            }
        }
    }
}
