package org.bowline.applications.operation;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.settings.Settings;
import org.bowline.applications.chart.ChartPackage;
import org.bowline.applications.chart.Packages;
import org.bowline.applications.state.Application;
import org.bowline.applications.state.ApplicationData;
import org.bowline.applications.state.ApplicationOperations;
import org.bowline.applications.state.ApplicationSlice;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the packages of old versions, and the records and Secrets that are no longer needed. It runs on the group's
 * leader after something has changed, and owns the thread {@code bowline-applications-cleanup}.
 */
@Component(
        immediate = true,
        service = {})
public final class Cleanup implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Cleanup.class);
    private static final Duration RETRY = Duration.ofSeconds(30);
    private static final Duration SWEEP_INTERVAL = Duration.ofMinutes(5);

    private final KubernetesAccess kubernetes;
    private final ApplicationSlice slice;
    private final ApplicationOperations operations;
    private final Group group;
    private final Packages packages;
    private final Catalog catalog;
    private final Settings settings;
    private final LongSupplier nanoTime;
    private final ReconcileLoop loop = new ReconcileLoop("bowline-applications-cleanup", this::round);
    private final AtomicBoolean sweepWanted = new AtomicBoolean(true);
    private final List<Subscription> watches;

    // Confined to the loop's thread.
    private final Sweeper sweeper;
    private long sweptAt;
    private long prunedAt;
    private long prunedRevision = -1;
    private boolean pruned;

    @Activate
    public Cleanup(
            @Reference KubernetesAccess kubernetes,
            @Reference ApplicationSlice slice,
            @Reference ApplicationOperations operations,
            @Reference Group group,
            @Reference Packages packages,
            @Reference Catalog catalog,
            @Reference Settings settings,
            @Reference ApplicationData data) {
        this(kubernetes, slice, operations, group, packages, catalog, settings, data, System::nanoTime);
        loop.start();
    }

    /** Starts no thread; the caller runs each {@link #round}. */
    Cleanup(
            KubernetesAccess kubernetes,
            ApplicationSlice slice,
            ApplicationOperations operations,
            Group group,
            Packages packages,
            Catalog catalog,
            Settings settings,
            ApplicationData data,
            LongSupplier nanoTime) {
        this.kubernetes = kubernetes;
        this.slice = slice;
        this.operations = operations;
        this.group = group;
        this.packages = packages;
        this.catalog = catalog;
        this.settings = settings;
        this.nanoTime = nanoTime;
        sweptAt = nanoTime.getAsLong();
        sweeper = new Sweeper(kubernetes, slice, data);
        watches = List.of(group.watch(loop::wake), kubernetes.watch(this::requestSweep));
    }

    @Deactivate
    @Override
    public void close() {
        watches.forEach(Subscription::close);
        loop.close();
    }

    private void requestSweep() {
        if (!sweepWanted.getAndSet(true)) {
            loop.wake();
        }
    }

    Duration round() {
        GroupView view = group.view();
        if (!view.leads()) {
            return ReconcileLoop.IDLE;
        }
        try {
            pruneIfDue(view.revision());
            sweepIfDue();
        } catch (IOException e) {
            LOG.debug("Cannot clean up yet: {}", e.toString());
            requestSweep();
        }
        if (!pruned) {
            return RETRY;
        }
        return sweepWanted.get() ? SWEEP_INTERVAL : ReconcileLoop.IDLE;
    }

    private void pruneIfDue(long revision) throws IOException {
        boolean retryDue = !pruned && nanoTime.getAsLong() - prunedAt >= RETRY.toNanos();
        if (revision == prunedRevision && !retryDue) {
            return;
        }
        prunedRevision = revision;
        prunedAt = nanoTime.getAsLong();
        pruned = false;
        requestSweep();
        for (Application orphan : slice.orphans()) {
            slice.replaceIdle(orphan, null);
        }
        pruned = removeOldPackages(retention());
    }

    private void sweepIfDue() throws IOException {
        if (!sweepWanted.get() || nanoTime.getAsLong() - sweptAt < SWEEP_INTERVAL.toNanos()) {
            return;
        }
        sweepWanted.set(false);
        sweptAt = nanoTime.getAsLong();
        if (kubernetes.clusterId().isPresent()) {
            boolean more = sweeper.sweep(retention());
            if (more) {
                requestSweep();
            }
        }
    }

    /** Reads the operations first, so that one that ends in the meantime is found in its application's history. */
    private Retention retention() {
        return new Retention(operations.tasks(), slice.all());
    }

    /** Returns false if pods still use a package that should be removed. */
    private boolean removeOldPackages(Retention retention) throws IOException {
        if (retention.applications().isEmpty()) {
            return true;
        }
        int previousVersions = ApplicationSettings.Policy.read(settings).keepVersions();
        boolean complete = true;
        for (Application application : retention.applications()) {
            List<Digest> remaining = new ArrayList<>(application.packages());
            for (Digest expired : retention.expiredPackages(application, previousVersions)) {
                boolean settled = retention.keepsPackage(expired, previousVersions) || remove(expired);
                if (settled) {
                    remaining.remove(expired);
                }
                complete &= settled;
            }
            if (!remaining.equals(application.packages())) {
                slice.replaceIdle(application, application.withPackages(remaining));
            }
        }
        return complete;
    }

    /**
     * Removes a package unless pods still use it. Archives from other tools stay, because they may contain anything.
     *
     * @return whether there is nothing more to do
     */
    private boolean remove(Digest id) throws IOException {
        Optional<ChartPackage> found = packages.all().stream()
                .filter(one -> one.id().equals(id) && one.envelope().isPresent())
                .findFirst();
        try {
            for (CatalogItem named : found.map(one -> one.item().splitByName()).orElse(List.of())) {
                catalog.remove(named.digest(), Optional.of(named.name()), Actor.SYSTEM);
                LOG.info("Removed {}, which is older than the versions that are kept for a rollback", named.name());
            }
            return true;
        } catch (RefusedException e) {
            if (e.refusal() != Refusal.CONTENT_IN_USE) {
                throw e;
            }
            return false;
        }
    }
}
