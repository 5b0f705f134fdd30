package org.bowline.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.ClusterChange;
import org.bowline.api.cluster.Clusters;
import org.bowline.api.group.Entry;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Member;
import org.bowline.api.identity.Host;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.Pairing;
import org.bowline.api.peers.Presence;
import org.bowline.api.plan.Approval;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.file.StateFile;
import org.bowline.base.json.Json;
import org.bowline.base.process.FileTree;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.spi.monitoring.SiteCheck;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Continues a site restore after the agent has restarted: takes over the group, and removes the other hosts. The owners
 * of the {@code SITE} parts restore the cluster and the volumes. Every step can be repeated after a crash.
 *
 * <p>Thread-safe. Owns the thread {@code bowline-site-restore}.
 */
@Component(
        immediate = true,
        service = {SiteRestore.class, SiteCheck.class})
public final class SiteRestore implements SiteCheck {
    /** The path of the {@link Intent} below the data directory. */
    static final String FILE = "backup/site-restore.json";

    static final String VIRTUAL_IP = "virtual-ip";

    private static final Logger LOG = LoggerFactory.getLogger(SiteRestore.class);
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    /**
     * @param directories those of the {@code SITE} parts
     * @param lost the link number of each other host in the backup; null until the group's state has been read
     */
    record Intent(
            Actor actor,
            String oldVirtualIp,
            String virtualIp,
            List<String> directories,
            @Nullable Map<HostId, Long> lost) {}

    private final Path data;
    private final Group group;
    private final Presence presence;
    private final Pairing pairing;
    private final Clusters clusters;
    private final StateFile file;
    private final ReconcileLoop loop = new ReconcileLoop("bowline-site-restore", this::round);
    private volatile String progress = "";

    @Activate
    public SiteRestore(
            @Reference Host host,
            @Reference Group group,
            @Reference Presence presence,
            @Reference Pairing pairing,
            @Reference Clusters clusters) {
        this.group = group;
        this.presence = presence;
        this.pairing = pairing;
        this.clusters = clusters;
        data = host.data();
        file = new StateFile(data.resolve(FILE));
        if (Files.exists(file.path())) {
            progress = "Starting";
            loop.start();
        }
    }

    @Deactivate
    void close() {
        loop.close();
    }

    @Override
    public List<Finding> problems() {
        return Stream.of(progress)
                .filter(step -> !step.isEmpty())
                .map(step -> new Finding(
                        "site-restore",
                        new Reason(
                                "The site is being restored. " + step,
                                "Do not add hosts yet. If this step does not finish, check the agent's log."),
                        "/cluster",
                        true))
                .toList();
    }

    private Duration round() {
        String before = progress;
        try {
            Optional<Intent> intent = file.read(bytes -> Json.read(bytes, Intent.class));
            progress = intent.isPresent() ? advance(intent.get()) : "";
        } catch (IOException e) {
            progress = e instanceof RefusedException refused ? refused.detail() : e.toString();
        }
        if (!progress.equals(before)) {
            LOG.info("Site restore: {}", progress.isEmpty() ? "ended" : progress);
        }
        return progress.isEmpty() ? ReconcileLoop.IDLE : INTERVAL;
    }

    /** Performs the next step, and describes it. Returns an empty string at the end. */
    private String advance(Intent intent) throws IOException {
        GroupView view = group.view();
        List<Member> others = view.members().stream()
                .filter(member -> !member.id().equals(view.self()))
                .toList();
        Map<HostId, Long> lost = intent.lost();
        if (lost == null) {
            if (view.hasState()) {
                file.write(Json.bytes(new Intent(
                        intent.actor(),
                        intent.oldVirtualIp(),
                        intent.virtualIp(),
                        intent.directories(),
                        others.stream().collect(Collectors.toMap(Member::id, Member::link)))));
            }
            return "Reading the group's state";
        }
        List<HostId> remaining = others.stream()
                .filter(member -> lost.getOrDefault(member.id(), -1L) == member.link())
                .map(Member::id)
                .toList();
        if (remaining.stream().map(presence.reports()::get).anyMatch(report -> report != null && report.reachable())
                && !view.leads()) {
            return abandon(intent);
        }
        if (!view.voter()) {
            if (pairing.plan(Pairing.Action.TAKE_OVER, Optional.empty())
                    .refused()
                    .isEmpty()) {
                pairing.takeOver(Approval.ANY, intent.actor());
            }
            return "This host takes over after it has looked for the other hosts for 30 s";
        }
        Optional<Cluster> cluster =
                group.slice(Cluster.SLICE, Cluster.class).get(Cluster.KEY).map(Entry::value);
        if (!remaining.isEmpty()) {
            return remove(remaining.get(0), cluster.flatMap(one -> one.node(remaining.get(0))), intent.actor());
        }
        // A refused address is retried and reported until the operator has set another one.
        if (!intent.virtualIp().equals(intent.oldVirtualIp())
                && cluster.filter(one ->
                                intent.oldVirtualIp().equals(one.parameters().get(VIRTUAL_IP)))
                        .isPresent()) {
            clusters.change(new ClusterChange.Configure(Map.of(VIRTUAL_IP, intent.virtualIp())), intent.actor());
        }
        for (String directory : intent.directories()) {
            if (Files.exists(data.resolve(directory))
                    && !FileTree.children(data.resolve(directory)).isEmpty()) {
                return "Importing data/" + directory;
            }
        }
        file.delete();
        return "";
    }

    /** A host that has survived may have newer data, so only this host is restored. */
    private String abandon(Intent intent) throws IOException {
        LOG.error(
                "Another host of the site is running, so the cluster and the volumes are not restored from the backup");
        for (String directory : intent.directories()) {
            AtomicFiles.deleteTree(data.resolve(directory));
        }
        file.delete();
        return "";
    }

    private String remove(HostId host, Optional<Cluster.Node> node, Actor actor) throws IOException {
        String step = "Removing the lost host " + group.view().name(host);
        if (node.isEmpty()) {
            pairing.forget(host, Approval.ANY, actor);
        } else if (node.get().stage() != Cluster.Stage.LEAVING) {
            clusters.change(new ClusterChange.Remove(host), actor);
        }
        return step;
    }
}
