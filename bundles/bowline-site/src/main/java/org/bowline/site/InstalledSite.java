package org.bowline.site;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.Clusters;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.ContentStore;
import org.bowline.api.content.Digest;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.pairing.Pairing;
import org.bowline.api.update.ReleaseView;
import org.bowline.api.update.Updates;
import org.bowline.api.update.UpdatesView;
import org.bowline.applications.api.Deployments;
import org.bowline.base.kubernetes.KubernetesManifest;
import org.bowline.site.file.Receipt;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Reads what the site runs, for a receipt or an export. Thread-safe. Calls block on disk I/O. */
@Component(service = InstalledSite.class)
public final class InstalledSite {
    private final Pairing pairing;
    private final Clusters clusters;
    private final Updates updates;
    private final Deployments deployments;
    private final Catalog catalog;
    private final ContentStore store;

    @Activate
    public InstalledSite(
            @Reference Pairing pairing,
            @Reference Clusters clusters,
            @Reference Updates updates,
            @Reference Deployments deployments,
            @Reference Catalog catalog,
            @Reference ContentStore store) {
        this.pairing = pairing;
        this.clusters = clusters;
        this.updates = updates;
        this.deployments = deployments;
        this.catalog = catalog;
        this.store = store;
    }

    /** Returns the cluster's name, or else this host's. */
    String name() {
        return clusters.view()
                .cluster()
                .map(ClusterView.Details::name)
                .or(() -> pairing.hosts().stream()
                        .filter(HostRow::self)
                        .map(HostRow::name)
                        .findFirst())
                .orElseThrow();
    }

    List<Receipt.Host> hosts() {
        Set<HostId> lackingRelease = updates.view().hosts().stream()
                .filter(host -> !host.upToDate().orElse(true))
                .map(UpdatesView.HostState::host)
                .collect(Collectors.toSet());
        Map<HostId, String> olderKubernetes = kubernetes().stream()
                .flatMap(cluster -> cluster.nodes().stream())
                .collect(Collectors.toMap(
                        ClusterView.Node::host, node -> node.outdated().orElse("")));
        return pairing.hosts().stream()
                .map(host -> new Receipt.Host(
                        host.id(),
                        host.name(),
                        host.role().orElse(""),
                        host.version(),
                        host.health().state(),
                        lackingRelease.contains(host.id()),
                        olderKubernetes.getOrDefault(host.id(), "")))
                .toList();
    }

    /** Returns the cluster if it runs Kubernetes. */
    Optional<ClusterView.Details> kubernetes() {
        return clusters.view().cluster().filter(cluster -> cluster.driver().equals("kubernetes"));
    }

    /** Returns the version of the cluster's bundle, or an empty string. */
    String kubernetesVersion() throws IOException {
        Optional<Digest> bundle = kubernetes().flatMap(ClusterView.Details::content);
        if (bundle.isEmpty() || store.size(bundle.get()).isEmpty()) {
            return "";
        }
        try (InputStream in = store.open(bundle.get(), 0)) {
            return KubernetesManifest.read(in, problem -> new IOException("The cluster's bundle " + problem))
                    .version();
        }
    }

    Map<String, String> modules() {
        return updates.view().wanted();
    }

    /** Returns the releases that the site runs, oldest first. Each is the latest one that has one of its modules. */
    List<ReleaseView> releases() {
        UpdatesView view = updates.view();
        Set<String> covered = new HashSet<>();
        List<ReleaseView> running = new ArrayList<>();
        for (ReleaseView release : view.releases()) { // the newest of each name comes first
            List<String> modules = release.parts().stream()
                    .filter(part -> part.version().equals(view.wanted().get(part.feature())))
                    .map(ReleaseView.Part::feature)
                    .toList();
            if (covered.addAll(modules)) {
                running.add(release);
            }
        }
        running.sort(
                Comparator.comparing((ReleaseView release) -> !release.name().equals("bowline"))
                        .thenComparing(ReleaseView::name)
                        .thenComparingLong(ReleaseView::sequence));
        return running;
    }

    List<Deployments.Installed> applications() throws IOException {
        return deployments.installed();
    }

    Deployments.Export export(Deployments.Installed application) throws IOException {
        return deployments.export(application.name(), application.namespace());
    }

    /** Returns the name of a content item, without its folder. */
    String fileName(Digest item) {
        return catalog.item(item).map(CatalogItem::name).orElse(item.hex()).replaceFirst(".*/", "");
    }
}
