package org.bowline.volumes.node;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.group.Entry;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Slice;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Peers;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.transport.Channel;
import org.bowline.base.rpc.Rpc;
import org.bowline.base.thread.Backoff;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.driver.kubernetes.api.KubernetesRefusals;
import org.bowline.volumes.keys.MasterKey;
import org.bowline.volumes.state.KeyHolders;
import org.bowline.volumes.state.SnapshotCatalog;
import org.bowline.volumes.state.SnapshotRefusals;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gets every master key to all leaders, and off the other hosts of a running cluster. A host sends its keys to each
 * leader that lacks one. No request returns a key.
 *
 * <p>Without a cluster, the former control-plane hosts keep their keys, because the only leader could be lost.
 * Unlinking deletes no key either.
 *
 * <p>Thread-safe. Owns the thread {@code bowline-snapshots-keys}.
 */
@Component(immediate = true)
public final class KeyHandover implements ProtocolHandler {
    /** Beyond this number, a leader accepts a follower's key only if a listed snapshot needs it. */
    static final int MAX_KEYS = 200;

    private static final Logger LOG = LoggerFactory.getLogger(KeyHandover.class);

    private enum Method {
        STORE
    }

    /** @param keys all keys that the sender has */
    private record Handover(List<MasterKey> keys) {
        Handover {
            keys = List.copyOf(keys);
        }
    }

    private final Group group;
    private final KubernetesAccess kubernetes;
    private final SnapshotCatalog catalog;
    private final MasterKeys keys;
    private final Slice<Cluster> clusters;
    private final Rpc rpc;
    private final ReconcileLoop loop = new ReconcileLoop("bowline-snapshots-keys", this::round);
    private final Backoff backoff = new Backoff(System::nanoTime, Duration.ofMillis(250), Duration.ofSeconds(10));
    private final List<Subscription> watches;
    private boolean warned; // confined to the loop

    @Activate
    public KeyHandover(
            @Reference Group group,
            @Reference Peers peers,
            @Reference KubernetesAccess kubernetes,
            @Reference SnapshotCatalog catalog,
            @Reference LocalStore local) {
        this.group = group;
        this.kubernetes = kubernetes;
        this.catalog = catalog;
        keys = local.keys();
        clusters = group.slice(Cluster.SLICE, Cluster.class);
        rpc = new Rpc(new NamedPeers(peers, group), protocol());
        watches = List.of(kubernetes.watch(loop::wake), catalog.watch(() -> {
            if (catalog.serial() > 0 || cluster().isPresent()) {
                loop.wake();
            }
        }));
        loop.start();
    }

    @Deactivate
    public void close() {
        watches.forEach(Subscription::close);
        loop.close();
    }

    private Optional<Cluster> cluster() {
        return clusters.get(Cluster.KEY).map(Entry::value);
    }

    /** Omits a voter that is being removed, because it may have been stolen. */
    private Set<HostId> leaders() {
        Set<HostId> voters = group.view().voters();
        return cluster().map(cluster -> cluster.leaders(voters)).orElse(voters);
    }

    private Duration round() {
        GroupView view = group.view();
        if (!view.hasState()) {
            return ReconcileLoop.IDLE;
        }
        try {
            followCluster(view); // is never delayed, because the cluster could be deleted
            if (!backoff.isDue()) {
                return backoff.remaining();
            }
            if (view.leader().isPresent()) {
                handOver(view);
            }
            backoff.reset();
            warned = false;
            return ReconcileLoop.IDLE;
        } catch (IOException e) {
            if (!warned) {
                LOG.warn(
                        "Cannot save or hand over the keys of the snapshots; will retry: {}",
                        SnapshotRefusals.detail(e));
            }
            warned = true;
            return backoff.recordFailure();
        }
    }

    private void followCluster(GroupView view) throws IOException {
        boolean rotating =
                cluster().filter(cluster -> cluster.rotation().unfinished()).isPresent();
        if (!leaders().contains(view.self())) {
            keys.forgetCurrent();
        } else if (kubernetes.clusterId().isPresent()) {
            if (rotating) {
                keys.forgetCurrent();
            }
            List<MasterKey> derived;
            try {
                derived = MasterKeys.deriveFrom(kubernetes);
            } catch (IOException e) {
                if (e instanceof RefusedException refused && refused.reason().is(KubernetesRefusals.KEYS_OUTDATED)) {
                    keys.forgetCurrent();
                }
                LOG.trace("The driver does not have the cluster's keys yet, which it reports itself", e);
                return;
            }
            keys.add(derived);
            if (!rotating) {
                keys.setCurrent(derived.get(0));
            }
        }
    }

    private void handOver(GroupView view) throws IOException {
        if (view.voter()) {
            keys.publish();
        }
        List<MasterKey> own = keys.all();
        Set<String> ids = idsOf(own);
        KeyHolders holders = catalog.keyHolders();
        boolean givingUp = !own.isEmpty() && mayGiveUp(ids);
        boolean sendToAll = givingUp || !holders.of(view.self()).equals(ids);
        List<HostId> recipients = leaders().stream()
                .filter(leader -> !leader.equals(view.self()))
                .filter(leader -> sendToAll || !holders.of(leader).containsAll(ids))
                .filter(leader -> catalog.copies().isReachable(leader))
                .toList();
        sendToEach(recipients, own);
        if (givingUp && !recipients.isEmpty()) { // the record alone could be outdated, for example after a restore
            giveUp(own);
        }
    }

    /**
     * Returns whether this host is outside the control plane of a running cluster, whose nodes all have the keys. Only
     * a worker leaves them to a single node, because another host keeps its copies in case that node is lost.
     */
    private boolean mayGiveUp(Set<String> ids) {
        HostId self = group.view().self();
        Set<HostId> controlPlane = cluster()
                .filter(cluster -> cluster.phase() == Cluster.Phase.RUNNING)
                .map(Cluster::leaders)
                .orElse(Set.of());
        boolean staysNode = cluster()
                .flatMap(cluster -> cluster.node(self))
                .filter(node -> node.stage() != Cluster.Stage.LEAVING)
                .isPresent();
        return controlPlane.size() >= (staysNode ? 1 : 2)
                && !controlPlane.contains(self)
                && !leaders().contains(self)
                && controlPlane.stream()
                        .allMatch(node -> catalog.keyHolders().of(node).containsAll(ids));
    }

    /** Synchronized, so that this host never deletes a key after confirming it to another. */
    private synchronized void giveUp(List<MasterKey> confirmed) throws IOException {
        if (mayGiveUp(idsOf(confirmed))) {
            keys.remove(confirmed);
            LOG.info("Deleted this host's keys for snapshots, because the control-plane nodes have them");
            loop.wake();
        }
    }

    private void sendToEach(List<HostId> recipients, List<MasterKey> own) throws IOException {
        IOException failure = null;
        for (HostId leader : recipients) {
            try {
                send(leader, own);
            } catch (IOException e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    /** Returns once the leader has all of the keys on disk. */
    void send(HostId leader, List<MasterKey> own) throws IOException {
        if (!rpc.call(leader, Method.STORE, new Handover(own), Boolean.class)) {
            throw new IOException(
                    group.view().name(leader) + " has too many keys, and accepts only those of listed snapshots");
        }
    }

    @Override
    public String protocol() {
        return "snapshot-keys/1";
    }

    @Override
    public void handle(Channel channel) throws IOException {
        Rpc.serve(channel, (client, request) -> switch (request.operation(Method.class)) {
            case STORE -> accept(client, request.argument(Handover.class).keys());
        });
    }

    /** Returns whether all keys were saved. An invented key is harmless, because it never becomes the current one. */
    private synchronized boolean accept(HostId sender, List<MasterKey> offered) throws IOException {
        Set<HostId> leaders = leaders();
        if (!leaders.contains(group.view().self())) {
            throw new IOException("the host is not a leader");
        }
        Set<String> known = new HashSet<>(keys.ids());
        long unknown = offered.stream().filter(key -> !known.contains(key.id())).count();
        boolean acceptAll = leaders.contains(sender) || known.size() + unknown <= MAX_KEYS;
        catalog.index().stored().forEach(snapshot -> known.add(snapshot.key().master()));
        List<MasterKey> accepted = offered.stream()
                .filter(key -> acceptAll || known.contains(key.id()))
                .toList();
        keys.add(accepted);
        keys.publish();
        if (!group.view().voters().contains(sender)) {
            catalog.keyHolders().set(sender, idsOf(accepted));
        }
        return accepted.size() == offered.size();
    }

    private static Set<String> idsOf(List<MasterKey> masters) {
        return masters.stream().map(MasterKey::id).collect(Collectors.toSet());
    }
}
