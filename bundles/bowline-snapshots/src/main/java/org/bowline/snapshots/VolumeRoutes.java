package org.bowline.snapshots;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.bowline.snapshots.control.VolumePlanner;
import org.bowline.snapshots.state.Job;
import org.bowline.spi.rest.Exchange;
import org.bowline.spi.rest.ItemList;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Serves {@code /api/v1/volumes}. No route returns the contents of a snapshot. */
@Component
@RoutePaths("/volumes")
public final class VolumeRoutes implements Routes {
    private static final String ONE = "/volumes/{namespace}";

    private record VolumeRequest(Optional<String> claim, Optional<String> snapshot, Optional<String> node) {}

    private final Snapshots snapshots;
    private final VolumeMonitor monitor;

    @Activate
    public VolumeRoutes(@Reference Snapshots snapshots, @Reference VolumeMonitor monitor) {
        this.snapshots = snapshots;
        this.monitor = monitor;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of(
                                "GET",
                                "/volumes",
                                Role.VIEWER,
                                exchange -> exchange.respond(new ItemList<>(monitor.volumes())))
                        .describedAs("Lists the cluster's volumes and their protection.")
                        .returnsList(VolumeStatus.class),
                Route.of(
                                "GET",
                                "/volumes/snapshots",
                                Role.VIEWER,
                                exchange -> exchange.respond(new ItemList<>(snapshots.list(
                                        exchange.query("namespace").orElse("")))))
                        .describedAs("Lists the snapshots of volumes, newest first.")
                        .withQuery("namespace", "Lists only this namespace.")
                        .returnsList(SnapshotRow.class),
                Route.of("POST", ONE + "/snapshots", Role.OPERATOR, this::take)
                        .describedAs("Takes a snapshot of a namespace's volumes, and copies it.")
                        .returns(202, VolumePlan.class),
                Route.of("DELETE", ONE + "/snapshots/{name}", Role.DEPLOYER, this::delete)
                        .describedAs("Deletes a snapshot from all hosts.")
                        .withDryRun(VolumePlan.class)
                        .returns(VolumePlan.class),
                change("/restore", Job.Type.RESTORE, "Restores volumes from a snapshot. The current volumes are kept."),
                change("/move", Job.Type.MOVE, "Moves volumes to another node without losing data."));
    }

    private Route change(String path, Job.Type type, String summary) {
        return Route.of("POST", ONE + path, Role.DEPLOYER, exchange -> change(exchange, type))
                .describedAs(summary)
                .withBody(VolumeRequest.class)
                .withDryRun(VolumePlan.class)
                .returns(202, VolumePlan.class);
    }

    private void change(Exchange exchange, Job.Type type) throws IOException {
        VolumeRequest request = exchange.body(VolumeRequest.class);
        if (type == Job.Type.MOVE && request.snapshot().isPresent()) {
            throw Exchange.invalid("A move always uses the current data. To use a snapshot, restore it");
        }
        String target = exchange.pathParameter("namespace")
                + request.claim().map(claim -> "/" + claim).orElse("");
        VolumePlanner.Planned planned = snapshots.plan(
                type, target, request.snapshot().orElse(""), request.node().orElse(""));
        if (exchange.dryRun()) {
            exchange.respond(new VolumePlan(planned.effects(), ""));
        } else {
            accept(exchange, planned.effects(), snapshots.start(planned.job(Job.newId(), exchange.actor())));
        }
    }

    private void take(Exchange exchange) throws IOException {
        Job job = snapshots.take(exchange.pathParameter("namespace"), exchange.actor());
        accept(exchange, List.of(job.title()), job);
    }

    private void delete(Exchange exchange) throws IOException {
        exchange.respond(new VolumePlan(
                snapshots.delete(
                        exchange.pathParameter("namespace"),
                        List.of(exchange.pathParameter("name")),
                        exchange.dryRun(),
                        exchange.actor()),
                ""));
    }

    private static void accept(Exchange exchange, List<String> effects, Job job) throws IOException {
        exchange.locateOperation(job.id());
        exchange.respond(202, new VolumePlan(effects, job.id()));
    }
}
