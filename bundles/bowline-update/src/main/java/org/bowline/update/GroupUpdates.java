package org.bowline.update;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.audit.Audit;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.ContentStore;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Kind;
import org.bowline.api.group.Group;
import org.bowline.api.identity.Host;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.HealthCheck;
import org.bowline.api.peers.Presence;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.bowline.api.update.HostRollout;
import org.bowline.api.update.Inventory;
import org.bowline.api.update.Updates;
import org.bowline.api.update.UpdatesView;
import org.bowline.base.event.ChangeListeners;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.base.time.Timers;
import org.bowline.update.host.InstallMonitor;
import org.bowline.update.host.InstallSubmitter;
import org.bowline.update.host.InstallerFiles;
import org.bowline.update.host.PeerProbe;
import org.bowline.update.host.ReleasePreparation;
import org.bowline.update.host.ReleaseReconciler;
import org.bowline.update.host.ReleaseReporter;
import org.bowline.update.host.ThisHost;
import org.bowline.update.host.UpdateStateStore;
import org.bowline.update.inventory.Inventories;
import org.bowline.update.leader.HostStatuses;
import org.bowline.update.leader.RolloutChecks;
import org.bowline.update.leader.RolloutControl;
import org.bowline.update.leader.RolloutReconciler;
import org.bowline.update.plan.RolloutTiming;
import org.bowline.update.release.ReleaseStore;
import org.bowline.update.release.ReleaseVerifier;
import org.bowline.update.release.StagingFolder;
import org.bowline.update.release.VerifiedRelease;
import org.bowline.update.state.ReleaseSlice;
import org.bowline.update.state.Rollout;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.metatype.annotations.Designate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the group's releases and rollouts. Owns three threads: {@code bowline-update} reconciles this host,
 * {@code bowline-update-lead} advances the rollout, and {@code bowline-update-verify} verifies release files.
 */
@Component(
        immediate = true,
        service = {Updates.class, HealthCheck.class, GroupUpdates.class},
        configurationPid = UpdateSettings.PID)
@Designate(ocd = UpdateSettings.class)
public final class GroupUpdates implements Updates, HealthCheck {
    private static final Logger LOG = LoggerFactory.getLogger(GroupUpdates.class);

    private final Group group;
    private final Catalog catalog;
    private final Presence presence;
    private final Audit audit;
    private final Inventories inventories;
    private final ReleaseVerifier verifier;
    private final RolloutControl commands;
    private final UpdateViews views;
    private final ReleaseReporter reporter;
    private final ChangeListeners listeners = new ChangeListeners();
    private final ReconcileLoop hostRounds;
    private final ReconcileLoop leadRounds;
    private final ReconcileLoop verifyRounds;
    private List<Subscription> watches = List.of();
    private String lastKeys = ""; // used only by the verification thread

    /** Wakes the installer, which does not depend on this module and keeps running while this module is replaced. */
    @Reference(
            target = "(bowline.installer=wake)",
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC)
    @Nullable
    volatile Runnable installer;

    @Activate
    public GroupUpdates(
            BundleContext context,
            UpdateSettings settings,
            @Reference Host host,
            @Reference Group group,
            @Reference Presence presence,
            @Reference Catalog catalog,
            @Reference ContentStore content,
            @Reference Audit audit,
            @Reference Inventories inventories,
            @Reference PublisherAllowList trusted)
            throws IOException {
        this(
                new Services(group, presence, catalog, content, audit, inventories),
                ThisHost.of(context, host, trusted::keys),
                timing(settings),
                System::nanoTime,
                System::currentTimeMillis);
    }

    private static RolloutTiming timing(UpdateSettings settings) {
        return new RolloutTiming(
                Timers.of("canary", Duration.ofSeconds(settings.canary_seconds())),
                Duration.ofSeconds(settings.steady_seconds()),
                Duration.ofSeconds(settings.install_seconds()),
                Duration.ofSeconds(settings.verdict_seconds()),
                Timers.of("watch", Duration.ofSeconds(settings.watch_seconds())),
                Duration.ofSeconds(settings.trial_seconds()),
                settings.at_once());
    }

    /** The services that this component depends on. */
    record Services(
            Group group,
            Presence presence,
            Catalog catalog,
            ContentStore content,
            Audit audit,
            Inventories inventories) {}

    /**
     * Creates the collaborators without starting any threads.
     *
     * @param nanos a monotonic clock, in nanoseconds
     * @param millis the wall clock, in milliseconds since the epoch
     */
    GroupUpdates(Services services, ThisHost self, RolloutTiming timing, LongSupplier nanos, LongSupplier millis)
            throws IOException {
        group = services.group();
        presence = services.presence();
        catalog = services.catalog();
        audit = services.audit();
        inventories = services.inventories();
        Files.createDirectories(self.folder().resolve("repository"));
        StagingFolder staging = new StagingFolder(self.folder().resolve("tmp"));
        verifier = new ReleaseVerifier(services.content(), self.publishers(), staging, self.allowed());
        ReleaseSlice slice = new ReleaseSlice(group);
        HostStatuses hosts = new HostStatuses(presence, group.view().self());
        RolloutChecks checks =
                new RolloutChecks(slice, self.agent(), catalog, hosts, verifier::known, self.running(), millis);
        commands = new RolloutControl(group, slice, checks, hosts, millis);
        views = new UpdateViews(slice, hosts, checks, self.agent(), new FinishTimes());
        reporter = new ReleaseReporter(presence, audit, self.agent(), staging);
        ReleaseStore releases = new ReleaseStore(services.content(), staging, self.folder(), self.releases());
        InstallerFiles files = new InstallerFiles(self.folder(), this::wakeInstaller);
        UpdateStateStore state = new UpdateStateStore(self.folder());
        PeerProbe probe = new PeerProbe(presence, self, group.view().self(), nanos, timing.steady());
        ReleaseReconciler host = new ReleaseReconciler(
                self,
                slice,
                verifier,
                new ReleasePreparation(services.content(), releases, self.installations()),
                new InstallSubmitter(releases, timing, files, probe, state),
                new InstallMonitor(files, probe, audit, nanos, state),
                reporter,
                state);
        RolloutReconciler leader = new RolloutReconciler(group, slice, presence, timing, nanos, millis);
        hostRounds = new ReconcileLoop("bowline-update", host::round);
        leadRounds = new ReconcileLoop("bowline-update-lead", leader::round);
        verifyRounds = new ReconcileLoop("bowline-update-verify", this::verifyAll);
    }

    /**
     * Wakes the installer. If the wake-up service is unavailable, the installer's polling picks up the request file
     * within ten seconds.
     */
    private void wakeInstaller() {
        Runnable wakeUp = installer;
        if (wakeUp != null) {
            wakeUp.run();
        }
    }

    @Activate
    void start() {
        watches = List.of(
                group.watch(this::changed), presence.watch(this::onPresenceChanged), catalog.watchItems(this::changed));
        hostRounds.start();
        leadRounds.start();
        verifyRounds.start();
    }

    @Deactivate
    void stop() {
        watches.forEach(Subscription::close);
        hostRounds.close();
        leadRounds.close();
        verifyRounds.close();
    }

    private void changed() {
        hostRounds.wake();
        verifyRounds.wake();
        onPresenceChanged();
    }

    private void onPresenceChanged() {
        leadRounds.wake();
        listeners.notifyListeners();
    }

    /** Verifies newly added release files. For content that is not a release, only the first 512 bytes are read. */
    private Duration verifyAll() {
        String keys = verifier.refresh().fingerprint();
        boolean foundChanges = !keys.equals(lastKeys);
        lastKeys = keys;
        Set<Digest> all = new HashSet<>();
        for (CatalogItem item : catalog.items()) {
            Digest digest = item.digest();
            all.add(digest);
            try {
                if (verifier.looksLikeRelease(digest) && verifier.known(digest).isEmpty()) {
                    verifier.verify(digest);
                    foundChanges = true;
                }
            } catch (RefusedException e) { // the reason is shown in the content status
                LOG.debug("Could not verify {}: {}", item.name(), e.detail());
            } catch (IOException e) {
                LOG.warn("Could not verify {}; retrying", item.name(), e);
            }
        }
        verifier.keepOnly(all);
        if (foundChanges) {
            hostRounds.wake();
            listeners.notifyListeners();
        }
        return RolloutTiming.IDLE_INTERVAL;
    }

    @Override
    public UpdatesView view() {
        List<VerifiedRelease> releases = new ArrayList<>();
        for (CatalogItem item : catalog.items()) {
            verifier.known(item.digest())
                    .or(() -> item.kind() == Kind.AGENT
                            ? Optional.of(UpdateViews.placeholderFor(item))
                            : Optional.empty())
                    .ifPresent(releases::add);
        }
        return views.all(releases, verifier.publishers());
    }

    @Override
    public Plan plan(Digest release, Set<HostId> first) throws IOException {
        return commands.plan(verified(release), first);
    }

    @Override
    public Plan planRemoval(String name) throws IOException {
        return commands.planRemoval(name);
    }

    @Override
    public Plan planRollBack() throws IOException {
        return commands.planRollBack();
    }

    private VerifiedRelease verified(Digest release) throws IOException {
        if (catalog.item(release).isEmpty()) {
            throw new RefusedException(Refusal.CONTENT_UNKNOWN, "Content " + release + " is not in the catalog");
        }
        // The plan compares the signers, and installing a new publisher's key has just emptied the cache.
        for (Digest installed :
                commands.slice().snapshot().desiredReleases().releases().toList()) {
            if (verifier.looksLikeRelease(installed)) {
                verifier.verify(installed);
            }
        }
        return verifier.verify(release);
    }

    @Override
    public String start(Digest release, int maxFailures, Set<HostId> first, Approval approval, Actor actor)
            throws IOException {
        return audited(actor, "update.start", release.value(), () -> {
            commands.requireLeader(); // fail early, before reading the whole file
            return commands.start(verified(release), maxFailures, first, approval, actor);
        });
    }

    @Override
    public String remove(String name, Approval approval, Actor actor) throws IOException {
        return audited(actor, "update.remove", name, () -> commands.remove(name, approval, actor));
    }

    @Override
    public void pause(Actor actor) throws IOException {
        audited(actor, "update.pause", "", () -> commands.pause(actor));
    }

    @Override
    public void resume(Actor actor) throws IOException {
        audited(actor, "update.resume", "", () -> commands.resume(actor));
    }

    @Override
    public String rollBack(Approval approval, Actor actor) throws IOException {
        return audited(actor, "update.roll-back", "", () -> commands.rollBack(approval, actor));
    }

    /** Rolls back the given rollout, unless it has already ended. */
    void cancel(String id, Actor actor) throws IOException {
        audited(actor, "update.roll-back", id, () -> commands.cancel(id, actor));
    }

    private String audited(Actor actor, String action, String subject, Audit.Action<Rollout> command)
            throws IOException {
        return audit.call(actor, action, subject, command, GroupUpdates::detail).id();
    }

    private static String detail(Rollout run) {
        String failureLimit = run.maxFailures() == 0 ? "" : ", failures allowed: " + run.maxFailures();
        return run.title() + ", rollout " + run.id() + failureLimit;
    }

    @Override
    public void freeze(String reason, Actor actor) throws IOException {
        String text = reason.strip();
        audit.run(
                actor,
                text.isEmpty() ? "update.unfreeze" : "update.freeze",
                "",
                text,
                () -> commands.freeze(text, actor));
    }

    @Override
    public Inventory inventory(HostId other) throws IOException {
        return inventories.of(other);
    }

    @Override
    public Subscription watch(Runnable changed) {
        return listeners.watch(changed);
    }

    /** Returns the read-only views for the other components of this module. */
    UpdateViews views() {
        return views;
    }

    @Override
    public String name() {
        return "release";
    }

    /** Reports a problem if this host failed to install the desired release or cannot read a publisher key. */
    @Override
    public Optional<Reason> problem() {
        Optional<Reason> failed = reporter.last()
                .filter(report ->
                        report.state() == HostRollout.State.RETURNED || report.state() == HostRollout.State.REFUSED)
                .map(report -> new Reason(
                        "The site's release is not installed on this host: " + report.reason(),
                        "Fix the cause shown on the Updates page, then resume the rollout, or start a new one if it"
                                + " has ended. Alternatively, roll back."));
        return failed.or(() -> verifier.publishers().problems().stream()
                .findFirst()
                .map(fault -> new Reason(
                        "Cannot read a publisher key: " + fault,
                        "Replace the file with an Ed25519 public key in PEM format, or delete it.")));
    }
}
