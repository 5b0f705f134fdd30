package org.bowline.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusalType;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.identity.BackupPart;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.Host;
import org.bowline.api.peers.Peers;
import org.bowline.base.file.MountPoints;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Whether a backup may be restored on this machine, and what happens then. */
final class RestorePlanner {
    /** The one protocol that a host serves to strangers. */
    private static final String PAIRING = "pair/1";

    private static final Duration DIAL = Duration.ofSeconds(10); // for all endpoints
    private static final Duration DIAL_ONE = Duration.ofSeconds(3);
    private static final Logger LOG = LoggerFactory.getLogger(RestorePlanner.class);

    private final Host host;
    private final Group group;
    private final Peers peers;
    private final boolean canRestart;

    RestorePlanner(Host host, Group group, Peers peers, boolean canRestart) {
        this.host = host;
        this.group = group;
        this.peers = peers;
        this.canRestart = canRestart;
    }

    /** Waits for the host of the backup, if it may be restored otherwise. */
    RestorePlan plan(BackupManifest backup, List<BackupPart> parts) throws IOException {
        return new RestorePlan(
                backup.host(), backup.name(), backup.time(), effects(backup, parts), refusal(backup, parts));
    }

    /** Why it may not be restored; waits for the host of the backup. */
    Optional<Reason> refusal(BackupManifest backup, List<BackupPart> parts) throws IOException {
        GroupView view = group.view();
        if (!canRestart) {
            return reason(
                    Backups.RESTORE_FAILED, "In a Karaf of your own, unpack the backup by hand as docs/backup.md says");
        }
        if (!view.alone()) {
            Refusal linked = view.voter() ? Refusal.HAS_FOLLOWERS : Refusal.ALREADY_FOLLOWER;
            return reason(linked, "A backup can be restored only on an unlinked host");
        }
        if (group.slice(Cluster.SLICE, Cluster.class).get(Cluster.KEY).isPresent()) {
            return reason(Refusal.HAS_WORKLOAD, "A backup can be restored only on a host without a cluster");
        }
        for (BackupPart part : parts) {
            Path directory = host.data().resolve(part.directory());
            if (part instanceof BackupParts.Absent && Files.exists(directory, LinkOption.NOFOLLOW_LINKS)) {
                return reason(
                        Backups.RESTORE_FAILED,
                        "The backup would replace %s, but its module is not running here. Wait for the module, or install it"
                                .formatted(directory));
            }
            boolean emptied = part.kind() != BackupPart.Kind.CONTENT && Files.isDirectory(directory);
            Optional<String> mount = emptied ? MountPoints.below(directory) : Optional.empty();
            if (mount.isPresent()) {
                return reason(Backups.RESTORE_FAILED, "A restore would empty " + mount.get() + ". Unmount it first");
            }
        }
        return backup.host().equals(view.self()) ? Optional.empty() : findOriginal(backup);
    }

    /** A channel opens only to the machine that has the key. */
    private Optional<Reason> findOriginal(BackupManifest backup) {
        for (Endpoint endpoint : backup.endpoints()) {
            Duration share = DIAL.dividedBy(backup.endpoints().size());
            try {
                peers.open(endpoint, backup.host(), PAIRING, share.compareTo(DIAL_ONE) < 0 ? share : DIAL_ONE)
                        .close();
                return reason(Backups.ORIGINAL_RUNS, backup.name() + " answers at " + endpoint.ip());
            } catch (IOException e) {
                LOG.debug("{} does not answer at {}", backup.name(), endpoint, e);
            }
        }
        return Optional.empty();
    }

    private static Optional<Reason> reason(RefusalType refusal, String detail) {
        return Optional.of(new Reason(refusal, detail));
    }

    private List<String> effects(BackupManifest backup, List<BackupPart> parts) {
        List<String> effects = new ArrayList<>();
        effects.add("The agent restarts with the key, the users, the settings and the audit log of " + backup.name()
                + ". Those of this machine are deleted.");
        effects.add(
                "Passwords, API tokens and keys of publishers that were valid at the time of the backup are valid again.");
        effects.add("This machine keeps its content, and shares it once it leads. It also keeps its bowline.yaml;"
                + " the backup's is saved as bowline.yaml.restored.");
        effects.add(inGroup(backup));
        parts.stream()
                .filter(BackupParts.Absent.class::isInstance)
                .forEach(part ->
                        effects.add("The module of data/%s is not running here. Its files are restored unchecked."
                                .formatted(part.directory())));
        if (!backup.content()) {
            effects.add("The backup has no content. The host fetches it from other hosts, if one has it.");
        }
        if (backup.role()) {
            effects.add("The backup has no data of what the cluster runs.");
        }
        if (!backup.version().equals(host.facts().version())) {
            effects.add("Bowline %s made the backup, and this machine has %s."
                    .formatted(backup.version(), host.facts().version()));
        }
        return effects;
    }

    private static String inGroup(BackupManifest backup) {
        if (backup.others() == 0) {
            return "The host was on its own, and will be again. It does not know hosts that were linked later.";
        }
        return backup.onlyLeader()
                ? "The host was the only leader. Unless another host has taken over, somebody has to take over afterwards."
                : "The host returns to its group. If all leaders are lost, somebody has to take over afterwards.";
    }
}
