package org.bowline.backup;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusalType;
import org.bowline.api.cluster.Clusters;
import org.bowline.api.identity.Host;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.Identity;
import org.bowline.api.operation.Operations;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.file.StateFile;
import org.bowline.base.operation.ActingNode;
import org.bowline.base.operation.FileRunStore;
import org.bowline.base.operation.OperationLog;
import org.bowline.base.operation.OperationType;
import org.bowline.base.operation.Run;
import org.bowline.base.operation.RunStore;
import org.bowline.base.operation.Step;
import org.bowline.base.process.FileTree;
import org.bowline.spi.monitoring.SharedCause;
import org.bowline.spi.monitoring.SiteCheck;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * The record of this host's site restore. It is a file, because the restore begins before the group can commit.
 * Thread-safe.
 */
@Component(
        immediate = true,
        service = {SiteRestoreLog.class, Operations.class, SiteCheck.class})
public final class SiteRestoreLog extends OperationLog<RestoreState> implements SiteCheck {
    static final String SUBJECT = "site-restore";
    static final String FILE = "backup/site-restore.json";

    private final Path damaged;
    private final boolean wasDamaged;

    @Activate
    public SiteRestoreLog(@Reference Host host, @Reference Identity identity) throws IOException {
        super(new Type(), store(host.data()), ActingNode.thisHost(identity.id()));
        damaged = host.data().resolve(FILE + StateFile.DAMAGED);
        wasDamaged = Files.exists(damaged);
    }

    private static RunStore<RestoreState> store(Path data) throws IOException {
        return new FileRunStore<>(data.resolve(FILE), RestoreState.class);
    }

    /**
     * Records a restore in a data directory. It runs once an agent has started from that directory as the given host.
     */
    static void stage(Path data, HostId host, RestoreState state, boolean keepKeys, Actor actor) throws IOException {
        if (!keepKeys) {
            Path marker = data.resolve(Clusters.DISCARD_SECRET);
            Path directory = Files.createDirectories(marker.getParent());
            String restored = FileTree.children(directory).stream()
                    .map(file -> file.getFileName() + "\n")
                    .collect(Collectors.joining());
            AtomicFiles.replace(marker, restored.getBytes(StandardCharsets.UTF_8));
        }
        String id = "site-restore-" + HexFormat.of().toHexDigits(new SecureRandom().nextInt());
        new OperationLog<>(new Type(), store(data), ActingNode.thisHost(host))
                .start(Run.of(id, SUBJECT, actor, host, state));
    }

    /** Returns the id of the latest restore on this machine, which may still be running. */
    Optional<String> latestId() {
        return all().stream().findFirst().map(Run::id);
    }

    @Override
    public List<Finding> problems() {
        return running(SUBJECT).map(SiteRestoreLog::progress).or(this::damage).stream()
                .map(reason -> new Finding(SUBJECT, reason, "/cluster", true))
                .toList();
    }

    private static Reason progress(Run<RestoreState> run) {
        String error = run.progress().lastError();
        return SharedCause.SITE_RESTORE.reason(
                "The site is being restored. " + run.state().phase().title
                        + (error.isEmpty() ? "" : ". Last error: " + error),
                "Do not add hosts yet. If this step does not finish, check the agent's log.");
    }

    private Optional<Reason> damage() {
        if (!wasDamaged || Files.notExists(damaged)) {
            return Optional.empty();
        }
        return Optional.of(new Reason(
                "The site restore may be incomplete, because its record is damaged",
                "Check the hosts and the volumes, and then delete " + damaged + "."));
    }

    private static final class Type implements OperationType<RestoreState> {
        private static final RefusalType ABANDONED = RefusalType.of(
                "site-restore-abandoned",
                409,
                "The site was not restored",
                "Continue with the surviving hosts, which may have newer data.");

        @Override
        public String kind() {
            return "site-restore";
        }

        @Override
        public String title(Run<RestoreState> run) {
            return "Restore the site";
        }

        /** The host's earlier state is gone, so there is nothing to return to. */
        @Override
        public Step<RestoreState> step(Run<RestoreState> run) {
            RestoreState.Phase phase = run.state().phase();
            return new Step<RestoreState>(phase.title, phase.deadline).neverGiveUp();
        }

        @Override
        public RefusalType busy() {
            return Refusal.REQUEST_INVALID;
        }

        @Override
        public RefusalType failed() {
            return ABANDONED;
        }
    }
}
