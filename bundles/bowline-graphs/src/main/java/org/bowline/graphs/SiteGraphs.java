package org.bowline.graphs;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Member;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Peers;
import org.bowline.api.peers.Presence;
import org.bowline.api.peers.PresenceReport;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.transport.Channel;
import org.bowline.base.rpc.Rpc;
import org.bowline.graphs.source.FanOut;
import org.bowline.graphs.store.Range;
import org.bowline.graphs.store.Subject;
import org.bowline.graphs.store.SubjectKind;
import org.bowline.spi.metrics.UsageHistory;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gets each graph from the host that records it. Any member may ask, because a graph is no more than a viewer sees.
 *
 * <p>Thread-safe. Calls block on other hosts, but not on those that are known to be unreachable.
 */
@Component(service = {SiteGraphs.class, UsageHistory.class, ProtocolHandler.class})
public final class SiteGraphs implements UsageHistory, ProtocolHandler {
    private static final Logger LOG = LoggerFactory.getLogger(SiteGraphs.class);
    private static final String PROTOCOL = "graphs/1";
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration ALL_HOSTS_TIMEOUT = Duration.ofSeconds(20);
    private static final int MAX_RESPONSE = 512 << 10; // bytes

    enum Operation {
        /** Takes a {@link Query}, and returns a {@link Graph}. */
        GRAPH,
        /** Takes a {@link Range}, and returns the {@link Report} of the applications and volumes. */
        CLUSTER_USAGE
    }

    record Query(SubjectKind kind, String name, Range range) {
        Query { // the value may come from another host
            Objects.requireNonNull(kind);
            Objects.requireNonNull(name);
            Objects.requireNonNull(range);
        }
    }

    private final Recorder recorder;
    private final Group group;
    private final Presence presence;
    private final Rpc rpc;

    @Activate
    public SiteGraphs(
            @Reference Recorder recorder,
            @Reference Group group,
            @Reference Presence presence,
            @Reference Peers peers) {
        this.recorder = recorder;
        this.group = group;
        this.presence = presence;
        rpc = new Rpc(peers, PROTOCOL, TIMEOUT, MAX_RESPONSE);
    }

    /**
     * Returns a host's own graph or, if it does not send a valid one, what this host has recorded from its reports.
     *
     * @throws RefusedException {@code HOST_UNKNOWN}, or see {@link Recorder#graph}
     */
    Graph ofHost(HostId host, Range range) throws IOException {
        if (!recorder.hosts().contains(host)) {
            throw new RefusedException(Refusal.HOST_UNKNOWN, "No linked host has the id " + host.value());
        }
        try {
            return ask(host, Operation.GRAPH, new Query(SubjectKind.HOST, host.value(), range), Graph.class)
                    .asOwnGraphOf(host, group.view().name(host), range);
        } catch (IOException e) { // even a refusal is not passed on, because a worker could choose its status and fix
            LOG.debug("{} did not send its graph, so its reports are shown instead", host, e);
            return recorder.graph(SubjectKind.HOST, host.value(), range);
        }
    }

    /**
     * Returns the graph of an application or a volume.
     *
     * @throws RefusedException {@code LEADER_UNREACHABLE}, {@code PEER_UNREACHABLE}, or see {@link Recorder#graph}
     */
    Graph ofCluster(SubjectKind kind, String name, Range range) throws IOException {
        return ask(voter(), Operation.GRAPH, new Query(kind, name, range), Graph.class);
    }

    @Override
    public Report summarise(String rangeName) throws IOException {
        Range range = Range.parse(rangeName);
        List<Member> members = group.view().members().stream()
                .sorted(Comparator.comparing(member -> member.facts().name()))
                .toList();
        Map<HostId, Graph> graphs = ofHosts(members.stream().map(Member::id).toList(), range);
        List<Row> rows = new ArrayList<>();
        List<String> missing = new ArrayList<>();
        for (Member member : members) {
            Graph graph = graphs.get(member.id());
            String name = member.facts().name();
            if (graph == null) {
                missing.add("Host " + name + " did not report its usage");
                continue;
            }
            if (graph.approximate()) {
                missing.add("Host " + name + " did not respond, so its figures are from its earlier status reports");
            }
            rows.addAll(UsageRows.of(SubjectKind.HOST, name, graph.series()));
        }
        try {
            Report cluster = ask(voter(), Operation.CLUSTER_USAGE, range, Report.class);
            rows.addAll(cluster.items());
            missing.addAll(cluster.missing());
        } catch (RefusedException e) {
            missing.add("The applications and volumes are missing: " + e.detail());
        }
        return new Report(rows, missing);
    }

    private Map<HostId, Graph> ofHosts(List<HostId> hosts, Range range) throws InterruptedIOException {
        try {
            return FanOut.ask(hosts, ALL_HOSTS_TIMEOUT, host -> ofHost(host, range));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for the hosts' graphs");
        }
    }

    /** Prefers this host, and then the leader. */
    private HostId voter() throws RefusedException {
        GroupView view = group.view();
        if (view.voter()) {
            return view.self();
        }
        return Stream.concat(view.leader().stream(), view.voters().stream().sorted())
                .filter(this::isReachable)
                .findFirst()
                .orElseThrow(() -> new RefusedException(
                        Refusal.LEADER_UNREACHABLE, "Only leaders record applications and volumes, and none responds"));
    }

    private boolean isReachable(HostId host) {
        PresenceReport report = presence.reports().get(host);
        return report != null && report.reachable();
    }

    private <T> T ask(HostId host, Operation operation, Object argument, Class<T> type) throws IOException {
        GroupView view = group.view();
        if (host.equals(view.self())) {
            return type.cast(answer(Rpc.Request.of(operation, argument)));
        }
        if (!isReachable(host)) {
            throw new RefusedException(
                    Refusal.PEER_UNREACHABLE, "The graphs are stored on " + view.name(host) + ", which is unreachable");
        }
        try {
            return rpc.call(host, operation, argument, type);
        } catch (RefusedException e) {
            throw e;
        } catch (IOException e) {
            throw new RefusedException(
                    Refusal.PEER_UNREACHABLE, view.name(host) + " did not send its graphs: " + e.getMessage(), e);
        }
    }

    private Object answer(Rpc.Request request) throws IOException {
        return switch (request.operation(Operation.class)) {
            case GRAPH -> {
                Query query = request.argument(Query.class);
                yield recorder.graph(query.kind(), query.name(), query.range());
            }
            case CLUSTER_USAGE -> clusterUsage(request.argument(Range.class));
        };
    }

    /** Lists only what is recorded, so that the store's limits also bound the response. */
    private Report clusterUsage(Range range) throws IOException {
        List<Row> rows = new ArrayList<>();
        List<String> missing = new ArrayList<>();
        for (SubjectKind kind : List.of(SubjectKind.APPLICATION, SubjectKind.VOLUME)) {
            for (Subject subject : recorder.recorded(kind)) {
                rows.addAll(UsageRows.of(kind, subject.id(), recorder.series(subject, range)));
            }
            int existing = recorder.existing(kind).size();
            if (existing > kind.limit()) {
                missing.add("Only %d of the %d %ss are recorded".formatted(kind.limit(), existing, kind.label()));
            }
        }
        return new Report(rows, missing);
    }

    @Override
    public String protocol() {
        return PROTOCOL;
    }

    @Override
    public void handle(Channel channel) throws IOException {
        Rpc.serve(channel, (client, request) -> answer(request));
    }
}
