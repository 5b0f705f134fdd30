package org.bowline.update.leader;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.api.Actor;
import org.bowline.api.content.ContentReport;
import org.bowline.api.content.Digest;
import org.bowline.api.group.FeedState;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Member;
import org.bowline.api.identity.HostId;
import org.bowline.api.update.HostRollout;
import org.bowline.api.update.RolloutView.State;
import org.bowline.testkit.MemoryPresence;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;
import org.bowline.update.host.HostReport;
import org.bowline.update.plan.ExtraFeature;
import org.bowline.update.plan.RolloutSequence;
import org.bowline.update.plan.RolloutTiming;
import org.bowline.update.state.DesiredReleases;
import org.bowline.update.state.HostRolloutValue;
import org.bowline.update.state.Rollout;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Simulates a rollout in a group with leaders {@code v1}, {@code v2}, … and followers {@code f1}, {@code f2}, …. The
 * test controls the hosts and the clock, and {@code v1} advances the rollout.
 */
final class RolloutSimulation {
    static final Duration CANARY = Duration.ofSeconds(22);

    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final Digest RELEASE = new Digest(Digest.PREFIX + "a".repeat(64));
    private static final long LISTED = 5; // the revision at which the release entered the catalog
    private static final Digest OTHER = new Digest(Digest.PREFIX + "b".repeat(64));

    private final MemoryPresence.Board board = new MemoryPresence.Board();
    private final Map<String, Member> members = new LinkedHashMap<>();
    private final Map<String, MemoryPresence> presence = new LinkedHashMap<>();
    private final GroupView view;
    private final RolloutTiming timing;
    private long nanos;
    private RolloutHosts hosts;
    private RolloutTransitions transitions;
    private Rollout run;
    private boolean frozen;

    /** Creates a group of healthy hosts with a rollout that has not started yet. */
    RolloutSimulation(int leaders, int followers, int atOnce, int maxFailures) {
        for (int i = 1; i <= leaders; i++) {
            add("v" + i);
        }
        for (int i = 1; i <= followers; i++) {
            add("f" + i);
        }
        Set<HostId> voters = members.keySet().stream()
                .filter(name -> name.startsWith("v"))
                .map(this::id)
                .collect(Collectors.toSet());
        view = new GroupView(
                "groupaaaaaaaaaaa",
                1,
                id("v1"),
                true,
                Optional.of(id("v1")),
                voters,
                List.copyOf(members.values()),
                7,
                FeedState.NONE,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Set.of());
        Duration some = Duration.ofSeconds(1);
        timing = new RolloutTiming(CANARY, some, some, some, some, some, atOnce);
        run = ordered(maxFailures);
        restartLeader();
    }

    private void add(String name) {
        TestIdentity identity = new TestIdentity();
        members.put(name, new Member(identity.id(), identity.key(), TestHost.linkableFacts(name), 1));
        presence.put(name, new MemoryPresence(board, identity.id(), "boot-" + name));
    }

    private HostId id(String name) {
        return members.get(name).id();
    }

    private Rollout ordered(int maxFailures) {
        List<HostRolloutValue> lanes = RolloutSequence.of(view, host -> true, Set.of()).stream()
                .map(one -> HostRolloutValue.waiting(one.host(), one.name(), one.wave(), 0))
                .toList();
        return new Rollout(
                "1-abcd",
                1,
                RELEASE,
                0,
                "bowline 0.1.1",
                true,
                maxFailures,
                new DesiredReleases(List.of(new ExtraFeature("bowline-a", "0.1.1", List.of(), RELEASE)), "", null),
                DesiredReleases.NOTHING,
                State.RUNNING,
                "",
                1,
                new Actor("admin", "rest"),
                0,
                lanes);
    }

    /** Simulates a new leader, which knows only the replicated state. */
    RolloutSimulation restartLeader() {
        hosts = new RolloutHosts(
                presence.get("v1"), id("v1"), release -> release.equals(RELEASE) ? LISTED : 0, () -> nanos);
        transitions = new RolloutTransitions(hosts, new CanaryTimer(timing.canary(), hosts), timing);
        return this;
    }

    /** Freezes or unfreezes updates. */
    RolloutSimulation frozen(boolean now) {
        frozen = now;
        return this;
    }

    RolloutSimulation to(State state) {
        run = run.to(state, state == State.RUNNING ? "" : "set by the test");
        return this;
    }

    /** Turns the rollout into a rollback. */
    RolloutSimulation asRollback() {
        run = new Rollout(
                run.id(),
                run.number(),
                null,
                1,
                run.title(),
                true,
                run.maxFailures(),
                run.set(),
                run.before(),
                run.state(),
                run.reason(),
                run.attempt(),
                run.orderedBy(),
                run.orderedAt(),
                run.lanes());
        return this;
    }

    RolloutSimulation pass(Duration time) {
        nanos += time.toNanos();
        return step();
    }

    /** Advances the rollout until its state stops changing. */
    RolloutSimulation step() {
        for (int i = 0; i < 50; i++) {
            hosts.refresh(run);
            Rollout next = transitions.advance(run, view, frozen, nanos / 1_000_000);
            if (next.equals(run)) {
                return this;
            }
            run = next;
        }
        throw new IllegalStateException("The rollout does not converge: " + run);
    }

    RolloutSimulation done(String... names) {
        return reports(HostRollout.State.DONE, "", names);
    }

    RolloutSimulation returned(String reason, String... names) {
        return reports(HostRollout.State.RETURNED, reason, names);
    }

    /** Publishes a report from each named host for the current attempt. */
    RolloutSimulation reports(HostRollout.State state, String reason, String... names) {
        for (String name : names) {
            publish(name, run.id(), state, reason);
        }
        return step();
    }

    /** Reports that the host is still installing the previous rollout. */
    RolloutSimulation installsPreviousRollout(String name) {
        publish(name, "0-abcd", HostRollout.State.INSTALLING, "");
        return step();
    }

    private void publish(String name, String rollout, HostRollout.State state, String reason) {
        HostReport report =
                new HostReport(rollout, run.attempt(), "set", state, reason, "0.1.0", Map.of(), List.of(), null);
        try {
            presence.get(name)
                    .publish(HostReport.KEY, JSON.writeValueAsString(report).getBytes(StandardCharsets.UTF_8));
        } catch (JacksonException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Sets whether the host is fetching the release. Either way, its report shows another content item as syncing. */
    RolloutSimulation fetches(String name, boolean now) {
        String state = now ? "syncing" : "not-synced";
        String report = "{\"state\":\"syncing\",\"missing\":{\"%s\":{\"state\":\"%s\"},\"%s\":{\"state\":\"syncing\"}}}"
                .formatted(RELEASE.value(), state, OTHER.value());
        presence.get(name).publish(ContentReport.KEY, report.getBytes(StandardCharsets.UTF_8));
        return step();
    }

    /** Reports that the host is fetching so many items that the release is left out of its report. */
    RolloutSimulation fetchesMuch(String name, String others) {
        String report = "{\"revision\":4,\"state\":\"syncing\",\"missing\":{}%s}".formatted(others);
        presence.get(name).publish(ContentReport.KEY, report.getBytes(StandardCharsets.UTF_8));
        return step();
    }

    /** Makes the host unreachable. */
    RolloutSimulation lose(String name) {
        board.reachable(id(name), false);
        return step();
    }

    RolloutSimulation find(String name) {
        board.reachable(id(name), true);
        return step();
    }

    Rollout run() {
        return run;
    }

    HostRolloutValue lane(String name) {
        return run.lane(id(name)).orElseThrow();
    }

    /** Returns the hosts that have started but not finished. */
    List<String> active() {
        List<String> active = new ArrayList<>();
        for (HostRolloutValue lane : run.lanes()) {
            if (lane.released() && lane.state() == HostRollout.State.STAGING) {
                active.add(lane.name());
            }
        }
        return active;
    }

    /** Returns the hosts that have started, regardless of the outcome. */
    List<String> begun() {
        return run.lanes().stream()
                .filter(HostRolloutValue::released)
                .map(HostRolloutValue::name)
                .toList();
    }

    /** Returns the host names in update order. */
    List<String> order() {
        return run.lanes().stream().map(HostRolloutValue::name).toList();
    }
}
