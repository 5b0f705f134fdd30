package org.bowline.backup;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.bowline.api.Actor;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.Audit;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.group.Entry;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.identity.BackupPart;
import org.bowline.api.identity.Host;
import org.bowline.api.identity.HostFacts;
import org.bowline.api.peers.Peers;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.file.StateFile;
import org.bowline.base.json.Json;
import org.bowline.base.thread.Bindings;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Backs up this host, and restores a backup onto this machine. A backup is a {@code .tar.gz} with the host's private
 * key, its users, its settings, its audit log, its group's state, and its content. A site backup adds the cluster's
 * state and the volumes. Thread-safe; callers close the streams.
 *
 * <p>A restore just unpacks the backup into {@code data/staged} and restarts the agent. The launcher moves the files
 * into place while no module is running.
 *
 * <pre>
 * staged/files/   the unpacked backup
 * staged/clear    the directories to empty first, one per line
 * staged/ready    the audit log entry for the restore; written last
 * staged/done     the new name of staged/ready once the launcher has moved all files into place
 * </pre>
 */
@Component(service = Backups.class, immediate = true) // records a completed restore in the restored audit log
public final class Backups {
    /** The number of leading bytes of a backup that {@link #plan} needs. */
    public static final int HEAD = 1 << 20;

    static final RefusalType BACKUP_INVALID = BackupReader.INVALID;
    static final RefusalType ORIGINAL_RUNS = RefusalType.of(
            "original-runs",
            409,
            "A backed-up host is still running",
            "Shut it down first, and keep it off; only a worker may return, after a site restore. To add another host, link a new one instead.");
    static final RefusalType RESTORE_FAILED = RefusalType.of(
            "restore-failed",
            409,
            "The backup cannot be restored here, and nothing was changed",
            "Fix the problem and try again.");

    static final RefusalType NO_KEY = RefusalType.of(
            "backup-key-missing",
            409,
            "A site backup must be encrypted",
            "Create a key with backup:key, and activate it with backup:key --activate.");

    private static final Logger LOG = LoggerFactory.getLogger(Backups.class);
    private static final String RESTORE = "host.restore";

    final BackupParts parts;
    private final Host host;
    private final Group group;
    private final Audit audit;
    private final Optional<Runnable> restart;
    private final Bindings bindings = new Bindings();
    private final RestorePlanner planner;
    private final Path folder;
    private final ReentrantLock restoring = new ReentrantLock();

    @Activate // wiring only
    public Backups(
            BundleContext context,
            @Reference Host host,
            @Reference Group group,
            @Reference Peers peers,
            @Reference Audit audit)
            throws IOException {
        this(
                host,
                group,
                peers,
                audit,
                Optional.ofNullable(context.getProperty("bowline.launcher")).map(pid -> () -> signal(pid)));
    }

    /** @param restart schedules a restart of the agent; empty if there is no launcher to restart it */
    Backups(Host host, Group group, Peers peers, Audit audit, Optional<Runnable> restart) throws IOException {
        this.host = host;
        this.group = group;
        this.audit = audit;
        this.restart = restart;
        this.planner = new RestorePlanner(host, group, peers, restart.isPresent());
        this.folder = host.data().resolve("staged");
        this.parts = new BackupParts(host.data());
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void bindPart(ServiceReference<BackupPart> reference, BackupPart part) {
        bindings.bind(reference, () -> parts.add(part), () -> parts.remove(part));
    }

    void unbindPart(ServiceReference<BackupPart> reference) {
        bindings.unbind(reference);
    }

    /** Signals the launcher after one second, which leaves time to send the response. */
    private static void signal(String launcher) {
        try {
            new ProcessBuilder("sh", "-c", "sleep 1; kill -USR1 \"$0\"", launcher).start();
        } catch (IOException e) {
            LOG.error("Restart the agent manually to complete the restore", e);
        }
    }

    /** Records a completed restore in the audit log, and deletes any files left over from an interrupted restore. */
    @Activate
    void start() {
        try {
            new StateFile(folder.resolve("done"))
                    .readOrDelete(bytes -> Json.read(bytes, AuditEvent.class))
                    .ifPresent(audit::record);
            if (!isReady()) {
                AtomicFiles.deleteTree(folder);
            }
        } catch (IOException e) {
            LOG.warn("Cannot clean up {}; will retry at the next startup", folder, e);
        }
    }

    private boolean isReady() {
        return Files.exists(folder.resolve("ready"));
    }

    /**
     * Writes a backup while the host keeps running. Blocks on disk and stream I/O. After a failure, the partial output
     * cannot be mistaken for a complete backup.
     *
     * @param keys the public keys to encrypt it for; may be empty, except for a site backup
     * @return what is missing or outdated in the backup
     */
    List<String> write(BackupScope scope, List<String> keys, OutputStream backup, Actor actor) throws IOException {
        String detail = (scope == BackupScope.HOST ? "Without content" : "With content")
                + (keys.isEmpty() ? "" : ", encrypted");
        return audit.call(
                actor,
                scope.isSite() ? "site.backup" : "host.backup",
                "",
                () -> scope.isSite() ? writeSite(scope, keys, backup) : write(scope, keys, backup),
                gaps -> gaps.isEmpty() ? detail : detail + ", incomplete");
    }

    private List<String> writeSite(BackupScope scope, List<String> keys, OutputStream backup) throws IOException {
        RefusedException.throwIf(group.view().cannotChange(Instant.now()));
        if (keys.isEmpty()) {
            throw new RefusedException(NO_KEY, "The site has no backup key");
        }
        return parts.runSiteBackup(() -> write(scope, keys, backup));
    }

    private List<String> write(BackupScope scope, List<String> keys, OutputStream backup) throws IOException {
        group.backup(); // throws any refusal before anything is written
        List<BackupPart> included = parts.toWrite(scope);
        Instant start = Instant.now();
        BackupManifest manifest = manifest(scope, included, start, Outages.prepare(included, scope));
        OutputStream encrypted = Age.encrypt(backup, keys);
        try (BackupWriter writer = new BackupWriter(encrypted)) {
            writer.add(BackupManifest.FILE, Json.bytes(manifest));
            writer.addEtc(host.etc());
            for (BackupPart part : included) {
                writer.add(part, host.data().resolve(part.directory()));
            }
            writer.finish();
        }
        encrypted.close(); // not after a failure, so that age rejects the partial file
        return manifest.gaps();
    }

    private BackupManifest manifest(BackupScope scope, List<BackupPart> included, Instant start, List<String> gaps) {
        GroupView view = group.view();
        HostFacts facts = host.facts();
        Optional<Cluster> cluster =
                group.slice(Cluster.SLICE, Cluster.class).get(Cluster.KEY).map(Entry::value);
        BackupManifest.Site site = new BackupManifest.Site(
                included.stream()
                        .filter(part -> part.kind() == BackupPart.Kind.SITE)
                        .map(BackupPart::directory)
                        .toList(),
                view.members().stream()
                        .filter(one -> !one.id().equals(view.self()))
                        .sorted(Comparator.comparing(one -> !view.voters().contains(one.id())))
                        .map(one -> new BackupManifest.Peer(
                                one.id(),
                                one.facts().name(),
                                one.facts().endpoints().stream().limit(4).toList()))
                        .toList(),
                cluster.map(one -> one.parameters().get(RestoreSteps.VIRTUAL_IP))
                        .orElse(""),
                !scope.isScheduled(),
                BackupManifest.abridge(gaps));
        return new BackupManifest(
                BackupManifest.FORMAT,
                view.self(),
                facts.name(),
                start.truncatedTo(ChronoUnit.SECONDS),
                facts.version(),
                facts.endpoints(),
                view.members().size() - 1,
                view.voters().equals(Set.of(view.self())),
                cluster.flatMap(one -> one.node(view.self())).isPresent(),
                scope != BackupScope.HOST,
                included.stream().map(BackupPart::directory).toList(),
                scope.isSite() ? site : null);
    }

    /**
     * Returns what {@link #restore} would do. Spends up to 10 s checking that the backed-up host is unreachable.
     *
     * @param backup at least the first {@link #HEAD} bytes of the backup
     * @throws RefusedException {@code BACKUP_INVALID}
     */
    public Plan plan(InputStream backup, RestoreOptions options) throws IOException {
        try (BackupReader reader = new BackupReader(backup, options.key())) {
            BackupManifest manifest = reader.manifest();
            return planner.plan(manifest, parts.toRestore(manifest, options.site()), options);
        }
    }

    /**
     * Reads a whole backup, and refuses with {@code BACKUP_INVALID} if it is truncated or damaged.
     *
     * @return what was missing or outdated when it was written, and any damage that a restore tolerates
     */
    public List<String> verify(InputStream backup, RestoreOptions options) throws IOException {
        try (BackupReader reader = new BackupReader(backup, options.key())) {
            BackupManifest manifest = reader.manifest();
            List<String> damage = reader.verify(parts.toVerify(manifest, options.site()));
            return Stream.concat(manifest.gaps().stream(), damage.stream()).toList();
        }
    }

    /** Verifies a whole backup, and returns its plan with the findings as warnings. */
    public Plan verify(InputStream backup, RestoreOptions options, Plan plan) throws IOException {
        return plan.withWarnings(verify(backup, options));
    }

    /**
     * Unpacks and validates the whole backup. Shortly after this returns, the agent restarts as the backed-up host. A
     * failure leaves this host unchanged.
     *
     * @throws RefusedException {@code BACKUP_INVALID}, {@code RESTORE_FAILED}, {@code PLAN_CHANGED}, or the plan's
     *     refusal
     */
    public StagedRestore restore(InputStream backup, RestoreOptions options, Approval approval, Actor actor)
            throws IOException {
        StagedRestore staged = audit.call(
                actor, RESTORE, "", () -> unpackExclusively(backup, options, approval, actor), Backups::detail);
        LOG.info("Restarting the agent as {}, from the backup made at {}", staged.name(), staged.time());
        restart.orElseThrow().run();
        return staged;
    }

    private static String detail(StagedRestore staged) {
        return "From the backup of %s made at %s".formatted(staged.name(), staged.time());
    }

    private StagedRestore unpackExclusively(InputStream backup, RestoreOptions options, Approval approval, Actor actor)
            throws IOException {
        if (!restoring.tryLock()) {
            throw new RefusedException(RESTORE_FAILED, "Another backup is being restored");
        }
        try {
            if (isReady()) {
                throw new RefusedException(RESTORE_FAILED, "Another restore is waiting for the agent to restart");
            }
            return unpackOrDelete(backup, options, approval, actor);
        } finally {
            restoring.unlock();
        }
    }

    private StagedRestore unpackOrDelete(InputStream backup, RestoreOptions options, Approval approval, Actor actor)
            throws IOException {
        try {
            return unpack(backup, options, approval, actor);
        } catch (RefusedException e) {
            throw e;
        } catch (IOException e) {
            throw new RefusedException(
                    RESTORE_FAILED, "Cannot unpack the backup into " + folder + ": " + e.getMessage(), e);
        } finally {
            if (!isReady()) {
                AtomicFiles.deleteTree(folder);
            }
        }
    }

    private StagedRestore unpack(InputStream backup, RestoreOptions options, Approval approval, Actor actor)
            throws IOException {
        try (BackupReader reader = new BackupReader(backup, options.key())) {
            BackupManifest manifest = reader.manifest();
            List<BackupPart> included = parts.toRestore(manifest, options.site());
            approval.check(planner.plan(manifest, included, options));
            AtomicFiles.deleteTree(folder);
            Path files = folder.resolve("files");
            int damaged = reader.unpack(files, included);
            // Also validate the parts that the manifest does not list, so that a backup without a key is rejected.
            BackupValidator.validate(
                    files,
                    manifest.host(),
                    Stream.concat(included.stream(), parts.registered().stream())
                            .distinct()
                            .toList());
            BackupManifest.Site site = manifest.site();
            if (options.site() && site != null) {
                String virtualIp = options.virtualIp().isEmpty() ? site.virtualIp() : options.virtualIp();
                ManualBackup manual = manifest.asManual().orElse(null);
                RestoreState state = RestoreState.initial(site.virtualIp(), virtualIp, site.parts(), manual);
                SiteRestoreLog.stage(files.resolve("data"), manifest.host(), state, options.keepKeys(), actor);
            }
            stage(files, included);
            RefusedException.throwIf(
                    planner.refusal(manifest, included, options)); // check again: unpacking can take an hour
            included.forEach(parts::remember);
            AtomicFiles.force(host.data());
            StagedRestore staged = new StagedRestore(
                    manifest.host(),
                    manifest.name(),
                    manifest.time(),
                    damaged == 0 ? List.of() : List.of(reportDamage(damaged)));
            AtomicFiles.replace(
                    folder.resolve("ready"), Json.bytes(AuditEvent.done(actor, RESTORE, "", detail(staged))));
            return staged;
        }
    }

    private void stage(Path files, List<BackupPart> included) throws IOException {
        Path configuration =
                files.resolve("etc/bowline.yaml"); // keep the local file, which has this machine's addresses
        if (Files.exists(configuration)) {
            Files.move(configuration, files.resolve("etc/bowline.yaml.restored"));
        }
        Files.write(
                folder.resolve("clear"),
                included.stream()
                        .filter(part -> part.kind() != BackupPart.Kind.CONTENT)
                        .map(part -> "data/" + part.directory())
                        .toList());
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path path : (Iterable<Path>) all::iterator) {
                AtomicFiles.force(path);
            }
        }
    }

    private static String reportDamage(int damaged) {
        String warning = ("Damaged content chunks skipped: %d."
                        + " They will be fetched from other hosts. If no host has them, upload that content again.")
                .formatted(damaged);
        LOG.warn("{}", warning);
        return warning;
    }
}
