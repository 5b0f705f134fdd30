package org.bowline.power;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.Audit;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.Clusters;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Member;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Peers;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.bowline.base.process.HostManagement;
import org.bowline.base.thread.ThreadPools;
import org.bowline.power.PowerProtocol.Request;
import org.bowline.power.PowerProtocol.Step;
import org.bowline.spi.rest.Exchange;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Shuts down all linked hosts. All cluster nodes stop their roles at once, so that no control plane is left running to
 * reschedule workloads. The other hosts then power off, and this host is last.
 *
 * <p>Nothing is written to the replicated log, so a shutdown needs no quorum and leaves nothing to undo at the next
 * start. Thread-safe. Hosts are contacted on temporary {@code bowline-power} threads.
 */
@Component(service = {SiteShutdown.class, Routes.class})
@RoutePaths("/site/poweroff")
public final class SiteShutdown implements Routes {
    /** The text that the user must type to confirm. */
    public static final String CONFIRMATION = "all hosts";

    /** What happens to a host. */
    public enum Outcome {
        /** The host powers off. */
        @JsonProperty("powers-off")
        POWERS_OFF,
        /** The host cannot be powered off. Its cluster role is stopped nevertheless. */
        @JsonProperty("stays-on")
        STAYS_ON,
        /** The host does not respond, and is skipped. */
        @JsonProperty("unreachable")
        UNREACHABLE
    }

    /**
     * One host's part in the shutdown.
     *
     * @param stopsRole whether the host first stops its cluster role
     * @param problem why the host does not power off; empty if it does
     * @param fix the suggested fix; empty if there is no problem
     */
    public record Target(HostId host, String name, boolean stopsRole, Outcome outcome, String problem, String fix) {
        /** Describes the outcome, with the problem and its fix as the note. */
        public Plan.Change describe() {
            String role = stopsRole ? "stops its cluster role and " : "";
            String what = switch (outcome) {
                case POWERS_OFF -> role + "powers off";
                case STAYS_ON -> role + "stays on";
                case UNREACHABLE -> "is unreachable and is skipped";
            };
            return new Plan.Change("", name, what, problem.isEmpty() ? "" : problem + ". " + fix);
        }

        private Target with(Outcome next, String newProblem, String newFix) {
            return new Target(host, name, stopsRole, next, newProblem, newFix);
        }
    }

    /**
     * The result of a shutdown.
     *
     * @param hosts all linked hosts, with this host last
     */
    public record Result(List<Target> hosts, List<String> warnings) {
        /** Returns the number of hosts that power off. */
        public long poweringOff() {
            return hosts.stream().filter(SiteShutdown::powersOff).count();
        }
    }

    /** A plan, and the hosts that it was built from. */
    private record Draft(Plan plan, List<Target> hosts) {}

    record Confirmation(Optional<String> confirm) {}

    private static final RefusalType NOT_CONFIRMED = RefusalType.of(
            "site-not-confirmed", 400, "The shutdown was not confirmed", "Enter \"" + CONFIRMATION + "\" to confirm.");
    private static final RefusalType NO_MANAGED_HOST =
            RefusalType.of("no-managed-host", 409, "Bowline cannot power off any host", HostManagement.FIX);
    private static final String UNREACHABLE_FIX = "If the host is running, shut it down from its own console.";

    private final Power power;
    private final Group group;
    private final Peers peers;
    private final Clusters clusters;
    private final Audit audit;

    @Activate
    public SiteShutdown(
            @Reference Power power,
            @Reference Group group,
            @Reference Peers peers,
            @Reference Clusters clusters,
            @Reference Audit audit) {
        this.power = power;
        this.group = group;
        this.peers = peers;
        this.clusters = clusters;
        this.audit = audit;
    }

    /** Asks each host whether it can power off, without changing anything. Blocks until all respond or time out. */
    public Plan plan(Actor actor) throws IOException {
        return draft(actor).plan();
    }

    private Draft draft(Actor actor) throws IOException {
        Plan.Builder plan = Plan.titled("Shut down all hosts").phrase(CONFIRMATION);
        GroupView view = group.view();
        if (!view.voter()) {
            view.cannotChange(Instant.now()).ifPresent(plan::refuse);
            return new Draft(plan.build(), List.of());
        }
        Set<HostId> nodes = clusters.view().cluster().stream()
                .flatMap(cluster -> cluster.nodes().stream())
                .map(ClusterView.Node::host)
                .collect(Collectors.toSet());
        List<Target> members = view.members().stream()
                .sorted(Comparator.comparing((Member member) -> member.id().equals(view.self()))
                        .thenComparing(member -> member.facts().name()))
                .map(member -> new Target(
                        member.id(), member.facts().name(), nodes.contains(member.id()), Outcome.POWERS_OFF, "", ""))
                .toList();
        List<Target> hosts = send(new Request(Step.CHECK, actor), members, host -> true);
        plan.changes(hosts.stream().map(Target::describe).toList());
        hosts.forEach(host -> plan.basedOn(host.host().value()));
        if (hosts.stream().anyMatch(host -> host.stopsRole() && host.outcome() == Outcome.STAYS_ON)) {
            plan.warning("A cluster node that stays on starts its role again after " + Clusters.SUSPENSION.toMinutes()
                    + " minutes. Shut it down before then.");
        }
        if (hosts.stream().noneMatch(SiteShutdown::powersOff)) {
            plan.refuse(new Reason(NO_MANAGED_HOST, "No reachable host can be powered off"));
        }
        return new Draft(plan.build(), hosts);
    }

    /**
     * Stops all cluster roles and schedules the power-off of each host. Blocks while the roles stop, which takes up to
     * {@link Clusters#STOP_TIMEOUT}. A failure on one host is reported, and does not stop the others.
     *
     * @param confirmation must be {@link #CONFIRMATION}
     * @return what happened to each host
     * @throws RefusedException {@code USE_THE_LEADER}, {@code NO_MANAGED_HOST}, {@code PLAN_CHANGED} or
     *     {@code NOT_CONFIRMED}
     */
    public Result run(String confirmation, Approval approval, Actor actor) throws IOException {
        return audit.call(
                actor,
                "site.poweroff",
                "",
                () -> shutDown(confirmation, approval, actor),
                done -> done.poweringOff() + " of " + done.hosts().size() + " hosts will power off");
    }

    private Result shutDown(String confirmation, Approval approval, Actor actor) throws IOException {
        Draft draft = draft(actor);
        approval.check(draft.plan());
        if (!CONFIRMATION.equals(confirmation)) {
            throw new RefusedException(NOT_CONFIRMED, "The confirmation must be \"" + CONFIRMATION + "\"");
        }
        List<String> warnings = new ArrayList<>(draft.plan().warnings());
        List<Target> nodes = draft.hosts().stream().filter(Target::stopsRole).toList();
        for (Target node : send(new Request(Step.STOP_ROLE, actor), nodes, host -> true)) {
            if (!node.problem().isEmpty()) {
                warnings.add(node.name() + ": " + node.problem() + ". " + node.fix());
            }
        }
        HostId self = group.view().self();
        Request powerOff = new Request(Step.POWEROFF, actor);
        List<Target> hosts = send(powerOff, draft.hosts(), host -> powersOff(host) && !self.equals(host.host()));
        hosts = send(powerOff, hosts, host -> powersOff(host) && self.equals(host.host()));
        return new Result(hosts, warnings);
    }

    private static boolean powersOff(Target host) {
        return host.outcome() == Outcome.POWERS_OFF;
    }

    /** Sends the request to the selected hosts at once. Returns all hosts in the same order, with their responses. */
    private List<Target> send(Request request, List<Target> hosts, Predicate<Target> selected) throws IOException {
        ExecutorService threads = ThreadPools.queued("bowline-power", Math.max(1, hosts.size()));
        try {
            Map<Target, Future<Target>> pending = new HashMap<>();
            hosts.stream()
                    .filter(selected)
                    .forEach(host -> pending.put(host, threads.submit(() -> send(request, host))));
            List<Target> results = new ArrayList<>();
            for (Target host : hosts) {
                results.add(pending.containsKey(host) ? pending.get(host).get() : host);
            }
            return results;
        } catch (ExecutionException e) {
            throw new IOException("The shutdown failed on this host", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for the hosts");
        } finally {
            threads.shutdownNow();
        }
    }

    private Target send(Request request, Target host) throws IOException {
        boolean local = host.host().equals(group.view().self());
        try {
            if (local) {
                PowerProtocol.execute(power, request);
            } else {
                PowerProtocol.send(peers, host.host(), request);
            }
            return host.with(host.outcome(), "", "");
        } catch (RefusedException e) {
            return host.with(Outcome.STAYS_ON, e.detail(), e.refusal().fix());
        } catch (IOException e) {
            if (local) {
                throw e;
            }
            String problem = "The host did not respond: " + e.getMessage();
            return new Target(host.host(), host.name(), false, Outcome.UNREACHABLE, problem, UNREACHABLE_FIX);
        }
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.of("POST", "/site/poweroff", Role.ADMIN, this::post)
                .describedAs("Stops the cluster and shuts down all linked hosts, with this leader last. The field"
                        + " 'confirm' must be '" + CONFIRMATION + "'. Responds when the cluster has stopped.")
                .withBody(Confirmation.class)
                .withPlan()
                .returns(202, Result.class));
    }

    private void post(Exchange exchange) throws IOException {
        if (exchange.dryRun()) {
            exchange.respond(plan(exchange.actor()));
            return;
        }
        String confirmation = exchange.body(Confirmation.class).confirm().orElse("");
        exchange.respond(202, run(confirmation, exchange.approval(), exchange.actor()));
    }
}
