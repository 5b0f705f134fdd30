package org.bowline.volumes.control;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.reflect.Constructor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.chunks.ChunkStore;
import org.bowline.api.group.Group;
import org.bowline.api.group.Member;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Presence;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.transport.Transport;
import org.bowline.content.store.PrivateChunkStores;
import org.bowline.testkit.LoopbackPeers;
import org.bowline.testkit.MemoryAudit;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.MemoryPresence;
import org.bowline.testkit.MemoryTrust;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;
import org.bowline.testkit.TestServices;
import org.bowline.volumes.SnapshotBackupPart;
import org.bowline.volumes.Snapshots;
import org.bowline.volumes.VolumeMonitor;
import org.bowline.volumes.node.InventoryCollector;
import org.bowline.volumes.node.KeyHandover;
import org.bowline.volumes.node.LocalStore;
import org.bowline.volumes.node.LocalVolumes;
import org.bowline.volumes.node.SnapshotOffers;
import org.junit.platform.commons.support.ReflectionSupport;

/** A host that runs all controllers of this module in the test's JVM. Only one thread may change it. */
final class NodelessHost {
    /**
     * The components that are started. Those that they reference are created on demand, as Declarative Services would.
     */
    private static final List<Class<?>> COMPONENTS = List.of(
            SnapshotOffers.class,
            KeyHandover.class,
            InventoryCollector.class,
            SnapshotController.class,
            ClaimController.class,
            NodeEvacuation.class,
            SnapshotBackupPart.class,
            Snapshots.class,
            VolumeEraser.class,
            VolumeMonitor.class);

    final String name;
    final HostId id;
    final TestHost machine;
    final MemoryGroup group;
    final LocalVolumes volumes;
    volatile boolean powered = true;
    volatile boolean isolated;
    volatile boolean diskFull;

    private final NodelessSite site;
    private final TestIdentity identity = new TestIdentity();
    private final MemoryTrust trust = new MemoryTrust();
    private final Transport transport;
    private final List<Object> services = new ArrayList<>();
    private final Deque<Object> started = new ArrayDeque<>();
    private volatile AtomicBoolean alive = new AtomicBoolean(); // one for each start

    NodelessHost(NodelessSite site, String name, Path directory) {
        this.site = site;
        this.name = name;
        id = identity.id();
        Endpoint endpoint = site.network.reserve();
        machine = TestHost.linkable(name, directory, endpoint);
        group = new MemoryGroup(site.world, member(), trust);
        volumes = new LocalVolumes(directory.resolve("volumes"));
        transport = site.network.join(endpoint, identity, trust);
    }

    Member member() {
        return new Member(id, identity.key(), machine.facts(), 0);
    }

    boolean isConnected() {
        return powered && !isolated;
    }

    boolean hasAgent() {
        return alive.get();
    }

    void startAgent() throws IOException {
        AtomicBoolean running = new AtomicBoolean(true);
        alive = running;
        Files.createDirectories(machine.data());
        ChunkStore.Factory stores =
                (directory, quota) -> new PrivateChunkStores().open(directory, () -> diskFull ? 1 : quota.getAsLong());
        services.addAll(List.of(
                machine,
                volumes,
                stores,
                site.settings,
                new MemoryAudit(id),
                new LoopbackPeers(transport, trust),
                groupWhile(running),
                presenceWhile(running),
                new NodelessAccess(site, this, running::get)));
        COMPONENTS.forEach(this::get);
    }

    /** Keeps the agent from committing and publishing, as if it had been killed. It must still be stopped. */
    void halt() {
        alive.set(false);
    }

    void stopAgent() throws IOException {
        if (!started.isEmpty()) {
            get(LoopbackPeers.class).close();
            started.forEach(NodelessHost::deactivate);
            alive.set(false);
            started.clear();
            services.clear();
            site.board.reachable(id, false);
        }
    }

    /** Damages each pack of the store, and runs the daily verification. */
    void corruptChunks(RandomGenerator random) throws IOException {
        if (site.hosts.size() == 1) {
            throw new IOException("The host has the only copy of the backup");
        }
        get(LocalStore.class).use(store -> {
            store.verify(); // closes the pack that is being written
            try (Stream<Path> files = Files.walk(machine.data().resolve("snapshots"))) {
                List<File> packs = files.map(Path::toFile)
                        .filter(file -> file.getName().endsWith(".pack") && file.length() > 0)
                        .toList();
                for (File pack : packs) {
                    try (RandomAccessFile file = new RandomAccessFile(pack, "rw")) {
                        file.seek(random.nextLong(file.length()));
                        file.write(random.nextInt());
                    }
                }
            }
            long lost = store.lost();
            store.verify();
            if (store.lost() == lost) {
                throw new IOException("No chunk was hit");
            }
            return store;
        });
    }

    private Group groupWhile(AtomicBoolean running) {
        return TestServices.proxy(Group.class, (proxy, method, arguments) -> {
            if (method.getName().equals("commit")
                    && (!running.get() || group.view().leaderLost().isPresent())) {
                throw new RefusedException(Refusal.MAJORITY_LOST, name + " has no quorum");
            }
            return ReflectionSupport.invokeMethod(method, group, arguments);
        });
    }

    private Presence presenceWhile(AtomicBoolean running) {
        Presence presence = new MemoryPresence(site.board, id, UUID.randomUUID().toString());
        return TestServices.proxy(
                Presence.class,
                (proxy, method, arguments) -> method.getName().equals("publish") && !running.get()
                        ? null
                        : ReflectionSupport.invokeMethod(method, presence, arguments));
    }

    /** Returns a service of the running agent. */
    <T> T get(Class<T> type) {
        return type.cast(services.stream().filter(type::isInstance).findFirst().orElseGet(() -> activate(type)));
    }

    private Object activate(Class<?> type) {
        assertThat(type.getConstructors())
                .as("the public constructors of %s", type)
                .hasSize(1);
        Constructor<?> constructor = type.getConstructors()[0];
        try {
            Object component = constructor.newInstance(
                    Stream.of(constructor.getParameterTypes()).map(this::get).toArray());
            services.add(component);
            started.push(component);
            if (component instanceof ProtocolHandler handler) {
                get(LoopbackPeers.class).host(handler);
            }
            return component;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot activate " + type, e);
        }
    }

    private static void deactivate(Object component) {
        ReflectionSupport.findMethod(component.getClass(), "close")
                .ifPresent(close -> ReflectionSupport.invokeMethod(close, component));
    }

    @Override
    public String toString() {
        return name;
    }
}
