package org.bowline.backup;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import org.bowline.spi.rest.Exchange;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Creates and restores the backups of this host and of the whole site. */
@Component
@RoutePaths({"/host/backup", "/host/restore", "/site/backup", "/site/restore"})
public final class BackupRoutes implements Routes {
    private static final String KEY = "Bowline-Backup-Key";
    private static final String BYTES = "application/octet-stream";

    private final Backups backups;
    private final SiteBackups site;

    @Activate
    public BackupRoutes(@Reference Backups backups, @Reference SiteBackups site) {
        this.backups = backups;
        this.site = site;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of(
                                "GET",
                                "/host/backup",
                                Role.ADMIN,
                                exchange -> backup(
                                        exchange, exchange.flag("noContent") ? BackupScope.HOST : BackupScope.CONTENT))
                        .describedAs(
                                "Downloads a backup with the host key and group secrets. It is encrypted if the group has a backup key.")
                        .withQuery("noContent", "If true, content is omitted from the backup.")
                        .returns(200, BYTES),
                Route.of("GET", "/site/backup", Role.ADMIN, exchange -> backup(exchange, BackupScope.SITE))
                        .describedAs("Downloads an encrypted backup of the group, the cluster and the volumes.")
                        .returns(200, BYTES),
                Route.of("GET", "/site/backup/status", Role.VIEWER, exchange -> exchange.respond(site.status()))
                        .describedAs("Shows the backup keys and the last scheduled backup.")
                        .returns(SiteBackups.BackupStatus.class),
                Route.of(
                                "POST",
                                "/site/backup/keys",
                                Role.ADMIN,
                                exchange -> exchange.respond(site.createKey(exchange.actor())))
                        .describedAs("Creates a backup key. The private key is returned only once.")
                        .returns(BackupKey.class),
                restore("/host/restore", false, "Restores a lost host"),
                restore("/site/restore", true, "Restores a lost site")
                        .withQuery("virtualIp", "The cluster's new virtual IP."));
    }

    private void backup(Exchange exchange, BackupScope scope) throws IOException {
        exchange.setHeader("Content-Disposition", "attachment");
        exchange.stream(BYTES, out -> site.write(scope, out, exchange.actor()));
    }

    private Route restore(String path, boolean wholeSite, String summary) {
        return Route.of("PUT", path, Role.ADMIN, exchange -> restore(exchange, wholeSite))
                .describedAs(
                        summary + " on this unlinked host, and restarts the agent. A dry run needs only the first MiB.")
                .withHeader(KEY, "The private key, if the backup is encrypted.")
                .withBody(BYTES)
                .onAnyHost()
                .withPlan()
                .returns(202, StagedRestore.class);
    }

    private void restore(Exchange exchange, boolean wholeSite) throws IOException {
        RestoreOptions options = new RestoreOptions(
                wholeSite,
                exchange.header(KEY).orElse(""),
                wholeSite ? exchange.query("virtualIp").orElse("") : "");
        if (exchange.dryRun()) { // consume the whole body, or browsers will not see the response
            exchange.respond(
                    backups.plan(new ByteArrayInputStream(exchange.input().readNBytes(Backups.HEAD)), options));
        } else {
            exchange.respond(202, backups.restore(exchange.input(), options, exchange.approval(), exchange.actor()));
        }
    }
}
