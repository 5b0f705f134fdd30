package org.bowline.site.targets;

import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.Clusters;
import org.bowline.api.content.Digest;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.pairing.Pairing;
import org.bowline.api.settings.Settings;
import org.bowline.api.update.Updates;
import org.bowline.applications.api.Deployments;
import org.bowline.base.application.SiteManifest;
import org.bowline.site.file.SiteDefinition;
import org.bowline.site.file.SiteDefinition.Application;
import org.bowline.site.file.SiteDefinition.Kubernetes;
import org.bowline.site.file.SiteRefusals;
import org.bowline.spi.monitoring.SiteStatusSource;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Connects a site file to the modules of this agent. Thread-safe. */
@Component(service = Targets.class)
public final class Targets {
    private static final List<RefusalType> TEMPORARY =
            List.of(Refusal.CONTENT_NOT_HERE, Refusal.HOST_NOT_SYNCED, Refusal.STALE_REVISION);

    private final Updates updates;
    private final Settings settings;
    private final Clusters clusters;
    private final Deployments deployments;
    private final Pairing pairing;
    private final SiteStatusSource status;

    @Activate
    public Targets(
            @Reference Updates updates,
            @Reference Settings settings,
            @Reference Clusters clusters,
            @Reference Deployments deployments,
            @Reference Pairing pairing,
            @Reference SiteStatusSource status) {
        this.updates = updates;
        this.settings = settings;
        this.clusters = clusters;
        this.deployments = deployments;
        this.pairing = pairing;
        this.status = status;
    }

    /** Returns whether a refusal usually disappears without anyone's help. */
    public static boolean isTemporary(Reason refusal) {
        return refusal.refusal().status() == HttpURLConnection.HTTP_UNAVAILABLE
                || TEMPORARY.stream().anyMatch(refusal::is);
    }

    /** Returns whether this host has contact with a host. */
    public static boolean isReachable(HostRow host) {
        return !host.health().state().equals("unreachable");
    }

    /** Returns the linked hosts. Does not block. */
    public List<HostRow> hosts() {
        return pairing.hosts();
    }

    /** Chooses the hosts that become nodes. Does not block. */
    public NodeSelection selectNodes(SiteDefinition definition) {
        List<ClusterView.Node> nodes =
                clusters.view().cluster().map(ClusterView.Details::nodes).orElse(List.of());
        List<String> backupDirectory = SettingTarget.valuesOf(settings, SiteDefinition.BACKUP, "directory");
        return NodeSelection.of(definition, pairing.hosts(), nodes, backupDirectory);
    }

    /**
     * Returns the targets in a safe order. Code comes first, because it can bring settings and repairs. The first
     * backup comes last, so that it has the applications.
     *
     * @throws RefusedException {@code site-package-invalid} if the definition refers to a file that the package lacks
     */
    public List<Target> of(SiteManifest manifest, SiteDefinition definition, List<JoiningNode> joining)
            throws RefusedException {
        List<Target> targets = new ArrayList<>();
        List<SiteManifest.Part> releases = new ArrayList<>();
        for (String release : definition.releases()) {
            releases.add(part(manifest, release));
        }
        for (int i = 0; i < releases.size(); i++) {
            List<Digest> following = releases.stream()
                    .skip(i + 1L)
                    .map(SiteManifest.Part::digest)
                    .toList();
            targets.add(new ReleaseTarget(updates, releases.get(i), following));
        }
        definition.settings().forEach(setting -> targets.add(new SettingTarget(settings, pairing, setting)));
        if (definition.kubernetes().isPresent()) {
            Kubernetes kubernetes = definition.kubernetes().get();
            for (ClusterTarget.Aspect aspect : ClusterTarget.Aspect.values()) {
                targets.add(
                        new ClusterTarget(clusters, aspect, kubernetes, part(manifest, kubernetes.bundle()), joining));
            }
        }
        for (Application application : definition.applications()) {
            targets.add(new ApplicationTarget(deployments, application, part(manifest, application.source())));
        }
        definition
                .backup()
                .ifPresent(
                        backup -> targets.add(new BackupTarget(new SettingTarget(settings, pairing, backup), status)));
        return targets;
    }

    private static SiteManifest.Part part(SiteManifest manifest, String digest) throws RefusedException {
        return manifest.parts().stream()
                .filter(part -> part.digest().value().equals(digest))
                .findFirst()
                .orElseThrow(() -> new RefusedException(
                        SiteRefusals.INVALID, manifest.title() + " refers to a file that it does not contain"));
    }
}
