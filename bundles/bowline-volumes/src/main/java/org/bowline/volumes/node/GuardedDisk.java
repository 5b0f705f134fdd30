package org.bowline.volumes.node;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.stream.Collectors;
import org.bowline.api.peers.Presence;
import org.bowline.base.json.Json;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.base.thread.ThreadPools;
import org.bowline.volumes.files.DiskUsage;
import org.bowline.volumes.files.DiskUsage.Disk;
import org.bowline.volumes.files.Preallocation;
import org.bowline.volumes.node.DiskLimit.Sample;
import org.bowline.volumes.state.ClaimRecord;
import org.bowline.volumes.state.ClaimRecords;
import org.bowline.volumes.state.DiskReport;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/**
 * Runs the {@link DiskGuard} on this host, and publishes its reports. Thread-safe. Owns the thread
 * {@code bowline-volumes-guard}, and one {@code bowline-volumes-walk} for each running walk.
 */
@Component(
        immediate = true,
        service = {})
public final class GuardedDisk implements DiskGuard.Machine {
    private static final Duration POLL = Duration.ofMillis(250);
    private static final Duration IDLE = Duration.ofSeconds(1);
    private static final Duration RELIST = Duration.ofSeconds(10); // for changes that the agent has not made

    /** Saves a system call for each volume in each poll. */
    private record Listing(long changes, long nanoTime, List<String> ids, Set<String> open) {}

    private final LocalVolumes local;
    private final ClaimRecords records;
    private final Presence presence;
    private final ExecutorService walkers = ThreadPools.direct("bowline-volumes-walk", Integer.MAX_VALUE);
    private final DiskGuard guard;
    private final ReconcileLoop loop = new ReconcileLoop("bowline-volumes-guard", this::round);
    private @Nullable DiskReport published; // confined to the loop
    private volatile Listing listing = new Listing(-1, 0, List.of(), Set.of());

    @Activate
    public GuardedDisk(@Reference LocalVolumes local, @Reference ClaimRecords records, @Reference Presence presence) {
        this.local = local;
        this.records = records;
        this.presence = presence;
        guard = new DiskGuard(this, walkers, System::nanoTime);
        loop.start();
    }

    /** Stopped pods stay stopped, and the next instance takes them over. */
    @Deactivate
    public void close() {
        loop.close();
        walkers.shutdownNow();
    }

    private Duration round() {
        DiskReport report = guard.poll();
        if (!report.equals(published)) {
            presence.publish(
                    DiskReport.PRESENCE_KEY, report.equals(DiskReport.HEALTHY) ? new byte[0] : Json.bytes(report));
            published = report;
        }
        return guard.isIdle() ? IDLE : POLL;
    }

    @Override
    public List<String> volumes() throws IOException {
        long changes = local.changes();
        long now = System.nanoTime();
        if (changes != listing.changes() || now - listing.nanoTime() > RELIST.toNanos()) {
            List<String> ids = local.ids();
            Set<String> open = ids.stream().filter(local::isOpen).collect(Collectors.toSet());
            listing = new Listing(changes, now, ids, open);
        }
        return listing.ids();
    }

    @Override
    public boolean isOpen(String id) {
        return listing.open().contains(id);
    }

    @Override
    public Disk disk() throws IOException {
        return Disk.of(local.root());
    }

    @Override
    public Sample measure(String id) throws IOException {
        long capacity = records.all().stream()
                .filter(record -> record.current().id().equals(id) && record.capacity() > 0)
                .mapToLong(ClaimRecord::capacity)
                .findAny()
                .orElse(Long.MAX_VALUE);
        return new Sample(DiskUsage.of(local.data(id)), capacity);
    }

    @Override
    public long preallocated(String id) throws IOException {
        return Preallocation.measure(local.data(id));
    }

    @Override
    public boolean release(String id) throws IOException {
        return Preallocation.release(local.data(id));
    }

    @Override
    public boolean isStopped(String id) {
        return PodCgroups.isStopped(id);
    }

    @Override
    public void stop(String id) throws IOException {
        PodCgroups.stop(id);
    }

    @Override
    public void allow(String id) throws IOException {
        PodCgroups.allow(id);
    }
}
