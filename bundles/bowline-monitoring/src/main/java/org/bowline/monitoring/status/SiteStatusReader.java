package org.bowline.monitoring.status;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.Clusters;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.pairing.Pairing;
import org.bowline.api.peers.Peers;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.transport.Channel;
import org.bowline.api.update.RolloutView;
import org.bowline.api.update.Updates;
import org.bowline.base.rpc.Rpc;
import org.bowline.monitoring.health.SiteProblems;
import org.bowline.spi.monitoring.AreaSummary;
import org.bowline.spi.monitoring.AreaSummary.Area;
import org.bowline.spi.monitoring.PlannedRestarts;
import org.bowline.spi.monitoring.SiteCheck;
import org.bowline.spi.monitoring.SiteCheck.Finding;
import org.bowline.spi.monitoring.SiteStatus;
import org.bowline.spi.monitoring.SiteStatusSource;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Summarises the site on request, so that an idle agent does no work for it. Only voters know the applications, volumes
 * and backups, so other hosts ask one. Any member may ask, because the answer is no more than a viewer sees.
 *
 * <p>Thread-safe.
 */
@Component(service = {SiteStatusSource.class, Routes.class, ProtocolHandler.class})
@RoutePaths("/site-status")
public final class SiteStatusReader implements SiteStatusSource, Routes, ProtocolHandler {
    private static final String PROTOCOL = "site-status/1";
    private static final Logger LOG = LoggerFactory.getLogger(SiteStatusReader.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final int MAX_RESPONSE = 1 << 20; // bytes
    private static final int MAX_SHARED_PROBLEMS = 300;
    private static final String NO_MODULE = "The module that reports this is not running";
    private static final HostRow.Cell UNREACHABLE = new HostRow.Cell("unreachable", 0, "", "");

    enum Query {
        /** Takes no argument, and returns {@link Summaries}. */
        SUMMARIES
    }

    /**
     * What a voter's site checks report.
     *
     * @param lostHosts see {@link SiteCheck#lostHosts}
     */
    record Summaries(List<AreaSummary> areas, List<Finding> problems, Set<HostId> lostHosts) {
        Summaries {
            areas = List.copyOf(areas);
            problems = List.copyOf(problems);
            lostHosts = lostHosts == null ? Set.of() : Set.copyOf(lostHosts); // an older leader omits it
        }

        /** Returns what fits into a response. Outages and findings that offer a repair are kept first. */
        Summaries shortened() {
            Set<Finding> kept = problems.stream()
                    .sorted(Comparator.comparing(
                            finding -> !finding.outage() && finding.action().isEmpty()))
                    .limit(MAX_SHARED_PROBLEMS)
                    .collect(Collectors.toSet());
            return new Summaries(areas, problems.stream().filter(kept::contains).toList(), lostHosts);
        }
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable Pairing pairing;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable Clusters clusters;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable Updates updates;

    @Reference(policy = ReferencePolicy.DYNAMIC)
    volatile List<PlannedRestarts> restarts = List.of();

    private final Group group;
    private final Rpc rpc;
    private final SiteProblems problems;

    @Activate
    public SiteStatusReader(@Reference Group group, @Reference Peers peers, @Reference SiteProblems problems) {
        this.group = group;
        this.problems = problems;
        rpc = new Rpc(peers, PROTOCOL, TIMEOUT, MAX_RESPONSE);
    }

    @Override
    public SiteStatus read() {
        Optional<ClusterView> cluster = Optional.ofNullable(clusters).map(Clusters::view);
        Optional<RolloutView> rollout =
                Optional.ofNullable(updates).flatMap(current -> current.view().rollout());
        boolean updating = rollout.filter(PlannedChanges::isRunning).isPresent();
        GroupView view = group.view();
        Optional<Summaries> ofVoter = view.voter() ? Optional.of(local()) : askVoter(view);
        Set<HostId> lost = ofVoter.map(Summaries::lostHosts).orElse(Set.of());
        Optional<List<HostRow>> hosts = Optional.ofNullable(pairing).map(table -> withLost(table.hosts(), lost));
        Optional<ClusterView.Details> details = cluster.flatMap(ClusterView::cluster);
        // Only a leader can give up on a host that does not return, so nothing counts as planned without one.
        PlannedChanges planned = ofVoter.isPresent() && view.quorumLost().isEmpty()
                ? PlannedChanges.of(hosts.orElse(List.of()), rebootingHosts(), rollout, details)
                : PlannedChanges.none(details);
        List<Finding> findings = ofVoter.map(Summaries::problems).orElseGet(problems::problems);
        Optional<Finding> restore = ofVoter.isPresent() ? Optional.empty() : problems.siteRestore();
        List<SiteStatus.Incident> incidents = restore.isPresent()
                ? List.of(Incidents.incident(restore.get(), List.of()))
                : new Incidents(hosts.orElse(List.of()), planned, rollout, findings).list();

        List<AreaSummary> reported = new ArrayList<>();
        hosts.ifPresent(rows -> reported.add(GroupSummaries.hosts(rows, updating, planned.restarting())));
        cluster.map(GroupSummaries::cluster).ifPresent(reported::add);
        ofVoter.map(Summaries::areas).ifPresent(reported::addAll);
        String missing = ofVoter.isPresent() ? NO_MODULE : "No leader responds";
        boolean allPlanned = incidents.isEmpty()
                && (planned.explainsTheNodes() || !planned.starting().isEmpty());
        List<AreaSummary> areas = Stream.of(Area.values())
                .map(area -> reported.stream()
                        .filter(summary -> summary.area() == area)
                        .findFirst()
                        .orElse(AreaSummary.unknown(area, missing)))
                .map(summary -> allPlanned ? duringPlannedChange(summary) : summary)
                .toList();
        return SiteStatus.of(areas, incidents);
    }

    /** A module reports the effects of a lost host some seconds before the table of hosts shows their cause. */
    private static List<HostRow> withLost(List<HostRow> hosts, Set<HostId> lost) {
        return hosts.stream()
                .map(host -> lost.contains(host.id()) && !host.self() ? host.withHealth(UNREACHABLE) : host)
                .toList();
    }

    private Set<HostId> rebootingHosts() {
        return restarts.stream()
                .flatMap(module -> module.restartingHosts().stream())
                .collect(Collectors.toSet());
    }

    /** A node that is starting or is down on purpose degrades what runs on it. That is neither an alarm nor healthy. */
    static AreaSummary duringPlannedChange(AreaSummary summary) {
        if (summary.area() == Area.CLUSTER && summary.state() == AreaSummary.State.DOWN) {
            // Only this node cannot use the API, because an outage on all nodes would be an incident.
            return AreaSummary.unknown(Area.CLUSTER, summary.detail());
        }
        boolean needsNodes = summary.area() != Area.HOSTS && summary.area() != Area.BACKUPS;
        if (!needsNodes || summary.state() != AreaSummary.State.WARNING) {
            return summary;
        }
        String label = summary.area() == Area.CLUSTER ? "Starting" : summary.label();
        return new AreaSummary(summary.area(), AreaSummary.State.BUSY, summary.figure(), label, summary.detail());
    }

    private Summaries local() {
        List<AreaSummary> areas = new ArrayList<>();
        Set<HostId> lost = new HashSet<>();
        for (SiteCheck check : problems.checks()) {
            try {
                check.summary().ifPresent(areas::add);
                lost.addAll(Set.copyOf(check.lostHosts()));
            } catch (RuntimeException | LinkageError e) {
                LOG.warn(
                        "The site check {} failed, so the site's status is incomplete",
                        check.getClass().getName(),
                        e);
            }
        }
        return new Summaries(areas, problems.problems(), lost);
    }

    private Optional<Summaries> askVoter(GroupView view) {
        Optional<HostId> voter = problems.reachableVoters(view).stream().findFirst();
        if (voter.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(rpc.call(voter.get(), Query.SUMMARIES, "", Summaries.class));
        } catch (IOException e) {
            LOG.debug("{} did not summarise the site, so its areas are unknown: {}", voter.get(), e.toString());
            return Optional.empty();
        }
    }

    @Override
    public String protocol() {
        return PROTOCOL;
    }

    @Override
    public void handle(Channel channel) throws IOException {
        if (!group.view().voter()) {
            throw new IOException("this host is not a leader");
        }
        Rpc.serve(channel, (client, request) -> switch (request.operation(Query.class)) {
            case SUMMARIES -> local().shortened();
        });
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.of("GET", "/site-status", Role.VIEWER, exchange -> exchange.respond(read()))
                .describedAs(
                        "Summarises the applications, hosts, cluster, data protection and backups of the site, and groups its problems by cause.")
                .returns(SiteStatus.class));
    }
}
