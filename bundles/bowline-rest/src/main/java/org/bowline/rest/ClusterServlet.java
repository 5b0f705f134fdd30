package org.bowline.rest;

import jakarta.servlet.Servlet;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.ClusterChange;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.Clusters;
import org.bowline.api.cluster.LogPage;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.content.Digest;
import org.bowline.api.identity.HostId;
import org.bowline.rest.http.ApiServlet;
import org.bowline.rest.http.Exchange;
import org.bowline.rest.http.RestServlet;
import org.bowline.rest.http.Role;
import org.bowline.rest.http.Route;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * {@code /api/v1/cluster}: the group's cluster and its nodes. Every order can be asked for by a dry run first; a real
 * one goes on in the background.
 *
 * <p>Some changes need a higher role than their route, also for a dry run: see {@link ClusterRoles}.
 */
@Component(service = Servlet.class)
@RestServlet(servlet_pattern = {"/cluster", "/cluster/*"})
public final class ClusterServlet extends ApiServlet {
    private record Wanted(
            @Nullable String name,
            @Nullable String driver,
            @Nullable String content,
            @Nullable List<@Nullable NodeRequest> nodes) {}

    /**
     * A host that is to take part in the cluster, as a request names it.
     *
     * @param host its id
     * @param role {@code control-plane} or {@code worker}
     */
    private record NodeRequest(
            @Nullable String host, @Nullable String role) {
        /**
         * All of them; each host once.
         *
         * @throws RefusedException {@code REQUEST_INVALID}, {@code HOST_UNKNOWN}
         */
        static Map<HostId, NodeRole> all(@Nullable List<@Nullable NodeRequest> requests) throws RefusedException {
            if (requests == null || requests.isEmpty()) {
                throw Exchange.invalid("An order names its nodes, each with host and role");
            }
            Map<HostId, NodeRole> nodes = new LinkedHashMap<>();
            for (NodeRequest request : requests) {
                if (request == null || request.host() == null) {
                    throw Exchange.invalid("A node has a host, by its id, and a role");
                }
                if (nodes.put(Exchange.hostId(request.host()), role(request)) != null) {
                    throw Exchange.invalid("The host " + request.host() + " is there twice");
                }
            }
            return nodes;
        }

        private static NodeRole role(NodeRequest request) throws RefusedException {
            return Arrays.stream(NodeRole.values())
                    .filter(role -> role.word().equals(request.role()))
                    .findFirst()
                    .orElseThrow(() -> Exchange.invalid("The role of " + request.host() + " is " + request.role()
                            + ", expected control-plane or worker"));
        }
    }

    private record MoreNodes(@Nullable List<@Nullable NodeRequest> nodes) {}

    private record Successor(@Nullable String by) {}

    private record Version(
            @Nullable String content, @Nullable Boolean workersFirst) {}

    private final Clusters clusters;

    @Activate
    public ClusterServlet(@Reference Clusters clusters) {
        this.clusters = clusters;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GET", "/cluster", Role.VIEWER, this::show),
                Route.of("POST", "/cluster", Role.OPERATOR, this::create)
                        .withBody()
                        .withDryRun(),
                Route.of("DELETE", "/cluster", Role.OPERATOR, this::delete).withDryRun(),
                Route.of("POST", "/cluster/upgrade", Role.DEPLOYER, this::upgrade)
                        .withBody()
                        .withDryRun(),
                Route.of("POST", "/cluster/rollback", Role.DEPLOYER, this::rollback)
                        .withDryRun(),
                Route.of("POST", "/cluster/nodes/{id}/restart", Role.OPERATOR, this::restart)
                        .withDryRun(),
                Route.of("GET", "/cluster/nodes/{id}/logs", Role.OPERATOR, this::logs),
                Route.of("GET", "/cluster/nodes/{id}/credentials", Role.DEPLOYER, this::credentials),
                Route.of("POST", "/cluster/nodes", Role.OPERATOR, this::add)
                        .withBody()
                        .withDryRun(),
                Route.of("DELETE", "/cluster/nodes/{id}", Role.OPERATOR, this::remove)
                        .withDryRun(),
                Route.of("POST", "/cluster/nodes/{id}/replace", Role.OPERATOR, this::replace)
                        .withBody()
                        .withDryRun());
    }

    private void show(Exchange exchange) throws IOException {
        exchange.answer(WaitParameter.until(
                ClusterView::rests,
                clusters::watch,
                () -> Optional.of(clusters.view()),
                clusters.view(),
                exchange.waiting()));
    }

    private void create(Exchange exchange) throws IOException {
        Wanted wanted = exchange.body(Wanted.class);
        if (wanted.name() == null || wanted.driver() == null) {
            throw Exchange.invalid("A cluster has a name, and a driver that runs its roles");
        }
        Map<HostId, NodeRole> nodes = NodeRequest.all(wanted.nodes());
        Optional<Digest> content =
                wanted.content() == null ? Optional.empty() : Optional.of(ContentServlet.digest(wanted.content()));
        order(exchange, new ClusterChange.Create(wanted.name(), wanted.driver(), content, nodes));
    }

    private void delete(Exchange exchange) throws IOException {
        order(exchange, new ClusterChange.Delete());
    }

    private void add(Exchange exchange) throws IOException {
        List<@Nullable NodeRequest> nodes = exchange.body(MoreNodes.class).nodes();
        order(exchange, new ClusterChange.Add(NodeRequest.all(nodes)));
    }

    private void remove(Exchange exchange) throws IOException {
        order(exchange, new ClusterChange.Remove(exchange.host("id")));
    }

    private void replace(Exchange exchange) throws IOException {
        String by = exchange.body(Successor.class).by();
        if (by == null) {
            throw Exchange.invalid("A node is replaced by another host, whose id is needed");
        }
        order(exchange, new ClusterChange.Replace(exchange.host("id"), Exchange.hostId(by)));
    }

    private void upgrade(Exchange exchange) throws IOException {
        Version wanted = exchange.body(Version.class);
        if (wanted.content() == null) {
            throw Exchange.invalid("An upgrade names the content of the new version, by its digest");
        }
        order(
                exchange,
                new ClusterChange.Upgrade(
                        ContentServlet.digest(wanted.content()), Boolean.TRUE.equals(wanted.workersFirst())));
    }

    private void rollback(Exchange exchange) throws IOException {
        order(exchange, new ClusterChange.Rollback());
    }

    private void restart(Exchange exchange) throws IOException {
        order(exchange, new ClusterChange.Restart(exchange.host("id")));
    }

    private void logs(Exchange exchange) throws IOException {
        int lines = exchange.number("lines", 100, LogPage.MAX_LINES);
        exchange.answer(clusters.logs(
                exchange.host("id"), lines, exchange.query("after").orElse("")));
    }

    private void credentials(Exchange exchange) throws IOException {
        exchange.answer(Map.of("credentials", clusters.credentials(exchange.host("id"), exchange.actor())));
    }

    private void order(Exchange exchange, ClusterChange order) throws IOException {
        Clusters.Guard allowed = view -> ClusterRoles.require(exchange.client(), order, view);
        allowed.check(clusters.view());
        if (exchange.dryRun()) {
            exchange.answer(clusters.plan(order));
            return;
        }
        Optional<String> before = clusters.view().cluster().map(ClusterView.Running::id);
        clusters.change(order, exchange.actor(), allowed); // the cluster may have changed since the check
        ClusterView now = clusters.view();
        now.cluster()
                .map(ClusterView.Running::id)
                .or(() -> before) // which may be gone already
                .ifPresent(exchange::goesOn);
        exchange.answer(HttpServletResponse.SC_ACCEPTED, now);
    }
}
