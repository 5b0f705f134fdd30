package org.bowline.site;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.bowline.api.operation.Operation;
import org.bowline.site.file.Receipt;
import org.bowline.site.operation.SiteOperations;
import org.bowline.site.plan.SiteHistory;
import org.bowline.site.plan.SitePackage;
import org.bowline.site.plan.SitePackages;
import org.bowline.site.plan.SitePlanner;
import org.bowline.spi.rest.Exchange;
import org.bowline.spi.rest.ItemList;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Serves site packages, the export and the receipt under {@code /api/v1/site}. */
@Component
@RoutePaths({"/site/packages", "/site/apply", "/site/export", "/site/receipt"})
public final class SiteRoutes implements Routes {
    private final SitePackages packages;
    private final SitePlanner planner;
    private final SiteOperations operations;
    private final SiteExport export;
    private final Receipts receipts;

    /**
     * A request to apply a site package.
     *
     * @param source the package's id, or {@code NAME:VERSION}
     * @param variables the values to enter, by name. The others keep what the site remembers
     */
    record SiteApplyRequest(String source, Optional<Map<String, String>> variables) {}

    @Activate
    public SiteRoutes(
            @Reference SitePackages packages,
            @Reference SitePlanner planner,
            @Reference SiteOperations operations,
            @Reference SiteExport export,
            @Reference Receipts receipts) {
        this.packages = packages;
        this.planner = planner;
        this.operations = operations;
        this.export = export;
        this.receipts = receipts;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of(
                                "GET",
                                "/site/packages",
                                Role.VIEWER,
                                exchange -> exchange.respond(new ItemList<>(packages.list())))
                        .describedAs("Lists the site packages in the content, newest first.")
                        .returnsList(SitePackages.Row.class),
                Route.of("GET", "/site/packages/{id}/variables", Role.DEPLOYER, this::variables)
                        .describedAs("Lists the variables of a site package, with the values that the site remembers.")
                        .returnsList(SitePlanner.Field.class),
                Route.of("GET", "/site/apply", Role.VIEWER, exchange -> exchange.respond(operations.state()))
                        .describedAs("Shows the outcome of the last site package, and the remembered variables.")
                        .returns(SiteHistory.State.class),
                Route.of("POST", "/site/apply", Role.DEPLOYER, this::apply)
                        .describedAs("Applies a site package. It needs the highest role that any of its steps needs.")
                        .withBody(SiteApplyRequest.class)
                        .withPlan()
                        .returns(202, Operation.class),
                Route.of("GET", "/site/export", Role.DEPLOYER, this::export)
                        .describedAs("Downloads a site file that describes this site, without secrets.")
                        .returns(200, "application/yaml"),
                Route.of("GET", "/site/receipt", Role.OPERATOR, this::receipt)
                        .describedAs("Downloads a signed receipt, for bowline show and bowline pack --have.")
                        .returns(200, "application/octet-stream"));
    }

    private void variables(Exchange exchange) throws IOException {
        exchange.respond(new ItemList<>(planner.form(packages.find(exchange.pathParameter("id")))));
    }

    private void apply(Exchange exchange) throws IOException {
        SiteApplyRequest request = exchange.body(SiteApplyRequest.class);
        Map<String, String> entered = request.variables().orElse(Map.of());
        if (entered.values().stream().anyMatch(Objects::isNull)) {
            throw Exchange.invalid("The value of a variable must not be null");
        }
        SitePackage source = packages.find(request.source());
        if (exchange.dryRun()) {
            exchange.respond(operations.plan(source, entered, exchange.role(), exchange.actor()));
            return;
        }
        Operation started = operations.apply(source, entered, exchange.role(), exchange.approval(), exchange.actor());
        exchange.locateOperation(started.id());
        exchange.respond(202, started);
    }

    private void export(Exchange exchange) throws IOException {
        byte[] file = export.export(exchange.actor()).getBytes(StandardCharsets.UTF_8);
        exchange.setHeader("Content-Disposition", "attachment; filename=\"site.yaml\"");
        exchange.respond("application/yaml", file);
    }

    private void receipt(Exchange exchange) throws IOException {
        Receipt receipt = receipts.create();
        exchange.setHeader("Content-Disposition", "attachment; filename=\"" + Receipts.fileName(receipt) + "\"");
        exchange.stream("application/octet-stream", out -> receipts.write(receipt, out, exchange.actor()));
    }
}
