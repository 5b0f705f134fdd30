package org.bowline.networkpolicy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.bowline.api.DisplayName;
import org.bowline.api.Reason;
import org.bowline.api.Subscription;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Peers;
import org.bowline.api.peers.Presence;
import org.bowline.api.peers.PresenceReport;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.transport.Channel;
import org.bowline.base.json.Json;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.driver.kubernetes.api.NetworkAccess;
import org.bowline.driver.kubernetes.api.NetworkModule;
import org.bowline.kubernetes.client.api.ClusterState;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this node's rules in line with the cluster's NetworkPolicies. Owns the thread {@code bowline-network-policy}.
 */
@Component(immediate = true)
public final class PolicyEnforcer implements NetworkModule, ProtocolHandler {
    private static final Logger LOG = LoggerFactory.getLogger(PolicyEnforcer.class);
    private static final String KEY = "network-policy"; // in presence
    private static final Duration INTERVAL = Duration.ofSeconds(1); // changes wake the loop sooner
    private static final Duration PATIENCE = Duration.ofSeconds(15); // longer than the loss of a node goes unnoticed
    private static final int MAX_PROBLEM = 200; // characters

    private final KubernetesAccess kubernetes;
    private final NetworkAccess network;
    private final Group group;
    private final Presence presence;
    private final RulesetSource source;
    private final ReconcileLoop loop = new ReconcileLoop("bowline-network-policy", this::round);
    private List<Subscription> watches = List.of();

    // Confined to the loop's thread.
    private @Nullable CniPlugin plugin;
    private long lastSuccess = System.nanoTime();
    private String problem = "";

    /**
     * What a node publishes.
     *
     * @param offer see {@link RulesetSource#offer}
     * @param problem why the node's rules are out of date; empty if they are not
     */
    record Report(String offer, String problem) {
        Report {
            Objects.requireNonNull(offer);
            problem = problem.isEmpty() ? "" : DisplayName.sanitise(problem, MAX_PROBLEM);
        }
    }

    @Activate
    public PolicyEnforcer(
            @Reference KubernetesAccess kubernetes,
            @Reference NetworkAccess network,
            @Reference Group group,
            @Reference Peers peers,
            @Reference Presence presence) {
        this.kubernetes = kubernetes;
        this.network = network;
        this.group = group;
        this.presence = presence;
        source = new RulesetSource(kubernetes, network, peers);
    }

    @Activate
    void start() {
        watches = List.of(kubernetes.watch(loop::wake), presence.watch(loop::wake), group.watch(loop::wake));
        loop.start();
    }

    /** The rules stay in force. */
    @Deactivate
    void stop() {
        watches.forEach(Subscription::close);
        loop.close();
        presence.publish(KEY, new byte[0]);
    }

    private Duration round() {
        Optional<Path> script = network.cniPlugin(this);
        if (script.isEmpty()) {
            plugin = null;
            source.withdraw();
            lastSuccess = System.nanoTime();
            presence.publish(KEY, new byte[0]);
            return kubernetes.clusterId().isPresent() ? INTERVAL : ReconcileLoop.IDLE;
        }
        if (plugin == null) {
            plugin = new CniPlugin(script.get(), CniPlugin.STATE);
        }
        try {
            enforce(plugin);
            lastSuccess = System.nanoTime();
            problem = "";
        } catch (IOException e) {
            String cause = String.valueOf(e.getMessage());
            if (System.nanoTime() - lastSuccess > PATIENCE.toNanos() && !cause.equals(problem)) {
                LOG.warn("Cannot update the NetworkPolicies; retrying: {}", cause);
                problem = cause;
            }
        }
        publish();
        return INTERVAL;
    }

    private void enforce(CniPlugin rules) throws IOException {
        try {
            source.update();
            publish(); // so that the other nodes work at the same time as this one
            GroupView view = group.view();
            RulesetSource.Delivery delivery = source.current(view.self(), offers(view));
            if (delivery.knowsPods()) {
                rules.apply(delivery.ruleset());
                rules.confirmCurrent();
            } else if (!rules.hasPodRules()) { // outdated rules are better than closing the running applications
                rules.apply(delivery.ruleset());
            }
        } finally {
            rules.repair();
        }
    }

    private void publish() {
        presence.publish(KEY, Json.bytes(new Report(source.offer(), problem)));
    }

    /** Only the leaders are asked, because any host can claim to have an offer. */
    private Map<HostId, String> offers(GroupView view) {
        Map<HostId, PresenceReport> reports = presence.reports();
        Map<HostId, String> offers = new TreeMap<>();
        for (HostId leader : view.voters()) {
            Optional.ofNullable(reports.get(leader))
                    .filter(report -> report.reachable() && !leader.equals(view.self()))
                    .flatMap(PolicyEnforcer::parse)
                    .filter(report -> !report.offer().isEmpty())
                    .ifPresent(report -> offers.put(leader, report.offer()));
        }
        return offers;
    }

    private static Optional<Report> parse(PresenceReport report) {
        return report.text(KEY).flatMap(text -> Json.parse(text, Report.class));
    }

    @Override
    public Feature feature() {
        return Feature.NETWORK_POLICY;
    }

    @Override
    public Optional<String> cniPlugin() {
        return Optional.of(CniPlugin.SCRIPT);
    }

    /** The driver reports the nodes that are unreachable. */
    @Override
    public List<Reason> problems(ClusterState state) {
        List<KubernetesAccess.Node> nodes;
        try {
            nodes = kubernetes.nodes();
        } catch (IOException e) {
            return List.of(new Reason("The state of the NetworkPolicies is unknown: " + e.getMessage(), ""));
        }
        boolean inUse = !state.networkPolicies().all().isEmpty();
        Map<HostId, PresenceReport> reports = presence.reports();
        List<Reason> problems = new ArrayList<>();
        for (KubernetesAccess.Node node : nodes) {
            PresenceReport report = reports.get(node.host());
            if (report != null && report.reachable()) {
                parse(report)
                        .map(Report::problem)
                        .or(() -> inUse ? Optional.of("the module is not running") : Optional.empty())
                        .filter(cause -> !cause.isEmpty())
                        .ifPresent(cause -> problems.add(new Reason(
                                "The NetworkPolicies are not up to date on " + node.hostName() + ": " + cause,
                                "If it does not recover, read the agent's log on " + node.hostName() + ".")));
            }
        }
        return problems;
    }

    @Override
    public String protocol() {
        return RulesetSource.PROTOCOL;
    }

    @Override
    public void handle(Channel channel) throws IOException {
        source.serve(channel);
    }
}
