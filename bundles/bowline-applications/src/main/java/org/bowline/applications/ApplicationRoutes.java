package org.bowline.applications;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.bowline.api.cluster.LogPage;
import org.bowline.applications.model.ApplicationEvent;
import org.bowline.applications.model.ApplicationStatus;
import org.bowline.applications.model.DeployRequest;
import org.bowline.applications.model.HistoryEntry;
import org.bowline.applications.model.ReleaseName;
import org.bowline.applications.model.StartedChange;
import org.bowline.applications.status.PodLogs;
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

/** Serves {@code /api/v1/applications}. */
@Component
@RoutePaths("/applications")
public final class ApplicationRoutes implements Routes {
    private static final String ONE = "/applications/{id}";
    private static final String CONTAINER = ONE + "/pods/{pod}/containers/{container}";

    private record RollbackRequest(
            Optional<Integer> revision, Optional<Boolean> withData, Optional<Integer> timeoutSeconds) {}

    private record UninstallRequest(Optional<List<String>> deleteVolumes) {}

    private interface Change {
        Applications.Proposal apply(Exchange exchange) throws IOException;
    }

    private final Applications applications;
    private final StatusMonitor monitor;
    private final PodLogs logs;

    @Activate
    public ApplicationRoutes(
            @Reference Applications applications, @Reference StatusMonitor monitor, @Reference PodLogs logs) {
        this.applications = applications;
        this.monitor = monitor;
        this.logs = logs;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of(
                                "GET",
                                "/applications",
                                Role.VIEWER,
                                exchange -> exchange.respond(new ItemList<>(monitor.current())))
                        .describedAs(
                                "Lists the applications, including the releases that were installed with Helm directly.")
                        .returnsList(ApplicationStatus.class),
                Route.of("GET", ONE, Role.VIEWER, exchange -> exchange.respond(status(exchange)))
                        .describedAs("Shows an application's health, pods and volumes.")
                        .returns(ApplicationStatus.class),
                Route.of(
                                "GET",
                                ONE + "/history",
                                Role.VIEWER,
                                exchange -> exchange.respond(new ItemList<>(applications.history(release(exchange)))))
                        .describedAs("Lists an application's finished operations, newest first.")
                        .returnsList(HistoryEntry.class),
                Route.of(
                                "GET",
                                ONE + "/events",
                                Role.VIEWER,
                                exchange -> exchange.respond(new ItemList<>(logs.events(status(exchange)))))
                        .describedAs("Lists an application's Kubernetes events, newest first.")
                        .returnsList(ApplicationEvent.class),
                Route.of(
                                "GET",
                                ONE + "/warnings",
                                Role.VIEWER,
                                exchange -> exchange.respond(new ItemList<>(logs.warnings(status(exchange)))))
                        .describedAs("Lists only the warning events.")
                        .returnsList(ApplicationEvent.class),
                log(CONTAINER + "/log", "Returns a container's log.", exchange -> containerLog(exchange, false)),
                log(
                        CONTAINER + "/previous-log",
                        "Returns the log of a container's previous run.",
                        exchange -> containerLog(exchange, true)),
                log(
                        ONE + "/failure-log",
                        "Returns the saved output of the pods that made the last operation fail.",
                        this::failureLog),
                change(
                        "/applications",
                        "Installs an application.",
                        DeployRequest.class,
                        exchange -> applications.install(exchange.body(DeployRequest.class), exchange.actor())),
                change(
                        ONE + "/upgrade",
                        "Changes an application's version or values. A failed upgrade is rolled back.",
                        DeployRequest.class,
                        exchange -> applications.upgrade(
                                release(exchange), exchange.body(DeployRequest.class), exchange.actor())),
                change(
                        ONE + "/rollback",
                        "Restores an earlier revision of an application, and optionally its data.",
                        RollbackRequest.class,
                        this::rollback),
                change(
                        ONE + "/uninstall",
                        "Uninstalls an application. Only the named volumes are erased.",
                        UninstallRequest.class,
                        this::uninstall));
    }

    private static Route log(String path, String summary, Route.Handler handler) {
        return Route.of("GET", path, Role.OPERATOR, handler)
                .describedAs(summary)
                .withQuery("lines", "The maximum number of lines, up to 1000.")
                .withQuery("after", "The cursor of the previous page.")
                .returns(LogPage.class);
    }

    private static Route change(String path, String summary, Class<?> body, Change change) {
        return Route.of("POST", path, Role.DEPLOYER, exchange -> {
                    Applications.Proposal proposal = change.apply(exchange);
                    if (exchange.dryRun()) {
                        exchange.respond(proposal.plan());
                    } else {
                        StartedChange started = proposal.start(exchange.approval());
                        exchange.locateOperation(started.operation());
                        exchange.respond(202, started);
                    }
                })
                .describedAs(summary)
                .withBody(body)
                .withPlan()
                .returns(202, StartedChange.class);
    }

    private Applications.Proposal rollback(Exchange exchange) throws IOException {
        RollbackRequest request = exchange.body(RollbackRequest.class);
        return applications.rollback(
                release(exchange),
                request.revision(),
                request.withData().orElse(false),
                request.timeoutSeconds(),
                exchange.actor());
    }

    private Applications.Proposal uninstall(Exchange exchange) throws IOException {
        List<String> volumes =
                exchange.body(UninstallRequest.class).deleteVolumes().orElse(List.of());
        return applications.uninstall(release(exchange), volumes, exchange.actor());
    }

    private void containerLog(Exchange exchange, boolean previous) throws IOException {
        ApplicationStatus status = status(exchange);
        exchange.respond(logs.read(
                status.release(),
                PodLogs.Source.find(
                        status, exchange.pathParameter("pod"), exchange.pathParameter("container"), previous),
                exchange.number("lines", 100, LogPage.MAX_LINES),
                exchange.query("after").orElse("")));
    }

    private void failureLog(Exchange exchange) throws IOException {
        String after = exchange.query("after").orElse("");
        exchange.respond(after.isEmpty() ? applications.failureLog(release(exchange)) : new LogPage(List.of(), after));
    }

    private ApplicationStatus status(Exchange exchange) throws IOException {
        return monitor.find(exchange.pathParameter("id"));
    }

    private ReleaseName release(Exchange exchange) throws IOException {
        return status(exchange).release();
    }
}
