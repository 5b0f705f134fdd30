package org.bowline.driver.kubernetes.check;

import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.bowline.api.Reason;
import org.bowline.driver.kubernetes.model.CheckReport;
import org.bowline.driver.kubernetes.model.CheckReport.Check;
import org.bowline.driver.kubernetes.model.CheckReport.State;

/**
 * Decides what a node reports after a round of checks. A check that has passed is reported as failed only once it has
 * failed for a while, because Kubernetes needs a few seconds to route around a pod or a host that is gone. Not
 * thread-safe.
 */
final class CheckHistory {
    static final Duration REPORT_AFTER = Duration.ofSeconds(10);

    /** Longer than the failover of the controller manager, which updates the endpoints. */
    static final Duration REPAIR_AFTER = Duration.ofSeconds(30);

    static final Duration TARGETS_WAIT = Duration.ofSeconds(45);

    private final LongSupplier nanos;
    private final long began;
    private final Map<Check, Finding> reported = new EnumMap<>(Check.class);
    private final Map<Check, Long> failingSince = new EnumMap<>(Check.class);
    private final Set<Check> failingNode = EnumSet.noneOf(Check.class); // in the last round

    /** @param nanos a monotonic clock */
    CheckHistory(LongSupplier nanos) {
        this.nanos = nanos;
        began = nanos.getAsLong();
    }

    /** @param findings lacks the checks that did not run */
    void add(Map<Check, Finding> findings) {
        findings.forEach(this::add);
        if (!hasPassed(Check.DNS)) {
            reported.keySet().retainAll(findings.keySet());
            failingSince.keySet().retainAll(findings.keySet());
        }
    }

    private void add(Check check, Finding finding) {
        if (!finding.hasFailed()) {
            failingSince.remove(check);
        } else if (!failingSince.containsKey(check) || (finding.failsNode() && !failingNode.contains(check))) {
            failingSince.put(check, nanos.getAsLong()); // an application's lasting fault says nothing about the node
        }
        if (finding.failsNode()) {
            failingNode.add(check);
        } else {
            failingNode.remove(check);
        }
        Finding before = reported.getOrDefault(check, Finding.UNKNOWN);
        boolean isWorse = finding.hasFailed()
                && (hasPassed(check) || (before.hasFailed() && !before.failsNode() && finding.failsNode()));
        if (!isWorse || hasFailedFor(check, REPORT_AFTER)) {
            reported.put(check, finding);
        }
    }

    private boolean hasPassed(Check check) {
        State state = reported.getOrDefault(check, Finding.UNKNOWN).state();
        return state == State.PASSED || state == State.SKIPPED;
    }

    private boolean hasFailedFor(Check check, Duration time) {
        Long since = failingSince.get(check);
        return since != null && nanos.getAsLong() - since >= time.toNanos();
    }

    /** Returns the Services to check thoroughly: all after a start or a new failure, and later only a failing one. */
    Predicate<String> suspects() {
        CheckReport report = report();
        boolean all = isUndecided()
                || (report.failure().isPresent() && report.service().isEmpty());
        return service -> all || service.equals(report.service());
    }

    /** Returns whether a check has only just begun to fail, or has yet to run. */
    boolean isUndecided() {
        return failingSince.isEmpty()
                ? awaitsTargets()
                : failingSince.keySet().stream().anyMatch(check -> !hasFailedFor(check, REPAIR_AFTER));
    }

    /** The wait is limited, because a cache that is too small must not prevent an upgrade. The status reports it. */
    private boolean awaitsTargets() {
        return !report().complete() && nanos.getAsLong() - began < TARGETS_WAIT.toNanos();
    }

    CheckReport report() {
        Map<Check, State> states = new EnumMap<>(Check.class);
        reported.forEach((check, finding) -> states.put(check, finding.state()));
        Finding first = firstFailure(Finding::failsNode)
                .or(() -> firstFailure(Finding::hasFailed))
                .orElse(Finding.PASSED);
        Reason reason = first.reason().orElse(new Reason("", ""));
        return new CheckReport(states, reason.detail(), reason.fix(), first.service(), first.failsNode());
    }

    /** Returns why this node does not work for applications. */
    Optional<String> nodeProblem() {
        Optional<String> failure =
                firstFailure(Finding::failsNode).flatMap(Finding::reason).map(Reason::detail);
        boolean unchecked = failure.isEmpty() && (reported.isEmpty() || awaitsTargets());
        return unchecked ? Optional.of("The node's network has not been checked yet") : failure;
    }

    /** CoreDNS is exempt, because it may be waiting for its image or for other nodes. */
    boolean hasLastingFailure() {
        return reported.entrySet().stream()
                .filter(one -> one.getKey() != Check.DNS || one.getValue().owner() == Finding.Owner.PROXY)
                .anyMatch(one -> one.getValue().failsNode() && hasFailedFor(one.getKey(), REPAIR_AFTER));
    }

    /** Returns the lasting failure that a restart of kube-proxy may repair. */
    Optional<String> proxyFailure() {
        return reported.entrySet().stream()
                .filter(one ->
                        one.getValue().owner() == Finding.Owner.PROXY && hasFailedFor(one.getKey(), REPAIR_AFTER))
                .flatMap(one -> one.getValue().reason().stream())
                .map(Reason::detail)
                .findFirst();
    }

    private Optional<Finding> firstFailure(Predicate<Finding> kind) {
        return reported.values().stream().filter(kind).findFirst();
    }
}
