package org.bowline.driver.kubernetes;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.bowline.api.operation.Operation;
import org.bowline.driver.kubernetes.access.KubeconfigRequest;
import org.bowline.driver.kubernetes.check.CheckResult;
import org.bowline.driver.kubernetes.node.EtcdBackups.EtcdBackup;
import org.bowline.driver.kubernetes.recovery.Recoveries;
import org.bowline.driver.kubernetes.status.KubernetesStatus;
import org.bowline.spi.rest.Exchange;
import org.bowline.spi.rest.ItemList;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Adds what only Kubernetes has to {@code /api/v1/cluster}, and serves the etcd backups. */
@Component
@RoutePaths({"/cluster/status", "/cluster/check", "/cluster/kubeconfigs", "/cluster/recover", "/backups/etcd"})
public final class KubernetesRoutes implements Routes {

    private record RecoveryRequest(Optional<String> backup, Optional<String> confirm) {}

    private final Kubernetes kubernetes;
    private final Kubeconfigs kubeconfigs;
    private final Recoveries recoveries;

    @Activate
    public KubernetesRoutes(
            @Reference Kubernetes kubernetes, @Reference Kubeconfigs kubeconfigs, @Reference Recoveries recoveries) {
        this.recoveries = recoveries;
        this.kubernetes = kubernetes;
        this.kubeconfigs = kubeconfigs;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GET", "/cluster/status", Role.VIEWER, exchange -> exchange.respond(kubernetes.status()))
                        .describedAs("Shows the nodes, components, workloads and problems of the Kubernetes cluster.")
                        .returns(KubernetesStatus.class),
                Route.of(
                                "POST",
                                "/cluster/check",
                                Role.DEPLOYER,
                                exchange -> exchange.respond(kubernetes.check(exchange.actor())))
                        .describedAs(
                                "Checks the network and a test volume on each node. Responds when all checks have ended.")
                        .returns(CheckResult.class),
                Route.of(
                                "GET",
                                "/cluster/kubeconfigs",
                                Role.DEPLOYER,
                                exchange -> exchange.respond(new ItemList<>(kubeconfigs.list())))
                        .describedAs("Lists the kubeconfigs that grant access.")
                        .returnsList(Kubeconfigs.Kubeconfig.class),
                Route.of(
                                "POST",
                                "/cluster/kubeconfigs",
                                Role.DEPLOYER,
                                exchange -> exchange.respond(
                                        201,
                                        kubeconfigs.issue(
                                                exchange.body(KubeconfigRequest.class),
                                                exchange.actor(),
                                                exchange.account())))
                        .describedAs(
                                "Creates a kubeconfig that ends with the caller's account. The role is view, edit or admin (the default), and expiresIn is a lifetime such as 8h or 30d.")
                        .withBody(KubeconfigRequest.class)
                        .returns(201, Kubeconfigs.NewKubeconfig.class),
                Route.of(
                                "DELETE",
                                "/cluster/kubeconfigs/{id}",
                                Role.DEPLOYER,
                                exchange -> kubeconfigs.revoke(exchange.pathParameter("id"), exchange.actor()))
                        .describedAs("Revokes a kubeconfig."),
                Route.of(
                                "GET",
                                "/backups/etcd",
                                Role.VIEWER,
                                exchange -> exchange.respond(new ItemList<>(kubernetes.etcdBackups())))
                        .describedAs("Lists the etcd backups on this node.")
                        .returnsList(EtcdBackup.class),
                Route.of(
                                "POST",
                                "/backups/etcd",
                                Role.DEPLOYER,
                                exchange -> exchange.respond(201, kubernetes.takeEtcdBackup(exchange.actor())))
                        .describedAs("Takes an etcd backup on this node.")
                        .returns(201, EtcdBackup.class),
                Route.of("POST", "/cluster/recover", Role.ADMIN, this::recover)
                        .describedAs(
                                "Rebuilds etcd from this node's data or from one of its etcd backups. The request must confirm the plan's phrase, which is usually the cluster's name.")
                        .withBody(RecoveryRequest.class)
                        .withPlan()
                        .returns(202, Operation.class));
    }

    private void recover(Exchange exchange) throws IOException {
        RecoveryRequest request = exchange.body(RecoveryRequest.class);
        String backup = request.backup().orElse("");
        if (exchange.dryRun()) {
            exchange.respond(recoveries.plan(backup));
        } else {
            Operation started =
                    recoveries.recover(backup, request.confirm().orElse(""), exchange.approval(), exchange.actor());
            exchange.locateOperation(started.id());
            exchange.respond(202, started);
        }
    }
}
