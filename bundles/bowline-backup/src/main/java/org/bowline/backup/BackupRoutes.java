package org.bowline.backup;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.List;
import org.bowline.api.plan.Plan;
import org.bowline.spi.rest.Exchange;
import org.bowline.spi.rest.ItemList;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Creates and restores the backups of this host and of the whole site. */
@Component
@RoutePaths({"/backups/site", "/backups/host", "/backups/status", "/backups/keys", "/backups/schedule"})
public final class BackupRoutes implements Routes {
    private static final String KEY = "Bowline-Backup-Key";
    private static final String BYTES = "application/octet-stream";

    /** @param privateKey proves that the caller has the key */
    public record KeyActivation(String privateKey) {}

    private final Backups backups;
    private final SiteBackups site;
    private final BackupScheduler scheduler;

    @Activate
    public BackupRoutes(@Reference Backups backups, @Reference SiteBackups site, @Reference BackupScheduler scheduler) {
        this.backups = backups;
        this.site = site;
        this.scheduler = scheduler;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of(
                                "GET",
                                "/backups/host",
                                Role.ADMIN,
                                exchange -> backup(
                                        exchange, exchange.flag("noContent") ? BackupScope.HOST : BackupScope.CONTENT))
                        .describedAs(
                                "Downloads a backup with the host key and the site's secrets. It is encrypted if the site has a backup key.")
                        .withQuery("noContent", "If true, content is omitted from the backup.")
                        .returns(200, BYTES),
                Route.of(
                                "GET",
                                "/backups/site",
                                Role.ADMIN,
                                exchange -> backup(exchange, BackupScope.site(exchange.flag("allowIncomplete"))))
                        .describedAs("Downloads an encrypted backup of the site's state, the cluster and the volumes.")
                        .withQuery(
                                "allowIncomplete",
                                "If true, an unavailable volume is taken from its last snapshot, or omitted.")
                        .returns(200, BYTES),
                Route.of("GET", "/backups/status", Role.VIEWER, exchange -> exchange.respond(site.status()))
                        .describedAs("Shows the keys, the schedule, the last backups, and the progress on this host.")
                        .returns(BackupStatus.class),
                Route.of("POST", "/backups/keys", Role.ADMIN, exchange -> exchange.respond(site.generateKey()))
                        .describedAs("Generates a backup key, without storing or activating it.")
                        .returns(BackupKey.class),
                Route.of("POST", "/backups/keys/activate", Role.ADMIN, this::activateKey)
                        .describedAs("Encrypts future backups for a key. Only its public key is stored.")
                        .withBody(KeyActivation.class)
                        .returns(BackupStatus.class),
                Route.of("PUT", "/backups/schedule", Role.ADMIN, this::schedule)
                        .describedAs("Sets the schedule of site backups. An empty directory turns it off.")
                        .withBody(BackupSchedule.class)
                        .returns(BackupStatus.class),
                Route.of(
                                "GET",
                                "/backups/schedule/disks",
                                Role.ADMIN,
                                exchange -> exchange.respond(new ItemList<>(scheduler.disks())))
                        .describedAs("Lists the disks under /mnt and /media on this host that can take backups.")
                        .returnsList(BackupScheduler.BackupDisk.class),
                restore("/backups/host/restore", false, "Restores a lost host"),
                restore("/backups/site/restore", true, "Restores a lost site")
                        .withQuery("virtualIp", "The cluster's new virtual IP.")
                        .withQuery(
                                "keepKeys", "Set to true to keep the cluster's keys. By default, it gets new ones."));
    }

    private void activateKey(Exchange exchange) throws IOException {
        site.activateKey(exchange.body(KeyActivation.class).privateKey(), exchange.actor());
        exchange.respond(site.status());
    }

    private void schedule(Exchange exchange) throws IOException {
        scheduler.set(exchange.body(BackupSchedule.class), exchange.actor());
        exchange.respond(site.status());
    }

    private void backup(Exchange exchange, BackupScope scope) throws IOException {
        exchange.setHeader("Content-Disposition", "attachment");
        exchange.stream(BYTES, out -> site.write(scope, out, exchange.actor()));
    }

    private Route restore(String path, boolean wholeSite, String summary) {
        return Route.of("PUT", path, Role.ADMIN, exchange -> restore(exchange, wholeSite))
                .describedAs(summary + " on this unlinked host, and restarts the agent. "
                        + "A dry run checks the whole file, unless you send exactly its first MiB.")
                .withHeader(KEY, "The private key, if the backup is encrypted.")
                .withBody(BYTES)
                .onAnyHost()
                .withPlan()
                .returns(202, StagedRestore.class);
    }

    /** A browser sends only the head, and does not see the response unless that has been consumed. */
    private Plan dryRun(InputStream body, RestoreOptions options) throws IOException {
        byte[] head = body.readNBytes(Backups.HEAD + 1);
        Plan plan = backups.plan(new ByteArrayInputStream(head), options);
        if (head.length != Backups.HEAD && plan.refused().isEmpty()) {
            return backups.verify(new SequenceInputStream(new ByteArrayInputStream(head), body), options, plan);
        }
        return plan;
    }

    private void restore(Exchange exchange, boolean wholeSite) throws IOException {
        RestoreOptions options = new RestoreOptions(
                wholeSite,
                exchange.header(KEY).orElse(""),
                wholeSite ? exchange.query("virtualIp").orElse("") : "",
                wholeSite && exchange.flag("keepKeys"));
        if (exchange.dryRun()) {
            exchange.respond(dryRun(exchange.input(), options));
        } else {
            exchange.respond(202, backups.restore(exchange.input(), options, exchange.approval(), exchange.actor()));
        }
    }
}
