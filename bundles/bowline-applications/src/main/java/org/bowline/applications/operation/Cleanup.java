package org.bowline.applications.operation;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.group.Group;
import org.bowline.api.settings.Settings;
import org.bowline.applications.ApplicationSettings;
import org.bowline.applications.chart.ChartPackage;
import org.bowline.applications.chart.Packages;
import org.bowline.applications.helm.Releases;
import org.bowline.applications.model.ReleaseName;
import org.bowline.applications.state.Application;
import org.bowline.applications.state.ApplicationSlice;
import org.bowline.applications.state.OperationData;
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
 * leader, and owns the thread {@code bowline-applications-cleanup}.
 */
@Component(
        immediate = true,
        service = {})
public final class Cleanup {
    private static final Logger LOG = LoggerFactory.getLogger(Cleanup.class);
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    /** Lets a new operation be committed after its Secret is written, and lets clients see that one has finished. */
    private static final Duration GRACE = Duration.ofMinutes(5);

    private final KubernetesAccess kubernetes;
    private final ApplicationSlice slice;
    private final Group group;
    private final Packages packages;
    private final Releases releases;
    private final Catalog catalog;
    private final Settings settings;
    private final ReconcileLoop loop = new ReconcileLoop("bowline-applications-cleanup", this::round);

    // Confined to the loop's thread.
    private Set<Object> unusedBefore = Set.of();
    private long sweptAt = System.nanoTime();

    @Activate
    public Cleanup(
            @Reference KubernetesAccess kubernetes,
            @Reference ApplicationSlice slice,
            @Reference Group group,
            @Reference Packages packages,
            @Reference Releases releases,
            @Reference Catalog catalog,
            @Reference Settings settings) {
        this.kubernetes = kubernetes;
        this.slice = slice;
        this.group = group;
        this.packages = packages;
        this.releases = releases;
        this.catalog = catalog;
        this.settings = settings;
        loop.start();
    }

    @Deactivate
    void close() {
        loop.close();
    }

    private Duration round() {
        try {
            if (group.view().leads()) {
                for (Application orphan : slice.orphans()) {
                    slice.replace(orphan, null, Actor.SYSTEM);
                }
                removeOldPackages();
                sweep();
            }
        } catch (IOException e) {
            LOG.debug("Cannot clean up yet: {}", e.toString());
        }
        return INTERVAL;
    }

    private void removeOldPackages() throws IOException {
        List<Application> all = slice.all();
        int kept = all.isEmpty() ? 0 : ApplicationSettings.Policy.read(settings).keepVersions() + 1;
        Set<Digest> needed =
                all.stream().flatMap(one -> one.packages().stream().limit(kept)).collect(Collectors.toSet());
        for (Application application : all) {
            if (application.running() == null && application.packages().size() > kept) {
                List<Digest> remaining = new ArrayList<>(application.packages().subList(0, kept));
                for (Digest old : application
                        .packages()
                        .subList(kept, application.packages().size())) {
                    if (!needed.contains(old) && !remove(old)) {
                        remaining.add(old);
                    }
                }
                if (!remaining.equals(application.packages())) {
                    slice.replace(application, application.withPackages(remaining), Actor.SYSTEM);
                }
            }
        }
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

    /** Deletes what has been unused in two consecutive sweeps. */
    private void sweep() throws IOException {
        if (System.nanoTime() - sweptAt < GRACE.toNanos()
                || kubernetes.clusterId().isEmpty()) {
            return;
        }
        sweptAt = System.nanoTime();
        Set<ReleaseName> installed = releases.all().keySet();
        Set<String> secrets = new HashSet<>(OperationData.list(kubernetes.client()));
        Set<Object> unused = new HashSet<>();
        for (Application application : slice.all()) {
            Optional.ofNullable(application.running())
                    .ifPresent(running -> secrets.remove(running.request().id()));
            application.last().ifPresent(last -> secrets.remove(last.request().id()));
            if (!installed.contains(application.release()) && application.isGone(kubernetes.volumes())) {
                unused.add(application);
                if (unusedBefore.contains(application)) {
                    slice.replace(application, null, Actor.SYSTEM);
                }
            }
        }
        for (String operation : secrets) {
            unused.add(operation);
            if (unusedBefore.contains(operation)) {
                OperationData.delete(kubernetes.client(), operation);
            }
        }
        unusedBefore = unused;
    }
}
