package org.bowline.volumes;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.plan.Plan;
import org.bowline.base.operation.Run;
import org.bowline.driver.kubernetes.api.KubernetesRefusals;
import org.bowline.spi.rest.Exchange;
import org.bowline.spi.rest.ItemList;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.bowline.volumes.control.Replacement;
import org.bowline.volumes.control.Replacements;
import org.bowline.volumes.control.VolumeEraser;
import org.bowline.volumes.state.Job;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Serves {@code /api/v1/volumes}. */
@Component
@RoutePaths("/volumes")
public final class VolumeRoutes implements Routes {
    private static final String ONE = "/volumes/{namespace}";

    private record VolumeRequest(
            Optional<String> claim, Optional<String> snapshot, Optional<String> host, Optional<String> as) {}

    /** @param confirm the volume's claim, as {@code namespace/name} */
    private record VolumeConfirmation(String confirm) {}

    /** @param operation the id of the operation under {@code /operations} */
    private record VolumeOperation(String operation) {}

    private final Snapshots snapshots;
    private final Replacements replacements;
    private final VolumeMonitor monitor;
    private final VolumeEraser eraser;

    @Activate
    public VolumeRoutes(
            @Reference Snapshots snapshots,
            @Reference Replacements replacements,
            @Reference VolumeMonitor monitor,
            @Reference VolumeEraser eraser) {
        this.snapshots = snapshots;
        this.replacements = replacements;
        this.monitor = monitor;
        this.eraser = eraser;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GET", "/volumes", Role.VIEWER, exchange -> exchange.respond(monitor.volumes()))
                        .describedAs("Lists the volumes of all hosts, and their protection.")
                        .returns(VolumeList.class),
                Route.of(
                                "GET",
                                "/volumes/snapshots",
                                Role.VIEWER,
                                exchange -> exchange.respond(new ItemList<>(snapshots.list(
                                        exchange.query("namespace").orElse("")))))
                        .describedAs("Lists the snapshots of volumes, newest first.")
                        .withQuery("namespace", "Lists only this namespace, or only NAMESPACE/CLAIM.")
                        .returnsList(SnapshotRow.class),
                Route.of("POST", ONE + "/snapshots", Role.OPERATOR, this::take)
                        .describedAs("Takes a snapshot of a namespace's volumes, and copies it.")
                        .returns(202, VolumeOperation.class),
                Route.of("DELETE", ONE + "/snapshots/{name}", Role.DEPLOYER, this::delete)
                        .describedAs("Deletes a snapshot from all hosts.")
                        .withPlan()
                        .returns(Plan.class),
                Route.of("DELETE", ONE + "/volumes/{id}", Role.DEPLOYER, this::erase)
                        .describedAs("Erases a volume that is not in use. Its last snapshot is kept.")
                        .withBody(VolumeConfirmation.class)
                        .withPlan()
                        .returns(Plan.class),
                change("/reset", Job.Type.RESET, "Gives claims new, empty volumes. The current volumes are kept."),
                change("/restore", Job.Type.RESTORE, "Restores volumes from a snapshot. The current volumes are kept."),
                change("/move", Job.Type.MOVE, "Moves volumes to another host without losing data."));
    }

    private Route change(String path, Job.Type type, String summary) {
        return Route.of("POST", ONE + path, Role.DEPLOYER, exchange -> change(exchange, type))
                .describedAs(summary)
                .withBody(VolumeRequest.class)
                .withPlan()
                .returns(202, VolumeOperation.class);
    }

    private void change(Exchange exchange, Job.Type type) throws IOException {
        VolumeRequest request = exchange.body(VolumeRequest.class);
        if (type != Job.Type.RESTORE
                && (request.snapshot().isPresent() || request.as().isPresent())) {
            throw Exchange.invalid("Only a restore accepts the fields snapshot and as");
        }
        String target = exchange.pathParameter("namespace")
                + request.claim().map(claim -> "/" + claim).orElse("");
        Replacement replacement = Replacement.of(
                        type,
                        target,
                        request.snapshot().orElse(""),
                        request.host().orElse(""))
                .as(request.as().orElse(""));
        if (exchange.dryRun()) {
            exchange.respond(replacements.prepare(replacement).plan());
        } else {
            accept(exchange, replacements.start(replacement, exchange.approval(), exchange.actor()));
        }
    }

    private void take(Exchange exchange) throws IOException {
        accept(exchange, snapshots.take(exchange.pathParameter("namespace"), exchange.actor()));
    }

    private void delete(Exchange exchange) throws IOException {
        String namespace = exchange.pathParameter("namespace");
        List<String> names = List.of(exchange.pathParameter("name"));
        if (exchange.dryRun()) {
            exchange.respond(snapshots.planDelete(namespace, names));
        } else {
            exchange.respond(snapshots.delete(namespace, names, exchange.approval(), exchange.actor()));
        }
    }

    private void erase(Exchange exchange) throws IOException {
        String id = exchange.pathParameter("id");
        Plan plan = eraser.plan(id);
        String claim = plan.phrase();
        if (!claim.startsWith(exchange.pathParameter("namespace") + "/")) {
            throw new RefusedException(Refusal.NOT_FOUND, "The volume is in another namespace; see volume:list");
        }
        if (!exchange.dryRun()) {
            if (!claim.equals(exchange.body(VolumeConfirmation.class).confirm())) {
                throw new RefusedException(
                        KubernetesRefusals.NOT_CONFIRMED, "The volume contains the data of " + claim);
            }
            eraser.erase(id, exchange.approval(), exchange.actor());
        }
        exchange.respond(plan);
    }

    private static void accept(Exchange exchange, Run<Job> run) throws IOException {
        exchange.locateOperation(run.id());
        exchange.respond(202, new VolumeOperation(run.id()));
    }
}
