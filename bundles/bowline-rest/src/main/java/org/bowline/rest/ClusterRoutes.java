package org.bowline.rest;

import java.io.IOException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.cluster.ClusterChange;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.Clusters;
import org.bowline.api.cluster.LogPage;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.content.Digest;
import org.bowline.api.identity.HostId;
import org.bowline.spi.rest.ClusterRoles;
import org.bowline.spi.rest.EventSource;
import org.bowline.spi.rest.EventTopic;
import org.bowline.spi.rest.Exchange;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Serves {@code /api/v1/cluster}: the group's cluster and its nodes. Every change supports a dry run. A real change
 * continues in the background after the response has been sent.
 *
 * <p>Some changes require a higher role than the route itself does, even for a dry run; see {@link ClusterRoles}.
 */
@Component
@RoutePaths("/cluster")
public final class ClusterRoutes implements Routes, EventSource {
    private static final String ROLE_NOTE =
            " Requires the deployer role if the cluster runs programs, or admin if the set of leaders changes.";
    private static final String STOLEN =
            "Set to true if the host was stolen. Unlinks it at once, restores its volumes from snapshots, and rotates the keys. Requires the admin role.";

    private record Credentials(Map<String, String> credentials) {}

    private record CreateRequest(
            String name,
            String driver,
            Optional<String> content,
            List<NodeRequest> nodes,
            Optional<Map<String, String>> parameters) {}

    private record ConfigureRequest(Map<String, String> parameters) {}

    /**
     * A node in a request body.
     *
     * @param host the host id
     * @param role {@code control-plane} or {@code worker}
     */
    private record NodeRequest(String host, String role) {
        /**
         * Converts the requested nodes to a map of roles by host. Each host may appear only once.
         *
         * @throws RefusedException {@code REQUEST_INVALID}, {@code HOST_UNKNOWN}
         */
        static Map<HostId, NodeRole> all(List<NodeRequest> requests) throws RefusedException {
            if (requests.isEmpty()) {
                throw Exchange.invalid("The request must list at least one node, with its host and role");
            }
            Map<HostId, NodeRole> nodes = new LinkedHashMap<>();
            for (NodeRequest request : requests) {
                if (nodes.put(Exchange.hostId(request.host()), role(request)) != null) {
                    throw Exchange.invalid("The host " + request.host() + " is listed twice");
                }
            }
            return nodes;
        }

        private static NodeRole role(NodeRequest request) throws RefusedException {
            return Arrays.stream(NodeRole.values())
                    .filter(role -> role.label().equals(request.role()))
                    .findFirst()
                    .orElseThrow(() -> Exchange.invalid("The role of " + request.host()
                            + " must be control-plane or worker, but is " + request.role()));
        }
    }

    private record AddRequest(List<NodeRequest> nodes) {}

    private record Successor(String by) {}

    private record Version(String content, boolean workersFirst) {}

    private final Clusters clusters;

    @Activate
    public ClusterRoutes(@Reference Clusters clusters) {
        this.clusters = clusters;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GET", "/cluster", Role.VIEWER, this::show)
                        .describedAs("Shows the cluster, the hosts that can join it, and the providers.")
                        .withQuery("wait", WaitParameter.DESCRIPTION)
                        .returns(ClusterView.class),
                change(
                                "POST",
                                "/cluster",
                                Role.OPERATOR,
                                "Creates the cluster from hosts that are Ready and Synced." + ROLE_NOTE,
                                this::create)
                        .withBody(CreateRequest.class),
                change("PATCH", "/cluster", Role.DEPLOYER, "Changes parameters of the cluster.", this::configure)
                        .withBody(ConfigureRequest.class),
                change(
                        "DELETE",
                        "/cluster",
                        Role.OPERATOR,
                        "Deletes the cluster and makes this host the only leader." + ROLE_NOTE,
                        exchange -> submit(exchange, new ClusterChange.Delete())),
                change(
                                "POST",
                                "/cluster/upgrade",
                                Role.DEPLOYER,
                                "Upgrades the cluster, one node at a time.",
                                this::upgrade)
                        .withBody(Version.class),
                change(
                        "POST",
                        "/cluster/rollback",
                        Role.DEPLOYER,
                        "Rolls back the last cluster upgrade.",
                        this::rollback),
                change(
                        "POST",
                        "/cluster/rotate-keys",
                        Role.ADMIN,
                        "Replaces the cluster secret and all keys of the cluster.",
                        exchange -> submit(exchange, new ClusterChange.RotateKeys())),
                change("POST", "/cluster/nodes", Role.OPERATOR, "Adds nodes to the cluster." + ROLE_NOTE, this::add)
                        .withBody(AddRequest.class),
                change(
                                "DELETE",
                                "/cluster/nodes/{id}",
                                Role.OPERATOR,
                                "Removes a node from the cluster." + ROLE_NOTE,
                                this::remove)
                        .withQuery("stolen", STOLEN),
                change(
                                "POST",
                                "/cluster/nodes/{id}/replace",
                                Role.OPERATOR,
                                "Replaces a node with another host, which takes over its role and its volumes."
                                        + ROLE_NOTE,
                                this::replace)
                        .withQuery("stolen", STOLEN)
                        .withBody(Successor.class),
                change("POST", "/cluster/nodes/{id}/restart", Role.OPERATOR, "Restarts a node.", this::restart),
                Route.of("GET", "/cluster/nodes/{id}/logs", Role.OPERATOR, this::logs)
                        .describedAs("Shows the output of a node's programs.")
                        .withQuery(
                                "component", "The program to show, such as kubelet. The default depends on the driver.")
                        .withQuery("lines", "The number of lines, up to 1000. Defaults to 100.")
                        .withQuery("after", "The cursor from an earlier response. Use it to follow the log.")
                        .returns(LogPage.class),
                Route.of("GET", "/cluster/nodes/{id}/credentials", Role.DEPLOYER, this::credentials)
                        .describedAs("Shows the credentials for a node's workload, such as a kubeconfig.")
                        .returns(Credentials.class));
    }

    @Override
    public List<EventTopic> topics() {
        return List.of(EventTopic.of("cluster", Role.VIEWER, clusters.view()));
    }

    @Override
    public Subscription watch(Runnable changed) {
        return clusters.watch(changed);
    }

    private static Route change(String method, String path, Role role, String summary, Route.Handler handler) {
        return Route.of(method, path, role, handler)
                .describedAs(summary)
                .withPlan()
                .returns(202, ClusterView.class);
    }

    private void show(Exchange exchange) throws IOException {
        exchange.respond(WaitParameter.until(
                ClusterView::settled,
                clusters::watch,
                () -> Optional.of(clusters.view()),
                clusters.view(),
                WaitParameter.of(exchange)));
    }

    private void create(Exchange exchange) throws IOException {
        CreateRequest request = exchange.body(CreateRequest.class);
        Map<HostId, NodeRole> nodes = NodeRequest.all(request.nodes());
        Optional<Digest> content = request.content().isEmpty()
                ? Optional.empty()
                : Optional.of(ContentRoutes.digest(request.content().get()));
        submit(
                exchange,
                new ClusterChange.Create(
                        request.name(),
                        request.driver(),
                        content,
                        nodes,
                        parameters(request.parameters().orElse(Map.of()))));
    }

    private void configure(Exchange exchange) throws IOException {
        ConfigureRequest request = exchange.body(ConfigureRequest.class);
        submit(exchange, new ClusterChange.Configure(parameters(request.parameters())));
    }

    private static Map<String, String> parameters(Map<String, String> values) throws RefusedException {
        if (values.values().stream().anyMatch(Objects::isNull)) {
            throw Exchange.invalid("A parameter cannot be null. Use an empty string to clear it");
        }
        return values;
    }

    private void add(Exchange exchange) throws IOException {
        List<NodeRequest> nodes = exchange.body(AddRequest.class).nodes();
        submit(exchange, new ClusterChange.Add(NodeRequest.all(nodes)));
    }

    private void remove(Exchange exchange) throws IOException {
        submit(exchange, new ClusterChange.Remove(exchange.host("id"), exchange.flag("stolen")));
    }

    private void replace(Exchange exchange) throws IOException {
        String by = exchange.body(Successor.class).by();
        submit(exchange, new ClusterChange.Replace(exchange.host("id"), Exchange.hostId(by), exchange.flag("stolen")));
    }

    private void upgrade(Exchange exchange) throws IOException {
        Version request = exchange.body(Version.class);
        submit(exchange, new ClusterChange.Upgrade(ContentRoutes.digest(request.content()), request.workersFirst()));
    }

    private void rollback(Exchange exchange) throws IOException {
        submit(exchange, new ClusterChange.Rollback());
    }

    private void restart(Exchange exchange) throws IOException {
        submit(exchange, new ClusterChange.Restart(exchange.host("id")));
    }

    private void logs(Exchange exchange) throws IOException {
        int lines = exchange.number("lines", 100, LogPage.MAX_LINES);
        exchange.respond(clusters.logs(
                exchange.host("id"),
                exchange.query("component").orElse(""),
                lines,
                exchange.query("after").orElse("")));
    }

    private void credentials(Exchange exchange) throws IOException {
        exchange.respond(new Credentials(clusters.credentials(exchange.host("id"), exchange.actor())));
    }

    private void submit(Exchange exchange, ClusterChange change) throws IOException {
        Clusters.Guard roleCheck = view -> ClusterRoles.require(exchange.role(), change, view);
        roleCheck.check(clusters.view());
        if (exchange.dryRun()) {
            exchange.respond(clusters.plan(change, exchange.actor()));
            return;
        }
        Optional<String> before = clusters.view().cluster().map(ClusterView.Details::id);
        // The cluster may have changed since the role was checked.
        clusters.change(change, exchange.approval(), exchange.actor(), roleCheck);
        ClusterView now = clusters.view();
        now.cluster()
                .map(ClusterView.Details::id)
                .or(() -> before) // the cluster may already be deleted
                .ifPresent(exchange::locateOperation);
        exchange.respond(202, now);
    }
}
