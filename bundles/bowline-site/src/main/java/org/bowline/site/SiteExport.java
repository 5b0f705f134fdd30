package org.bowline.site;

import java.io.IOException;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.Audit;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.settings.Settings;
import org.bowline.applications.api.Deployments;
import org.bowline.site.file.ApplyAttempt;
import org.bowline.site.plan.SiteHistory;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Writes the site file that describes this site. Thread-safe. Calls block on disk I/O and on the API server. */
@Component(service = SiteExport.class)
public final class SiteExport {
    private static final String HEADER = """
            # The current state of %s. Put the files that it names beside it, and run: bowline pack site.yaml
            # Secrets and addresses have become variables, which each site is asked for.
            """;

    private final InstalledSite site;
    private final Settings settings;
    private final SiteHistory history;
    private final Audit audit;

    @Activate
    public SiteExport(
            @Reference InstalledSite site,
            @Reference Settings settings,
            @Reference SiteHistory history,
            @Reference Audit audit) {
        this.site = site;
        this.settings = settings;
        this.history = history;
        this.audit = audit;
    }

    /**
     * Returns the file as YAML. It continues the name and the versions of the last site package, if there was one.
     *
     * @throws RefusedException {@code USE_THE_LEADER} if the site has a cluster, and this is not a control-plane node
     */
    public String export(Actor actor) throws IOException {
        return audit.call(actor, "site.export", "", this::write, text -> "Exported the site file");
    }

    private String write() throws IOException {
        ApplyAttempt last = history.state().last();
        Optional<ClusterView.Details> cluster = site.kubernetes();
        SiteFileBuilder file = last == null
                ? new SiteFileBuilder(cluster.map(ClusterView.Details::name).orElse("site"), 1)
                : new SiteFileBuilder(last.name(), last.version() + 1);
        site.releases().forEach(release -> file.addRelease(site.fileName(release.digest())));
        settings.all().forEach(file::addSetting);
        cluster.ifPresent(details ->
                file.setKubernetes(details, site.fileName(details.content().orElseThrow())));
        for (Deployments.Installed application : site.applications()) {
            file.addApplication(application, site.export(application));
        }
        return HEADER.formatted(site.name()) + file.toYaml();
    }
}
