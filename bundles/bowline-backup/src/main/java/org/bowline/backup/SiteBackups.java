package org.bowline.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.audit.Audit;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Entry;
import org.bowline.api.group.Group;
import org.bowline.api.group.Member;
import org.bowline.api.group.Slice;
import org.bowline.api.identity.BackupPart;
import org.bowline.api.identity.Host;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.Pairing;
import org.bowline.api.settings.Setting;
import org.bowline.api.settings.Settings;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.thread.Backoff;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.spi.metrics.MetricSource;
import org.bowline.spi.metrics.Metrics;
import org.bowline.spi.monitoring.AreaSummary;
import org.bowline.spi.monitoring.SiteCheck;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Encrypts backups with the group's keys, and writes site backups on a schedule. The result of the last one is in the
 * group's state, so the other nodes warn if the host with the disk is down.
 *
 * <p>Thread-safe. Owns the thread {@code bowline-backup}.
 */
@Component(
        immediate = true,
        service = {SiteBackups.class, SiteCheck.class, MetricSource.class})
public final class SiteBackups implements SiteCheck, MetricSource {
    private static final Logger LOG = LoggerFactory.getLogger(SiteBackups.class);
    private static final RefusalType INCOMPLETE = RefusalType.of(
            "backup-incomplete",
            409,
            "The backup would be incomplete",
            "Wait until this host is Synced, or use another control-plane node.");
    private static final String KEY = "last";
    private static final Duration INTERVAL = Duration.ofMinutes(1);
    private static final int PAUSE_FACTOR = 5; // times the last attempt, so that repetitions cannot occupy the host

    private final Backups backups;
    private final Settings settings;
    private final Group group;
    private final Host host;
    private final SiteRestoreLog restores;
    private final Slice<LastBackup> slice;
    private final BackupAttempts attempts;
    final ScheduledWriter writer;
    private final ReconcileLoop loop = new ReconcileLoop("bowline-backup", this::round);
    private final Subscription watch;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable Pairing pairing;

    // Confined to the loop's thread.
    private final Backoff retry = new Backoff(System::nanoTime, INTERVAL, Duration.ofHours(1));
    private final Backoff repeat = new Backoff(System::nanoTime, INTERVAL, Duration.ofHours(1)); // if incomplete
    private BackupSettings.@Nullable Values tried;

    @Activate
    public SiteBackups(
            @Reference Backups backups,
            @Reference Settings settings,
            @Reference Group group,
            @Reference Host host,
            @Reference SiteRestoreLog restores,
            @Reference BackupAttempts attempts) {
        this.backups = backups;
        this.settings = settings;
        this.group = group;
        this.host = host;
        this.restores = restores;
        this.attempts = attempts;
        writer = new ScheduledWriter(backups, attempts);
        slice = group.slice("site-backup", LastBackup.class);
        watch = settings.watch(loop::wake);
        retry.recordFailure(); // lets the other modules and the cluster start first
        repeat.recordFailure();
        loop.start();
    }

    @Deactivate
    void close() {
        writer.close();
        watch.close();
        loop.close();
    }

    /** Generates a key pair. It has no effect until {@link #activateKey}, because it may never reach the user. */
    public BackupKey generateKey() throws IOException {
        return Age.generate();
    }

    /**
     * Encrypts future backups for a key, and returns its public key. Blocks on the group's commit.
     *
     * @param privateKey proves that the user has the key; it is not stored
     */
    public String activateKey(String privateKey, Actor actor) throws IOException {
        String publicKey = Age.publicKey(privateKey);
        long revision = settings.all().stream()
                .filter(one -> one.pid().equals(BackupSettings.PID))
                .mapToLong(Setting::revision)
                .findFirst()
                .orElse(0);
        settings.change(
                BackupSettings.PID,
                Map.of(
                        BackupSettings.KEYS,
                        Stream.concat(status().publicKeys().stream(), Stream.of(publicKey))
                                .distinct()
                                .toList()),
                revision,
                actor);
        return publicKey;
    }

    /** Writes a backup to a client. See {@link Backups#write}. */
    public List<String> write(BackupScope scope, OutputStream out, Actor actor) throws IOException {
        return write(scope, out, actor, () -> true);
    }

    /**
     * Writes a backup to a file on this host. A site backup protects the volumes only if that is on another disk.
     *
     * @param out an unbuffered stream to the file; the caller closes it
     */
    public List<String> writeFile(BackupScope scope, Path file, OutputStream out, Actor actor) throws IOException {
        return write(scope, out, actor, () -> {
            AtomicFiles.force(file);
            return isOnOtherDisk(file.resolveSibling("."));
        });
    }

    /** @param store completes the writing, and returns whether the backup may survive this host */
    private List<String> write(BackupScope scope, OutputStream out, Actor actor, Audit.Action<Boolean> store)
            throws IOException {
        if (!scope.isSite()) {
            return attempts.track(scope, out, counted -> backups.write(scope, status().publicKeys(), counted, actor));
        }
        Instant start = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        List<String> gaps = attempts.track(
                scope, out, counted -> backups.parts.runSiteBackup(() -> writeSite(scope, counted, actor, store)));
        if (gaps.isEmpty()) {
            recordManual(start);
        }
        return gaps;
    }

    private List<String> writeSite(BackupScope scope, OutputStream out, Actor actor, Audit.Action<Boolean> store)
            throws IOException {
        requireWholeSite();
        List<String> gaps = backups.write(scope, status().publicKeys(), out, actor);
        if (store.run()) {
            backups.parts.notifyWritten();
        }
        return gaps;
    }

    /** Returns whether a directory is on a disk that may survive this host. */
    public boolean isOnOtherDisk(Path directory) throws IOException {
        return BackupDirectory.isOnOtherDisk(directory, host.data());
    }

    /** The backup is complete by now, so a group without a quorum must not make it fail. */
    private void recordManual(Instant start) {
        try {
            RefusedException.throwIf(group.view().cannotChange(Instant.now()));
            new ManualBackup(start).record(group);
        } catch (IOException e) {
            LOG.warn("The site backup was written, but the Overview will not show it: {}", e.getMessage());
        }
    }

    private void requireWholeSite() throws RefusedException {
        if (restores.running(SiteRestoreLog.SUBJECT).isPresent()) {
            throw new RefusedException(BackupPart.BUSY, "The site is being restored");
        }
        Pairing hosts = pairing;
        if (hosts == null
                || hosts.hosts().stream()
                        .noneMatch(row -> row.id().equals(group.view().self())
                                && row.content().state().equals("synced"))) {
            throw new RefusedException(INCOMPLETE, "This host does not have all of the site's content");
        }
    }

    private List<HostId> named(String name) {
        return group.view().members().stream()
                .filter(member -> member.facts().name().equals(name))
                .map(Member::id)
                .toList();
    }

    private LastBackup last(BackupSettings.Values values) {
        String destination = values.directory().isEmpty() ? "" : values.host() + ":" + values.directory();
        return slice.get(KEY)
                .map(Entry::value)
                .map(last -> destination.isEmpty() ? last.withoutSchedule() : last)
                .filter(last -> last.destination().equals(destination))
                .orElse(LastBackup.none(destination));
    }

    /** Does not block. */
    public BackupStatus status() throws RefusedException {
        BackupSettings.Values values = BackupSettings.Values.read(settings);
        LastBackup last = last(values);
        Optional<Instant> time = Optional.ofNullable(last.time());
        String problem = "";
        List<HostId> writers = named(values.host());
        boolean hasWriter = !Collections.disjoint(writers, group.view().voters());
        if (!last.destination().isEmpty() && !hasWriter) {
            problem = "Site backups are scheduled on %s, which is not %s. Change the schedule's host"
                    .formatted(values.host(), writers.isEmpty() ? "a host of this site" : "a leader");
        } else if (!last.problem().isEmpty()) {
            problem = last.problem();
        } else if (!last.destination().isEmpty() && isOverdue(values.schedule(), time)) {
            problem = "No site backup has been written to " + last.destination()
                    + (last.time() == null ? " yet" : " since " + last.time());
        }
        return new BackupStatus(
                values.keys(),
                values.schedule(),
                last.destination(),
                time,
                last.file(),
                Optional.ofNullable(last.verified()),
                problem,
                hasWriter && last.isCatchingUp(values.schedule(), Instant.now()),
                ManualBackup.lastTime(group),
                attempts.list());
    }

    private boolean isOverdue(BackupSchedule schedule, Optional<Instant> last) {
        Optional<Instant> configured = last.isPresent() ? Optional.empty() : BackupSettings.lastChange(settings);
        return schedule.isOverdue(last, configured, Instant.now());
    }

    private Optional<BackupStatus> scheduled() {
        try {
            return Optional.of(status()).filter(status -> !status.destination().isEmpty());
        } catch (RefusedException e) {
            return Optional.empty(); // this module's form is not registered yet
        }
    }

    @Override
    public List<Finding> problems() {
        return scheduled().map(BackupStatus::problem).filter(problem -> !problem.isEmpty()).stream()
                .map(problem -> new Finding(
                        "site-backup",
                        new Reason(
                                problem,
                                "Check the backup's host and disk, and the Volumes page."
                                        + " A failed or incomplete backup is repeated automatically, usually within an hour."),
                        "/backups",
                        false,
                        true))
                .toList();
    }

    @Override
    public Optional<AreaSummary> summary() {
        try {
            return Optional.of(BackupSummary.of(status(), Instant.now()));
        } catch (RefusedException e) {
            return Optional.of(AreaSummary.unknown(AreaSummary.Area.BACKUPS, e.detail()));
        }
    }

    @Override
    public void collect(Metrics metrics) {
        scheduled()
                .ifPresent(status -> metrics.gauge(
                        "bowline_site_backup_timestamp_seconds",
                        "When the last scheduled site backup began, or 0.",
                        status.time().orElse(Instant.EPOCH).getEpochSecond()));
    }

    private Duration round() {
        try {
            BackupSettings.Values values = BackupSettings.Values.read(settings);
            if (tried != null && !values.equals(tried)) {
                retry.reset();
                repeat.reset();
            }
            tried = values;
            if (!values.directory().isEmpty()) {
                followWriter(values);
            }
            if (!values.directory().isEmpty()
                    && values.host().equals(host.facts().name())) {
                writeIfDue(values);
            }
        } catch (IOException e) {
            LOG.debug("Cannot run the backup schedule now", e);
        }
        return INTERVAL;
    }

    /** Keeps the schedule on this host after it was renamed, or restored on a machine with another name. */
    private void followWriter(BackupSettings.Values values) throws IOException {
        HostId self = group.view().self();
        String name = host.facts().name();
        LastBackup last = last(values);
        boolean wasWriter = self.equals(last.writer());
        if (values.host().equals(name)) {
            if (!wasWriter) {
                group.commit(Commit.of(Actor.SYSTEM, slice.put(KEY, last.by(self))));
            }
        } else if (wasWriter && named(values.host()).stream().allMatch(self::equals)) {
            settings.change(BackupSettings.PID, Map.of("host", List.of(name)), Settings.ANY_REVISION, Actor.SYSTEM);
            LOG.info("Site backups are now scheduled on {}, which was named {}", name, values.host());
        }
    }

    private void writeIfDue(BackupSettings.Values values) throws IOException {
        LastBackup last = last(values);
        BackupScope scope = last.nextScope(values.interval()).orElse(null);
        Backoff backoff = scope == BackupScope.REPEATED_SITE ? repeat : retry;
        if (scope == null || !backoff.isDue()) {
            return;
        }
        RefusedException.throwIf(group.view().cannotChange(Instant.now()));
        Path directory = Path.of(values.directory());
        LastBackup withoutDisk = last.after(scope, BackupDirectory.missingDisk(directory));
        if (last.equals(withoutDisk)) { // no backoff, because whoever mounts the disk waits for the result
            if (!isOnOtherDisk(directory)) {
                return;
            }
            last = last.withDiskFound(Instant.now());
            group.commit(Commit.of(Actor.SYSTEM, slice.put(KEY, last)));
        }
        backoff.recordFailure();
        long start = System.nanoTime();
        LastBackup next = attempt(scope, values, last);
        if (next.equals(withoutDisk)) {
            backoff.reset();
        }
        Duration pause = Duration.ofNanos(System.nanoTime() - start).multipliedBy(PAUSE_FACTOR);
        if (pause.compareTo(repeat.remaining()) > 0) {
            repeat.pauseFor(pause);
        }
        if (!next.equals(last)) {
            group.commit(Commit.of(Actor.SYSTEM, slice.put(KEY, next)));
        }
    }

    private LastBackup attempt(BackupScope scope, BackupSettings.Values values, LastBackup last) {
        try {
            BackupSeries series = BackupSeries.currentOrNew(group, restores);
            BackupDirectory directory = new BackupDirectory(Path.of(values.directory()), series.id());
            directory.requireOtherDisk(host.data());
            requireWholeSite();
            LastBackup next = writer.write(scope, directory, values, last);
            retry.reset();
            repeat.reset();
            repeat.recordFailure(); // the cause of a gap needs time to disappear
            LOG.info("Wrote the site backup {} to {}", next.file(), values.directory());
            return next;
        } catch (IOException e) {
            LOG.warn(
                    "Cannot write the site backup to {}; will retry: {}",
                    values.directory(),
                    BackupAttempts.describe(e));
            return last.after(scope, e);
        }
    }
}
