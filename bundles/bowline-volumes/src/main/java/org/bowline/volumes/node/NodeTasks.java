package org.bowline.volumes.node;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.bowline.api.DisplayName;
import org.bowline.api.RefusedException;
import org.bowline.api.group.Group;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Peers;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.transport.Channel;
import org.bowline.base.process.FileTree;
import org.bowline.base.rpc.Rpc;
import org.bowline.base.thread.ThreadPools;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.volumes.api.Volumes.Watcher;
import org.bowline.volumes.keys.VolumeKey;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.state.SnapshotCatalog;
import org.bowline.volumes.state.SnapshotRefusals;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs tasks on the host of a volume, for the control plane. The client repeats its request until the task has ended,
 * so a task survives a lost connection, and starts again after a restart of the agent.
 *
 * <p>Thread-safe. Calls block until the task ends, and throw {@link SnapshotRefusals#FAILED} if it fails. A call with
 * the key of a recent task returns that task's result. Owns the threads {@code bowline-snapshot} and
 * {@code bowline-restore}.
 */
@Component(
        immediate = true,
        service = {NodeTasks.class, ProtocolHandler.class})
public final class NodeTasks implements ProtocolHandler {
    private static final Logger LOG = LoggerFactory.getLogger(NodeTasks.class);
    private static final Duration POLL = Duration.ofSeconds(3);
    private static final Duration TIMEOUT = Duration.ofHours(12);
    private static final Duration ABANDONED = Duration.ofMinutes(1);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

    /** The shell commands to run in a container before and after the pause. An empty one is skipped. */
    public record ContainerHook(String containerId, String before, String after) {}

    /**
     * The bytes that a host can still write to new volumes, and to its snapshot store.
     *
     * @param sameDisk whether both are on one file system
     */
    public record Space(long volumes, long store, boolean sameDisk) {}

    /**
     * @param volumes the keys of the volumes to snapshot together, by their names
     * @param maxPause zero for a {@link Snapshot.Trigger#PRECOPY}
     */
    public record Take(Map<String, VolumeKey> volumes, List<ContainerHook> hooks, Duration maxPause) {}

    private enum Method {
        TAKE,
        RESTORE,
        SPACE
    }

    /**
     * A request, with the argument for its method.
     *
     * @param serial the catalog's serial number, which the host waits for
     */
    private record Call(String key, long serial, @Nullable Take take, Restorer.@Nullable Request restore) {}

    /** Both fields are null while the task is running. */
    private record Reply(
            @Nullable Map<String, Snapshot.Contents> result,
            @Nullable String failure) {}

    private record Task(
            Future<Map<String, Snapshot.Contents>> result,
            @Nullable Take take,
            long polledAt) {
        boolean hasCapturedAnyOf(Set<String> volumes) {
            return take != null
                    && result.isDone()
                    && !Collections.disjoint(take.volumes().keySet(), volumes);
        }
    }

    private final Group group;
    private final Rpc rpc;
    private final KubernetesAccess kubernetes;
    private final SnapshotCatalog catalog;
    private final LocalStore local;
    private final Replicator replicator;
    private final LocalVolumes volumes;
    private final Restorer restorer;
    private final ExecutorService taking =
            ThreadPools.queued("bowline-snapshot", 1); // two must never pause the same pod
    private final ExecutorService restoring = ThreadPools.queued("bowline-restore", 1);
    private final Map<String, Task> tasks = new HashMap<>(); // guarded by this

    @Activate
    public NodeTasks(
            @Reference Group group,
            @Reference Peers peers,
            @Reference KubernetesAccess kubernetes,
            @Reference SnapshotCatalog catalog,
            @Reference LocalStore local,
            @Reference Replicator replicator,
            @Reference LocalVolumes volumes) {
        this.group = group;
        this.kubernetes = kubernetes;
        this.catalog = catalog;
        this.local = local;
        this.replicator = replicator;
        this.volumes = volumes;
        restorer = new Restorer(group, catalog, local, replicator, volumes);
        rpc = new Rpc(new NamedPeers(peers, group), protocol());
        restoring.execute(this::cleanUp);
    }

    private void cleanUp() {
        try {
            PodFreezer.resumeAll();
            FileTree.delete(volumes.staging());
        } catch (IOException e) {
            LOG.error("Cannot clean up after an interrupted snapshot or restore", e);
        }
    }

    @Deactivate
    public void close() throws InterruptedException {
        taking.shutdownNow();
        restoring.shutdownNow();
        for (ExecutorService pool : List.of(taking, restoring)) {
            pool.awaitTermination(STOP_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        }
    }

    /**
     * Takes a snapshot, and returns the untrusted contents by volume. A repeated call takes it again if one of the
     * volumes has been captured since.
     */
    public Map<String, Snapshot.Contents> take(HostId host, String key, Take request, Watcher watcher)
            throws IOException {
        return call(host, Method.TAKE, new Call(key, catalog.serial(), request, null), watcher);
    }

    /** Returns a host's untrusted report of its free space. */
    public Space space(HostId host) throws IOException {
        return host.equals(group.view().self()) ? restorer.space() : rpc.call(host, Method.SPACE, "", Space.class);
    }

    /** Copies a snapshot to a host. Unless the volume is null or exists, creates it there from the snapshot. */
    public void restore(HostId host, String key, Snapshot snapshot, Snapshot.@Nullable Source volume, Watcher watcher)
            throws IOException {
        catalog.addHolder(snapshot.number(), host);
        Restorer.Request request = new Restorer.Request(snapshot.number(), volume, keysToRestore(snapshot, host));
        call(host, Method.RESTORE, new Call(key + "/" + snapshot.number(), catalog.serial(), null, request), watcher);
    }

    /** The target of a move also reads the move's other first copies, to add up the space that they need. */
    private Map<Long, VolumeKey> keysToRestore(Snapshot snapshot, HostId host) throws IOException {
        Map<Long, VolumeKey> keys = new HashMap<>();
        keys.put(snapshot.number(), local.keys().keyOf(snapshot));
        for (Snapshot precopy : catalog.index().precopies()) {
            if (precopy.name().equals(snapshot.name()) && precopy.holders().containsKey(host)) {
                keys.put(precopy.number(), local.keys().keyOf(precopy));
            }
        }
        return keys;
    }

    private Map<String, Snapshot.Contents> call(HostId host, Method method, Call call, Watcher watcher)
            throws IOException {

        for (long begin = System.nanoTime(); System.nanoTime() - begin < TIMEOUT.toNanos(); ) {
            watcher.check();
            long start = System.nanoTime();
            Reply reply = host.equals(group.view().self()) ? poll(method, call) : pollRemote(host, method, call);
            if (reply.failure() != null) {
                throw new RefusedException(
                        SnapshotRefusals.FAILED,
                        "On " + group.view().name(host) + ", " + DisplayName.sanitise(reply.failure(), 300));
            }
            if (reply.result() != null) {
                return reply.result();
            }
            LockSupport.parkNanos(POLL.toNanos() - (System.nanoTime() - start)); // only a hostile host answers early
        }
        throw new RefusedException(
                SnapshotRefusals.FAILED,
                "%s did not finish within %d hours".formatted(group.view().name(host), TIMEOUT.toHours()));
    }

    private Reply pollRemote(HostId host, Method method, Call call) throws IOException {
        try {
            return rpc.call(host, method, call, Reply.class);
        } catch (RefusedException | InterruptedIOException e) {
            throw e;
        } catch (IOException e) {
            String cause = SnapshotRefusals.detail(e);
            throw new IOException("The request to " + group.view().name(host) + " failed: " + cause, e);
        }
    }

    @Override
    public String protocol() {
        return "snapshot-tasks/1";
    }

    @Override
    public void handle(Channel channel) throws IOException {
        Rpc.serve(channel, (client, request) -> {
            if (!group.view().voters().contains(client)) {
                throw new IOException(client + " is not a leader");
            }
            Method method = request.operation(Method.class);
            return method == Method.SPACE ? restorer.space() : poll(method, request.argument(Call.class));
        });
    }

    private Reply poll(Method method, Call call) throws IOException {
        replicator.awaitSerial(call.serial());
        if (method == Method.TAKE && local.awaitsImport()) {
            // A snapshot that is listed after the imported one would prevent the volume's restore.
            throw new IOException("the host is importing a site backup");
        }
        local.open(); // fails while the agent is starting, which the client retries
        try {
            return new Reply(task(method, call).get(POLL.toSeconds(), TimeUnit.SECONDS), null);
        } catch (TimeoutException e) {
            return new Reply(null, null);
        } catch (ExecutionException | RejectedExecutionException e) {
            if (taking.isShutdown()) {
                throw new IOException("the volumes module is stopping", e);
            }
            LOG.debug("The task {} failed", call.key(), e);
            return new Reply(null, SnapshotRefusals.detail(Objects.requireNonNullElse(e.getCause(), e)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    private synchronized Future<Map<String, Snapshot.Contents>> task(Method method, Call call) {
        cancelAbandoned();
        Task known = tasks.get(call.key());
        Future<Map<String, Snapshot.Contents>> result = known != null ? known.result() : submit(method, call);
        tasks.put(call.key(), new Task(result, call.take(), System.nanoTime()));
        return result;
    }

    private void cancelAbandoned() {
        for (Iterator<Task> all = tasks.values().iterator(); all.hasNext(); ) {
            Task task = all.next();
            if (System.nanoTime() - task.polledAt() > ABANDONED.toNanos()) {
                task.result().cancel(true);
                all.remove();
            }
        }
    }

    private Future<Map<String, Snapshot.Contents>> submit(Method method, Call call) {
        return switch (method) {
            case SPACE -> throw new IllegalArgumentException("not a task");
            case TAKE -> taking.submit(() -> runTake(Objects.requireNonNull(call.take(), "take")));
            case RESTORE ->
                restoring.submit(() -> {
                    restorer.restore(Objects.requireNonNull(call.restore(), "restore"));
                    return Map.of();
                });
        };
    }

    private Map<String, Snapshot.Contents> runTake(Take request) throws IOException {
        List<PodFreezer.Hook> hooks = request.hooks().stream()
                .map(hook -> new PodFreezer.Hook(exec(hook, hook.before()), exec(hook, hook.after())))
                .toList();
        return local.use(store -> {
            try (Capture capture = new Capture(store)) {
                for (String volume : request.volumes().keySet()) {
                    VolumeKey key = request.volumes().get(volume);
                    Optional<Snapshot> base = Stream.concat(
                                    catalog.index().precopies().stream(), catalog.index().ofVolume(volume).stream())
                            .filter(one -> one.source().volume().equals(volume))
                            .filter(one -> one.key().equals(key.id()))
                            .filter(replicator::isComplete)
                            .findFirst();
                    capture.add(
                            volume,
                            volumes.data(volume),
                            key,
                            base.map(Snapshot::root).orElse(null));
                }
                Map<String, Snapshot.Contents> contents = request.maxPause().isZero()
                        ? capture.runWithoutPause()
                        : capture.run(hooks, request.maxPause());
                if (!request.volumes().keySet().stream().map(volumes::data).allMatch(Files::isDirectory)) {
                    throw new IOException("the volume was erased during its snapshot");
                }
                contents.values().forEach(one -> local.pin(one.root()));
                forgetEarlierCaptures(request.volumes().keySet());
                return contents;
            }
        });
    }

    private synchronized void forgetEarlierCaptures(Set<String> captured) {
        tasks.values().removeIf(task -> task.hasCapturedAnyOf(captured));
    }

    private List<String> exec(ContainerHook hook, String command) {
        return command.isEmpty()
                ? List.of()
                : Stream.concat(kubernetes.execCommand(hook.containerId()).stream(), Stream.of("sh", "-c", command))
                        .toList();
    }
}
