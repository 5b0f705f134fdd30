package org.bowline.monitoring.status;

import static org.bowline.spi.monitoring.AreaSummary.names;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bowline.api.Reason;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.ClusterView.NodeState;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.update.RolloutView;
import org.bowline.spi.monitoring.SharedCause;
import org.bowline.spi.monitoring.SiteCheck.Finding;
import org.bowline.spi.monitoring.SiteStatus.Incident;

/**
 * Groups the problems of a site by their cause. A pure function of its components. All unreachable hosts count as one
 * cause, because they often share a switch or a power supply.
 *
 * @param planned the nodes, and what the running operations do to them
 * @param findings the results of the site checks, outages first
 */
record Incidents(List<HostRow> hosts, PlannedChanges planned, Optional<RolloutView> rollout, List<Finding> findings) {
    private static final String KUBERNETES = "kubernetes"; // the subject of the driver's finding
    private static final String APPLICATION = "application/"; // begins the subject of an application's finding
    private static final String LOST_HOSTS = "lost-hosts";
    private static final String DETAILS = "Details";
    private static final int MAX_EFFECTS = 6;
    private static final int MAX_SEPARATE = 8; // findings without a known cause; the others form one incident

    /** Returns the incidents, outages first. */
    List<Incident> list() {
        List<Incident> incidents = new ArrayList<>();
        List<Finding> rest = new ArrayList<>(findings);
        lostHosts(rest).ifPresent(incidents::add);
        startingHosts(rest).ifPresent(incidents::add);
        Optional<Incident> ofNodes = kubernetes(rest).or(this::failedNodes); // the driver knows more
        ofNodes.ifPresent(incidents::add);
        unreadableState(rest).ifPresent(incidents::add);
        stoppedRollout().ifPresent(incidents::add);
        unhealthyHosts(ofNodes.isPresent() || planned.lacksMajority()).ifPresent(incidents::add);
        incidents.addAll(separately(rest));
        incidents.sort(Comparator.comparing(incident -> !incident.outage()));
        return incidents;
    }

    /**
     * Takes the effects of the hosts that should be reachable. Offers no repair while a node is restarting, because it
     * could replace the data of a host that is about to return.
     */
    private Optional<Incident> lostHosts(List<Finding> rest) {
        List<HostRow> unreachable = hostsWith("unreachable");
        List<HostRow> restarting = downAsPlanned();
        List<HostRow> lost =
                unreachable.stream().filter(host -> !isRestarting(host)).toList();
        if (lost.isEmpty()) {
            return Optional.empty();
        }
        boolean inCluster = lost.stream().anyMatch(this::isNode);
        boolean hasEffects = inCluster || restarting.isEmpty(); // otherwise they follow from the restart
        List<Finding> effects = hasEffects ? take(rest, this::followsFromLostHost) : List.of();
        Optional<Finding> repair =
                restarting.stream().noneMatch(this::isNode) ? repairAmong(effects) : Optional.empty();
        String remedy = repair.isPresent() ? "restore the data on another host" : howToRemove(inCluster);
        String ifLost = inCluster && planned.lacksControlPlane()
                ? "If no control-plane node returns, restore the site backup on a new machine with backup:restore."
                : "If a host is lost for good, " + remedy + ".";
        List<Finding> shown = effects.stream()
                .filter(effect -> unreachable.stream().noneMatch(host -> onlyReportsLoss(effect, host)))
                .toList();
        return Optional.of(new Incident(
                LOST_HOSTS,
                subjectOf(lost, "is", "are") + " unreachable",
                restarting.isEmpty() ? "" : subjectOf(restarting, "is", "are") + " restarting as planned",
                summarise(shown),
                "Check the power, the network and the agent. " + ifLost,
                repair.map(Finding::page).orElse(inCluster ? "/cluster" : "/hosts"),
                repair.map(Finding::action).orElse(inCluster ? "Show the nodes" : "Show the hosts"),
                effects.stream().anyMatch(Finding::outage)));
    }

    private List<HostRow> downAsPlanned() {
        return hostsWith("unreachable").stream().filter(this::isRestarting).toList();
    }

    private boolean isRestarting(HostRow host) {
        return planned.restarting().contains(host.id());
    }

    private boolean isNode(HostRow host) {
        return planned.nodes().stream().anyMatch(node -> node.host().equals(host.id()));
    }

    /** Takes what a planned restart or a starting node causes. That is an incident only if something is down. */
    private Optional<Incident> startingHosts(List<Finding> rest) {
        List<HostRow> down = downAsPlanned();
        List<ClusterView.Node> starting = planned.starting();
        Predicate<Finding> follows = finding -> (!down.isEmpty() && followsFromLostHost(finding))
                || (!starting.isEmpty() && followsFromStartingNode(finding));
        List<Finding> outages =
                take(rest, follows).stream().filter(Finding::outage).toList();
        if (outages.isEmpty()) {
            return Optional.empty();
        }
        List<String> all = Stream.concat(
                        down.stream().map(HostRow::name), starting.stream().map(ClusterView.Node::name))
                .distinct()
                .toList();
        boolean asPlanned =
                starting.stream().allMatch(node -> planned.restarting().contains(node.host()));
        return Optional.of(new Incident(
                "starting-hosts",
                names(all) + (all.size() == 1 ? " is " : " are ") + (asPlanned ? "restarting" : "starting"),
                "",
                summarise(outages),
                asPlanned
                        ? "The restart is planned. No action is needed unless it fails."
                        : "This can take a few minutes. No action is needed unless a node fails.",
                asPlanned ? "/activity" : "/cluster",
                asPlanned ? "Show the progress" : "Show the nodes",
                true));
    }

    private boolean followsFromStartingNode(Finding finding) {
        if (needsKubernetes(finding)) {
            return planned.stopsKubernetes()
                    || findings.stream().anyMatch(other -> isKubernetes(other) && other.outage() && isNotReady(other));
        }
        boolean podsAreMoving =
                !planned.restarting().isEmpty() && finding.subject().startsWith(APPLICATION) && !finding.outage();
        // A host that has just returned has not reported to all modules yet.
        return isNotReady(finding) || SharedCause.LOST_HOST.explains(finding.reason()) || podsAreMoving;
    }

    private static boolean isNotReady(Finding finding) {
        return SharedCause.NODE_NOT_READY.explains(finding.reason());
    }

    /** Takes the driver's finding with its effects, and drops it if it only describes a planned change. */
    private Optional<Incident> kubernetes(List<Finding> rest) {
        Optional<Finding> found = take(rest, one -> isKubernetes(one) && !needsKubernetes(one)).stream()
                .findFirst();
        if (found.isEmpty()) {
            return Optional.empty();
        }
        Finding cause = found.get();
        if (!cause.outage() && !cause.alert() && planned.explainsTheNodes()) {
            return Optional.empty();
        }
        if (SharedCause.LOST_HOST.explains(cause.reason())) { // the host has just returned, or was unlinked as stolen
            List<Finding> effects = take(rest, this::followsFromLostHost);
            Finding button = repairAmong(effects).orElse(cause);
            boolean outage = cause.outage() || effects.stream().anyMatch(Finding::outage);
            return Optional.of(incident(
                    new Finding(KUBERNETES, cause.reason(), button.page(), outage, outage, button.action()), effects));
        }
        if (cause.outage()) {
            String text = cause.reason().detail();
            Predicate<Finding> hasSameCause =
                    one -> one.reason().detail().contains(text) || (isNotReady(cause) && isNotReady(one));
            return Optional.of(incident(cause, take(rest, hasSameCause.or(Incidents::needsKubernetes))));
        }
        return Optional.of(incident(cause, take(rest, Incidents::needsKubernetes)));
    }

    /** Takes what is unknown although Kubernetes works, for example because only one API server is down. */
    private Optional<Incident> unreadableState(List<Finding> rest) {
        List<Finding> unknown = take(rest, Incidents::needsKubernetes);
        if (unknown.isEmpty() || planned.explainsTheNodes()) {
            return Optional.empty();
        }
        Finding first = unknown.get(0);
        Finding cause = new Finding(
                KUBERNETES,
                new Reason(
                        "The state of Kubernetes cannot be read", first.reason().fix()),
                "/cluster",
                unknown.stream().anyMatch(Finding::outage));
        return Optional.of(unknown.size() == 1 ? incident(first, List.of()) : incident(cause, unknown));
    }

    private static List<Incident> separately(List<Finding> findings) {
        int shown = findings.size() > MAX_SEPARATE ? MAX_SEPARATE - 1 : findings.size();
        List<Incident> incidents = new ArrayList<>();
        findings.subList(0, shown).forEach(finding -> incidents.add(incident(finding, List.of())));
        List<Finding> others = findings.subList(shown, findings.size());
        if (!others.isEmpty()) {
            Reason count = new Reason("There are " + others.size() + " more problems", "");
            Finding first = others.get(0);
            incidents.add(incident(new Finding("more", count, first.page(), first.outage()), others));
        }
        return incidents;
    }

    /** Returns the hosts' names, followed by the verb that fits their number. */
    private static String subjectOf(List<HostRow> hosts, String singular, String plural) {
        return GroupSummaries.namesOf(hosts) + " " + (hosts.size() == 1 ? singular : plural);
    }

    /** Removes the matching findings from the list, and returns them. */
    private static List<Finding> take(List<Finding> from, Predicate<Finding> wanted) {
        List<Finding> taken = from.stream().filter(wanted).toList();
        from.removeIf(wanted);
        return taken;
    }

    private boolean followsFromLostHost(Finding finding) {
        if (needsKubernetes(finding)) {
            return findings.stream()
                    .anyMatch(other -> isKubernetes(other) && SharedCause.LOST_HOST.explains(other.reason()));
        }
        return SharedCause.LOST_HOST.explains(finding.reason());
    }

    private static boolean needsKubernetes(Finding finding) {
        return SharedCause.NO_KUBERNETES.explains(finding.reason());
    }

    private static boolean isKubernetes(Finding finding) {
        return finding.subject().equals(KUBERNETES);
    }

    private List<HostRow> hostsWith(String health) {
        return hosts.stream()
                .filter(host -> host.health().state().equals(health))
                .toList();
    }

    private static Optional<Finding> repairAmong(List<Finding> effects) {
        return effects.stream().filter(effect -> !effect.action().isEmpty()).findFirst();
    }

    private String howToRemove(boolean inCluster) {
        if (!inCluster) {
            return "unlink it";
        }
        return planned.lacksMajority()
                ? "recover the cluster on a remaining control-plane node"
                : "replace or remove the node";
    }

    /** Such an effect would repeat the title. */
    private static boolean onlyReportsLoss(Finding effect, HostRow host) {
        return effect.reason().detail().startsWith(host.name() + " is unreachable");
    }

    /** Without a majority, the remaining voters fail as a result. */
    private Optional<Incident> failedNodes() {
        boolean noMajority = planned.lacksMajority();
        List<ClusterView.Node> failed = planned.nodes().stream()
                .filter(node -> node.state() == NodeState.FAILED && !(noMajority && node.deciding()))
                .toList();
        String names = names(failed.stream().map(ClusterView.Node::name).toList());
        String title = failed.size() == 1 ? "The node " + names + " has failed" : "The nodes " + names + " have failed";
        return failed.stream()
                .findFirst()
                .map(first -> warning("failed-nodes", title, new Reason(first.reason(), first.fix()), "/cluster"));
    }

    private Optional<Incident> stoppedRollout() {
        return rollout.filter(one -> one.state() == RolloutView.State.STOPPED)
                .map(stopped -> warning(
                        "rollout",
                        "The rollout of " + stopped.title() + " has stopped",
                        new Reason(
                                stopped.reason().orElse("A host rolled back to its previous release"),
                                "Resume the rollout, or roll it back."),
                        "/updates"));
    }

    /** @param nodesReported whether another incident covers the problems of nodes, which also make hosts unhealthy */
    private Optional<Incident> unhealthyHosts(boolean nodesReported) {
        List<HostRow> unhealthy = hostsWith("unhealthy").stream()
                .filter(host -> !isRestarting(host) && !(nodesReported && repeatsItsNode(host)))
                .toList();
        String title = subjectOf(unhealthy, "needs", "need") + " attention";
        return unhealthy.stream().findFirst().map(first -> {
            String reason = unhealthy.size() == 1
                    ? first.health().reason()
                    : first.name() + ": " + first.health().reason();
            return warning(
                    "unhealthy-hosts", title, new Reason(reason, first.health().fix()), "/hosts");
        });
    }

    private boolean repeatsItsNode(HostRow host) {
        return planned.nodes().stream()
                .filter(node -> node.host().equals(host.id()) && !node.reason().isEmpty())
                .anyMatch(node -> host.health().reason().endsWith(node.reason()));
    }

    private static Incident warning(String subject, String title, Reason reason, String page) {
        return new Incident(subject, title, reason.detail(), List.of(), reason.fix(), page, DETAILS, false);
    }

    static Incident incident(Finding cause, List<Finding> effects) {
        String text = cause.reason().detail();
        String title = firstSentence(text);
        return new Incident(
                cause.subject(),
                title,
                text.substring(title.length()).replaceFirst("^\\. ", ""),
                summarise(effects),
                cause.reason().fix(),
                cause.page(),
                cause.action().isEmpty() ? DETAILS : cause.action(),
                cause.outage());
    }

    /** Names the first effects without their explanations, which repeat the cause, and counts the others. */
    private static List<String> summarise(List<Finding> effects) {
        int shown = effects.size() > MAX_EFFECTS ? MAX_EFFECTS - 1 : effects.size();
        List<String> lines = new ArrayList<>();
        effects.subList(0, shown)
                .forEach(effect -> lines.add(firstSentence(effect.reason().detail())));
        if (shown < effects.size()) {
            lines.add("And " + (effects.size() - shown) + " more");
        }
        return lines;
    }

    private static String firstSentence(String text) {
        int end = text.indexOf(". ");
        return end < 0 ? text : text.substring(0, end);
    }
}
