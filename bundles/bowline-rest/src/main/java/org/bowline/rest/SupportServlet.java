package org.bowline.rest;

import jakarta.servlet.Servlet;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.LogPage;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.Identity;
import org.bowline.api.monitoring.Diagnostics;
import org.bowline.rest.http.ApiServlet;
import org.bowline.rest.http.Exchange;
import org.bowline.rest.http.RestServlet;
import org.bowline.rest.http.Role;
import org.bowline.rest.http.Route;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** {@code /api/v1/logs/<id>}: the log of an agent; {@code /api/v1/support-bundle}: what to hand to those who help. */
@Component(service = Servlet.class)
@RestServlet(servlet_pattern = {"/logs/*", "/support-bundle", "/support-bundle/*"})
public final class SupportServlet extends ApiServlet {
    private final Diagnostics diagnostics;
    private final Identity identity;

    @Activate
    public SupportServlet(@Reference Diagnostics diagnostics, @Reference Identity identity) {
        this.diagnostics = diagnostics;
        this.identity = identity;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GET", "/logs/{id}", Role.OPERATOR, this::logs),
                Route.of("GET", "/support-bundle", Role.ADMIN, this::bundle),
                Route.of("GET", "/support-bundle/plan", Role.ADMIN, this::plan));
    }

    private void logs(Exchange exchange) throws IOException {
        exchange.answer(diagnostics.logs(
                host(exchange.value("id")),
                exchange.number("lines", 100, LogPage.MAX_LINES),
                exchange.query("after").orElse("")));
    }

    private HostId host(String id) throws RefusedException {
        return id.equals("self") ? identity.id() : Exchange.hostId(id);
    }

    private Optional<HostId> wanted(Exchange exchange) throws RefusedException {
        String id = exchange.query("host").orElse("self");
        return id.equals("all") ? Optional.empty() : Optional.of(host(id));
    }

    private void plan(Exchange exchange) throws IOException {
        exchange.answer(diagnostics.plan(wanted(exchange)));
    }

    /** It is sent while it is made, so a host whose disk is full can make one. */
    private void bundle(Exchange exchange) throws IOException {
        Optional<HostId> host = wanted(exchange);
        diagnostics.plan(host); // refuses before the answer is declared a file
        exchange.response().setContentType("application/zip");
        exchange.response().setHeader("Content-Disposition", "attachment; filename=\"bowline-support.zip\"");
        if (exchange.request().getMethod().equals("GET")) {
            diagnostics.write(host, exchange.response().getOutputStream(), exchange.actor());
        }
    }
}
