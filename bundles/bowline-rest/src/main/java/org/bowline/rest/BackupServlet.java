package org.bowline.rest;

import jakarta.servlet.Servlet;
import jakarta.servlet.http.HttpServletResponse;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import org.bowline.api.backup.Backups;
import org.bowline.rest.http.ApiServlet;
import org.bowline.rest.http.Exchange;
import org.bowline.rest.http.RestServlet;
import org.bowline.rest.http.Role;
import org.bowline.rest.http.Route;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** {@code GET /api/v1/host/backup} makes a backup of this host; {@code PUT /api/v1/host/restore} restores one here. */
@Component(service = Servlet.class)
@RestServlet(servlet_pattern = {"/host/backup", "/host/restore"})
public final class BackupServlet extends ApiServlet {
    private final Backups backups;

    @Activate
    public BackupServlet(@Reference Backups backups) {
        this.backups = backups;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GET", "/host/backup", Role.ADMIN, this::backup),
                Route.of("PUT", "/host/restore", Role.ADMIN, this::restore)
                        .withBody()
                        .withDryRun());
    }

    private void backup(Exchange exchange) throws IOException {
        boolean content = !exchange.flag("noContent");
        exchange.response().setContentType("application/gzip");
        exchange.response().setHeader("Content-Disposition", "attachment");
        if (exchange.request().getMethod().equals("GET")) {
            backups.write(content, exchange.response().getOutputStream(), exchange.actor());
        }
    }

    private void restore(Exchange exchange) throws IOException {
        if (exchange.dryRun()) { // reads all that a page sends, which would else miss the answer
            exchange.answer(
                    backups.plan(new ByteArrayInputStream(exchange.input().readNBytes(Backups.HEAD))));
        } else {
            exchange.answer(HttpServletResponse.SC_ACCEPTED, backups.restore(exchange.input(), exchange.actor()));
        }
    }
}
