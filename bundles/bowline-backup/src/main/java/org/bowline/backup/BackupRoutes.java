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

/**
 * The backup routes: {@code GET /api/v1/host/backup} creates a backup of this host, and {@code PUT
 * /api/v1/host/restore} restores a backup onto it.
 */
@Component
@RoutePaths({"/host/backup", "/host/restore"})
public final class BackupRoutes implements Routes {
    private final Backups backups;

    @Activate
    public BackupRoutes(@Reference Backups backups) {
        this.backups = backups;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GET", "/host/backup", Role.ADMIN, this::backup)
                        .describedAs("Downloads an unencrypted backup, including the host key and group secrets.")
                        .withQuery("noContent", "If true, content is omitted from the backup.")
                        .returns(200, "application/gzip"),
                Route.of("PUT", "/host/restore", Role.ADMIN, this::restore)
                        .describedAs(
                                "Restores a backup on this unlinked host and restarts the agent. A dry run needs only the first MiB.")
                        .withBody("application/octet-stream")
                        .withDryRun(RestorePlan.class)
                        .returns(202, RestorePlan.class));
    }

    private void backup(Exchange exchange) throws IOException {
        boolean content = !exchange.flag("noContent");
        exchange.setHeader("Content-Disposition", "attachment");
        exchange.stream("application/gzip", out -> backups.write(content, out, exchange.actor()));
    }

    private void restore(Exchange exchange) throws IOException {
        if (exchange.dryRun()) { // consume the whole body, or browsers will not see the response
            exchange.respond(
                    backups.plan(new ByteArrayInputStream(exchange.input().readNBytes(Backups.HEAD))));
        } else {
            exchange.respond(202, backups.restore(exchange.input(), exchange.actor()));
        }
    }
}
