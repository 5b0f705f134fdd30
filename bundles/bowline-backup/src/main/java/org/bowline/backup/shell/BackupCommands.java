package org.bowline.backup.shell;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.apache.karaf.shell.support.completers.FileCompleter;
import org.bowline.api.plan.Plan;
import org.bowline.backup.BackupAttempt;
import org.bowline.backup.BackupKey;
import org.bowline.backup.BackupScope;
import org.bowline.backup.BackupStatus;
import org.bowline.backup.Backups;
import org.bowline.backup.RestoreOptions;
import org.bowline.backup.SiteBackups;
import org.bowline.backup.SiteRestoreLog;
import org.bowline.backup.StagedRestore;
import org.bowline.spi.monitoring.SiteCheck;
import org.bowline.spi.rest.Role;
import org.bowline.spi.shell.BowlineCommand;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.ConfirmedCommand;
import org.bowline.spi.shell.Examples;
import org.bowline.spi.shell.RequiresRole;
import org.bowline.spi.shell.UsageException;
import org.jspecify.annotations.Nullable;

/** The commands that back up and restore a host or a site. */
public final class BackupCommands {
    private BackupCommands() {}

    /** {@code backup:create} */
    @Service
    @RequiresRole(Role.ADMIN)
    @Command(
            scope = "backup",
            name = "create",
            description = "Writes an encrypted backup of the site's state, the cluster and the volumes.")
    @Examples({"backup:create -o /mnt/usb/site.tar.gz.age", "backup:create --this-host > edge-1.backup.tar.gz"})
    public static final class CreateBackup extends BowlineCommand {
        @Option(
                name = "-o",
                aliases = "--output",
                description = "The file to create on the agent's machine. Default: standard output.")
        @Completion(FileCompleter.class)
        @Nullable
        String output;

        @Option(
                name = "--allow-incomplete",
                description = "Takes an unavailable volume from its last snapshot, or omits it.")
        boolean allowIncomplete;

        @Option(
                name = "--this-host",
                description = "Backs up only this host and its group's state, without volumes."
                        + " The file contains the host's private key.")
        boolean thisHost;

        @Option(
                name = "--no-content",
                description = "With --this-host, omits the content; the restored host will fetch it from other hosts.")
        boolean noContent;

        private BackupScope scope() throws UsageException {
            if (thisHost ? allowIncomplete : noContent) {
                throw new UsageException(
                        "--no-content needs --this-host, and --allow-incomplete cannot be used with it.");
            }
            if (thisHost) {
                return noContent ? BackupScope.HOST : BackupScope.CONTENT;
            }
            return BackupScope.site(allowIncomplete);
        }

        @Override
        protected int run(CommandOutput out) throws Exception {
            BackupScope scope = scope();
            SiteBackups backups = service(SiteBackups.class);
            List<String> gaps = new ArrayList<>();
            if (output == null) {
                gaps.addAll(backups.write(scope, out.binary(), out.actor()));
                if (!thisHost) {
                    out.warn("Store the backup outside this host. The protection of the volumes now counts on it.");
                }
            } else {
                Path file = file(output);
                write(out, output, bytes -> gaps.addAll(backups.writeFile(scope, file, bytes, out.actor())));
                if (!backups.isOnOtherDisk(file.resolveSibling("."))) {
                    out.warn(
                            "The file is on this host's own disk or in its memory, and would be lost with it. Copy it elsewhere."
                                    + (thisHost
                                            ? ""
                                            : " To protect the volumes, write one to another disk, or download one."));
                }
            }
            gaps.forEach(out::warn);
            return gaps.isEmpty() ? OK : PARTIAL_FAILURE;
        }
    }

    /** {@code backup:key} */
    @Service
    @RequiresRole(Role.ADMIN)
    @Command(
            scope = "backup",
            name = "key",
            description = "Prints a new key for backups. Store it, and then activate it.")
    @Examples({"backup:key > site.key", "backup:key --activate < site.key"})
    public static final class CreateKey extends BowlineCommand {
        private static final int MAX_COMMENTS = 10; // lines before the key

        @Option(
                name = "--activate",
                description = "Reads your stored key from standard input, and encrypts future backups for it.")
        boolean activate;

        @Override
        protected int run(CommandOutput out) throws Exception {
            SiteBackups backups = service(SiteBackups.class);
            if (activate) {
                out.line("Backups are now encrypted for %s.", backups.activateKey(readKey(out), out.actor()));
                return OK;
            }
            BackupKey key = backups.generateKey();
            out.line("# public key: %s", key.publicKey());
            out.line(key.privateKey());
            out.warn("Store this key outside the site: Bowline does not keep it, and a restore needs it.");
            out.warn("The key is not in use yet. Activate it with: backup:key --activate <FILE");
            return OK;
        }

        private static String readKey(CommandOutput out) throws IOException {
            String line = out.promptSecret("Private key: ");
            for (int skipped = 0; line.startsWith("#") && skipped < MAX_COMMENTS; skipped++) {
                line = out.promptSecret("Private key: ");
            }
            return line;
        }
    }

    /** {@code backup:status} */
    @Service
    @RequiresRole(Role.VIEWER)
    @Command(
            scope = "backup",
            name = "status",
            description = "Shows the last scheduled backup, and the progress of a site restore.")
    @Examples("backup:status")
    public static final class ShowStatus extends BowlineCommand {
        @Override
        protected int run(CommandOutput out) throws Exception {
            BackupStatus status = service(SiteBackups.class).status();
            out.line("Public keys: %s", CommandOutput.text(status.publicKeys()));
            out.line("Schedule:    %s", status.destination().isEmpty() ? "none" : status.destination());
            status.time().ifPresent(time -> out.line("Last backup: %s (%s)", status.file(), time));
            status.verified().ifPresent(time -> out.line("Verified:    %s", time));
            status.manual().ifPresent(time -> out.line("By hand:     %s", time));
            for (BackupAttempt attempt : status.attempts()) {
                if (attempt.state() == BackupAttempt.State.VERIFYING) {
                    out.line("In progress: reading %s back", CommandOutput.size(attempt.bytes()));
                } else if (attempt.state() == BackupAttempt.State.PREPARING
                        || attempt.state() == BackupAttempt.State.WRITING) {
                    String total = attempt.totalBytes()
                            .map(bytes -> " of about " + CommandOutput.size(bytes))
                            .orElse("");
                    out.line("In progress: %s%s written", CommandOutput.size(attempt.bytes()), total);
                }
            }
            List<SiteCheck.Finding> problems = Stream.of(
                            service(SiteBackups.class).problems(),
                            service(SiteRestoreLog.class).problems())
                    .flatMap(List::stream)
                    .toList();
            problems.forEach(one -> out.warn(
                    CommandOutput.sentence(one.reason().detail(), one.reason().fix())));
            return problems.isEmpty() ? OK : PARTIAL_FAILURE;
        }
    }

    /** {@code backup:restore} */
    @Service
    @RequiresRole(Role.ADMIN)
    @Command(
            scope = "backup",
            name = "restore",
            description =
                    "Restores a site that has lost all of its hosts onto this new machine, and restarts the agent.")
    @Examples({
        "backup:restore /mnt/usb/site.tar.gz.age --key site.key",
        "backup:restore --this-host @edge-1.backup.tar.gz"
    })
    public static final class RestoreBackup extends ConfirmedCommand {
        private static final int MAX_KEY_FILE = 8192; // bytes

        @Option(
                name = "--key",
                description = "The file with the private key, on the agent's machine. Use - to be asked for the key.")
        @Completion(FileCompleter.class)
        String key = "";

        @Option(name = "--this-host", description = "Restores only a lost host, which then rejoins its group.")
        boolean thisHost;

        @Option(
                name = "--virtual-ip",
                description = "The cluster's new virtual IP. Required if the subnet has changed.")
        String virtualIp = "";

        @Option(
                name = "--keep-keys",
                description =
                        "Keeps the cluster's keys. Do not use this if they were rotated or a host was stolen since the backup.")
        boolean keepKeys;

        @Argument(name = "file", description = "The backup. Use @FILE if the agent cannot read it.", multiValued = true)
        @Completion(FileCompleter.class)
        List<String> words;

        private String readKey(CommandOutput out) throws IOException, UsageException {
            if (key.equals("-") || (key.isEmpty() && !thisHost && out.isInteractive())) {
                return out.promptSecret("Private key: ");
            }
            if (key.isEmpty()) {
                return "";
            }
            if (key.startsWith("AGE-") || !Files.isReadable(file(key))) {
                throw new UsageException(
                        "--key must name a file that the agent can read. To type the key instead, use --key -.");
            }
            try (InputStream in = Files.newInputStream(file(key))) {
                return new String(in.readNBytes(MAX_KEY_FILE), StandardCharsets.US_ASCII);
            }
        }

        @Override
        protected int run(CommandOutput out) throws Exception {
            if (thisHost && (keepKeys || !virtualIp.isEmpty())) {
                throw new UsageException("--virtual-ip and --keep-keys cannot be used with --this-host.");
            }
            String file = required(words, "file");
            String next = thisHost ? "link:status" : "backup:status and volume:list";
            Backups backups = service(Backups.class);
            RestoreOptions options = new RestoreOptions(!thisHost, readKey(out), virtualIp, keepKeys);
            try (InputStream in = open(file)) {
                byte[] head = in.readNBytes(Backups.HEAD);
                Plan plan = backups.plan(new ByteArrayInputStream(head), options);
                InputStream whole = new SequenceInputStream(new ByteArrayInputStream(head), in);
                if (isDryRun() && plan.refused().isEmpty()) {
                    plan = backups.verify(whole, options, plan);
                }
                return confirmAndRun(out, plan, "Restore this backup?", approval -> {
                    StagedRestore done = backups.restore(whole, options, approval, out.actor());
                    done.warnings().forEach(out::warn);
                    return "The agent is restarting. Run " + next + " once it is back up.";
                });
            }
        }
    }
}
