package org.bowline.applications;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.bowline.applications.chart.Packages;
import org.bowline.applications.model.PackageRow;
import org.bowline.applications.model.ReleaseName;
import org.bowline.applications.model.ValuesForm;
import org.bowline.applications.status.StatusMonitor;
import org.bowline.spi.rest.Exchange;
import org.bowline.spi.rest.ItemList;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Serves {@code /api/v1/application-packages}. */
@Component
@RoutePaths(PackageRoutes.PATH)
public final class PackageRoutes implements Routes {
    static final String PATH = "/application-packages";

    private final Packages packages;
    private final Applications applications;
    private final StatusMonitor monitor;

    @Activate
    public PackageRoutes(
            @Reference Packages packages, @Reference Applications applications, @Reference StatusMonitor monitor) {
        this.packages = packages;
        this.applications = applications;
        this.monitor = monitor;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GET", PATH, Role.VIEWER, exchange -> exchange.respond(new ItemList<>(packages.rows())))
                        .describedAs("Lists the installable charts in the content, newest first.")
                        .returnsList(PackageRow.class),
                Route.of("GET", PATH + "/{id}/form", Role.DEPLOYER, this::form)
                        .describedAs("Returns a chart's schema and default values.")
                        .withQuery("application", "The application whose current values are included.")
                        .returns(ValuesForm.class));
    }

    private void form(Exchange exchange) throws IOException {
        String id = exchange.query("application").orElse("");
        Optional<ReleaseName> release =
                id.isEmpty() ? Optional.empty() : Optional.of(monitor.find(id).release());
        exchange.respond(applications.form(exchange.pathParameter("id"), release, exchange.budget()));
    }
}
