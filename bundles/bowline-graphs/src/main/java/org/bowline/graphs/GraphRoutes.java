package org.bowline.graphs;

import java.io.IOException;
import java.util.List;
import org.bowline.api.RefusedException;
import org.bowline.graphs.store.Range;
import org.bowline.graphs.store.SubjectKind;
import org.bowline.spi.metrics.UsageHistory;
import org.bowline.spi.rest.Exchange;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Serves {@code /api/v1/graphs} on every host. */
@Component
@RoutePaths("/graphs")
public final class GraphRoutes implements Routes {
    private final SiteGraphs graphs;

    @Activate
    public GraphRoutes(@Reference SiteGraphs graphs) {
        this.graphs = graphs;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                route("", this::summary, "Summarises the usage of all hosts, applications and volumes.")
                        .returns(UsageHistory.Report.class),
                route("/hosts/{id}", this::host, "Shows a host's CPU, memory, disk and network usage over time.")
                        .returns(Graph.class),
                route("/applications/{id}", this::application, "Shows an application's usage and state over time.")
                        .returns(Graph.class),
                route("/volumes/{namespace}/{claim}", this::volume, "Shows a volume's size and snapshots over time.")
                        .returns(Graph.class));
    }

    private static Route route(String path, Route.Handler handler, String summary) {
        return Route.of("GET", "/graphs" + path, Role.VIEWER, handler)
                .describedAs(summary)
                .withQuery("range", "The period: hour, day or month. Default: hour.");
    }

    private void summary(Exchange exchange) throws IOException {
        exchange.respond(graphs.summarise(rangeName(exchange)));
    }

    private void host(Exchange exchange) throws IOException {
        exchange.respond(graphs.ofHost(exchange.host("id"), Range.parse(rangeName(exchange))));
    }

    private void application(Exchange exchange) throws IOException {
        String id = exchange.pathParameter("id");
        exchange.respond(graphs.ofCluster(SubjectKind.APPLICATION, id, Range.parse(rangeName(exchange))));
    }

    private void volume(Exchange exchange) throws IOException {
        String claim = exchange.pathParameter("namespace") + "/" + exchange.pathParameter("claim");
        exchange.respond(graphs.ofCluster(SubjectKind.VOLUME, claim, Range.parse(rangeName(exchange))));
    }

    private static String rangeName(Exchange exchange) throws RefusedException {
        return exchange.query("range").orElse("hour");
    }
}
