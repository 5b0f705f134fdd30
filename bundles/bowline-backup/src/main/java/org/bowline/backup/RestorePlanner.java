package org.bowline.backup;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.identity.BackupPart;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.Host;
import org.bowline.api.identity.IpLiteral;
import org.bowline.api.peers.Peers;
import org.bowline.api.plan.Plan;
import org.bowline.base.file.MountPoints;
import org.bowline.base.thread.ThreadPools;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Determines whether a backup can be restored on this machine, and what the effects would be. */
final class RestorePlanner {
    /** The only protocol that a host serves to untrusted peers. */
    private static final String PAIRING = "pair/1";

    /** Exists until the workload has stopped. A restore would delete it, and leave the workload running unmanaged. */
    private static final String ROLE = "cluster/role";

    private static final Duration TOTAL_TIMEOUT = Duration.ofSeconds(10); // for all endpoints
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);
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

    /**
     * Plans the restore. If there is no other reason to refuse, this method blocks while it checks that the backed-up
     * host is unreachable.
     */
    Plan plan(BackupManifest backup, List<BackupPart> parts, RestoreOptions options) throws IOException {
        if (options.site() && backup.site() == null) {
            throw new RefusedException(
                    Backups.RESTORE_FAILED,
                    "This is the backup of a single host. Restore it with backup:restore --this-host");
        }
        if (!options.virtualIp().isEmpty() && !isOnLocalSubnet(options.virtualIp())) {
            throw new RefusedException(
                    Refusal.REQUEST_INVALID,
                    "The virtual IP must be an unused IPv4 address in a subnet of this machine");
        }
        Plan.Builder plan = Plan.titled("Restore " + (options.site() ? "the site" : backup.name()) + " on this host")
                .change("", "A backup of %s, made at %s.".formatted(backup.name(), backup.time()))
                .basedOn(backup.host().value());
        effects(backup, parts, options).forEach(effect -> plan.change("", effect));
        if (options.site()) {
            backup.gaps().forEach(plan::warning);
        }
        refusal(backup, parts, options).ifPresent(plan::refuse);
        return plan.build();
    }

    /** Returns why the backup cannot be restored, or empty if it can. Blocks while probing the backed-up host. */
    Optional<Reason> refusal(BackupManifest backup, List<BackupPart> parts, RestoreOptions options) throws IOException {
        GroupView view = group.view();
        if (!canRestart) {
            return reason(
                    Backups.RESTORE_FAILED,
                    "In a custom Karaf installation, you must unpack the backup manually; see docs/backup.md");
        }
        if (!view.hasSingleMember()) {
            Refusal linked = view.voter() ? Refusal.HAS_FOLLOWERS : Refusal.ALREADY_FOLLOWER;
            return reason(linked, "A backup can be restored only on an unlinked host");
        }
        if (group.slice(Cluster.SLICE, Cluster.class).get(Cluster.KEY).isPresent()) {
            return reason(Refusal.HAS_WORKLOAD, "A backup can be restored only on a host without a cluster");
        }
        if (Files.exists(host.data().resolve(ROLE))) {
            return reason(Refusal.HAS_WORKLOAD, "This host has not yet stopped the workload of its former cluster");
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
        List<BackupManifest.Peer> originals =
                new ArrayList<>(List.of(new BackupManifest.Peer(backup.host(), backup.name(), backup.endpoints())));
        BackupManifest.Site site = backup.site();
        if (!options.site() || site == null) {
            return findAny(originals);
        }
        originals.addAll(site.hosts());
        return siteRefusal(site, parts, options).or(() -> findAny(originals));
    }

    private static Optional<Reason> siteRefusal(
            BackupManifest.Site site, List<BackupPart> parts, RestoreOptions options) throws IOException {
        if (options.virtualIp().isEmpty() && !site.virtualIp().isEmpty() && !isOnLocalSubnet(site.virtualIp())) {
            return reason(
                    Backups.RESTORE_FAILED,
                    "The cluster's virtual IP " + site.virtualIp()
                            + " is not in a subnet of this machine. Specify a new one (--virtual-ip)");
        }
        return parts.stream()
                .filter(part ->
                        part instanceof BackupParts.Absent && site.parts().contains(part.directory()))
                .findFirst()
                .flatMap(part -> reason(
                        Backups.RESTORE_FAILED,
                        "The module that restores " + part.directory()
                                + " is not running here. Wait for the module, or install it"));
    }

    private static boolean isOnLocalSubnet(String address) throws IOException {
        Optional<InetAddress> ip = IpLiteral.parse(address).filter(Inet4Address.class::isInstance);
        return ip.isPresent()
                && NetworkInterface.networkInterfaces()
                        .flatMap(one -> one.getInterfaceAddresses().stream())
                        .filter(own -> own.getAddress() instanceof Inet4Address
                                && !own.getAddress().equals(ip.get()))
                        .anyMatch(own -> Integer.numberOfLeadingZeros(ByteBuffer.wrap(
                                                        own.getAddress().getAddress())
                                                .getInt()
                                        ^ ByteBuffer.wrap(ip.get().getAddress()).getInt())
                                >= own.getNetworkPrefixLength());
    }

    private Optional<Reason> findAny(List<BackupManifest.Peer> hosts) {
        ExecutorService pool = ThreadPools.queued("bowline-restore-probe", hosts.size());
        try {
            return hosts.stream()
                    .filter(one -> !one.id().equals(group.view().self()))
                    .map(one -> CompletableFuture.supplyAsync(() -> findOriginal(one), pool))
                    .toList()
                    .stream()
                    .flatMap(probe -> probe.join().stream())
                    .findFirst();
        } finally {
            pool.shutdown();
        }
    }

    /** Probes a backed-up host. A channel opens only if the peer holds that host's key. */
    private Optional<Reason> findOriginal(BackupManifest.Peer backup) {
        for (Endpoint endpoint : backup.endpoints()) {
            Duration share = TOTAL_TIMEOUT.dividedBy(backup.endpoints().size());
            Duration timeout = share.compareTo(CONNECT_TIMEOUT) < 0 ? share : CONNECT_TIMEOUT;
            try {
                peers.open(endpoint, backup.id(), PAIRING, timeout).close();
                return reason(Backups.ORIGINAL_RUNS, backup.name() + " is reachable at " + endpoint.ip());
            } catch (IOException e) {
                LOG.debug("{} is unreachable at {}", backup.name(), endpoint, e);
            }
        }
        return Optional.empty();
    }

    private static Optional<Reason> reason(RefusalType refusal, String detail) {
        return Optional.of(new Reason(refusal, detail));
    }

    private List<String> effects(BackupManifest backup, List<BackupPart> parts, RestoreOptions options) {
        List<String> effects = new ArrayList<>();
        effects.add("The agent restarts with the key, users, settings and audit log of " + backup.name()
                + ". This machine's own key, users, settings and audit log are deleted.");
        effects.add(
                "Passwords, API tokens, join tokens and publisher keys that were valid at backup time become valid again.");
        effects.add(
                "The backup schedule and the backup keys of that time return. If you have retired a key since,"
                        + " unmount the schedule's disk when the agent restarts, until you have corrected the setting bowline.backup.");
        effects.add("This machine keeps its content and shares it when it is a leader. It also keeps its bowline.yaml;"
                + " the one from the backup is saved as bowline.yaml.restored.");
        effects.addAll(options.site() ? siteEffects(backup, options) : List.of(inGroup(backup)));
        parts.stream()
                .filter(BackupParts.Absent.class::isInstance)
                .forEach(part -> effects.add(
                        "The module that owns data/%s is not running here. Its files are restored without validation."
                                .formatted(part.directory())));
        if (!backup.content()) {
            effects.add("The backup includes no content. Content will be fetched from other hosts if available.");
        }
        if (backup.role() && !options.site()) {
            effects.add(
                    backup.site() == null
                            ? "The backup does not include the cluster's workload data."
                            : "The cluster and the volumes in this backup are not restored. If all hosts are lost, restore the whole site instead.");
        }
        if (!backup.version().equals(host.facts().version())) {
            effects.add("The backup was made by Bowline %s; this machine runs %s."
                    .formatted(backup.version(), host.facts().version()));
        }
        return effects;
    }

    private static List<String> siteEffects(BackupManifest backup, RestoreOptions options) {
        String virtualIp = options.virtualIp().isEmpty()
                ? Objects.requireNonNull(backup.site()).virtualIp()
                : options.virtualIp();
        return List.of(
                "This host becomes the only leader, and all other hosts (%d) are removed from the group. Never start an old leader or control-plane node again."
                        .formatted(backup.others()),
                "A Kubernetes cluster returns on this host with its applications and volumes%s. All changes since the backup are lost."
                        .formatted(virtualIp.isEmpty() ? "" : ", at the virtual IP " + virtualIp),
                "A worker that has survived may have newer snapshots. To restore one, link that worker again afterwards, add it to the cluster, and run snapshot:list.",
                options.keepKeys()
                        ? "The cluster keeps the keys in the backup. If they were rotated since, for example after a theft, they become valid again."
                        : "A Kubernetes cluster gets new keys, because those in the backup may have been stolen since. You need new kubeconfigs, and clients must trust the site's new CA.",
                "Passwords, API tokens and join tokens return as they were at the backup. Change or revoke again any that you have changed or revoked since.",
                "If %s itself was stolen, the thief has this host's key. In that case, add other control-plane nodes, and then remove this host as stolen."
                        .formatted(backup.name()),
                "Afterwards, link new hosts and add them to the cluster."
                        + (options.virtualIp().isEmpty()
                                ? ""
                                : " If the cluster has an address pool in the old network, change that too."));
    }

    private static String inGroup(BackupManifest backup) {
        if (backup.others() == 0) {
            return "The host is restored as standalone. It will not recognise hosts linked after the backup.";
        }
        return backup.onlyLeader()
                ? "The host was the only leader. Unless another host has taken over, you must take over afterwards."
                : "The host rejoins its group. If all leaders are lost, you must take over afterwards.";
    }
}
