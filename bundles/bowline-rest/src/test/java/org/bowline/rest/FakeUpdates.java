package org.bowline.rest;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.content.Digest;
import org.bowline.api.identity.HostId;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.bowline.api.update.HostRollout;
import org.bowline.api.update.Inventory;
import org.bowline.api.update.ReleaseView;
import org.bowline.api.update.RolloutView;
import org.bowline.api.update.UpdateImpact;
import org.bowline.api.update.Updates;
import org.bowline.api.update.UpdatesView;

/** A fake of the update module that records each action and its actor. */
final class FakeUpdates implements Updates {
    static final Digest RELEASE = new Digest("sha256:" + "0a".repeat(32));
    static final Digest UNSIGNED = new Digest("sha256:" + "0b".repeat(32));
    private static final String KEY = "5e".repeat(32);
    private static final Instant THEN = Instant.parse("2026-11-25T04:30:00Z");

    final List<String> acts = new CopyOnWriteArrayList<>();
    final List<Runnable> watchers = new CopyOnWriteArrayList<>();
    private final List<UpdatesView.HistoryEntry> history = new CopyOnWriteArrayList<>();

    volatile Optional<RolloutView> rollout = Optional.empty();
    volatile Optional<UpdatesView.Freeze> frozen = Optional.empty();
    volatile Map<String, String> wanted = Map.of();

    void changed() {
        watchers.forEach(Runnable::run);
    }

    /** Sets the state of the rollout and of its canary. */
    void stands(RolloutView.State state, HostRollout.State canary, Optional<String> reason, Instant at) {
        RolloutView previous = rollout.orElseThrow();
        List<HostRollout> lanes = List.of(
                new HostRollout(FakePairing.OTHER, "edge-2", 0, canary, reason, at),
                new HostRollout(FakePairing.SELF, "edge-1", 1, HostRollout.State.WAITING, Optional.empty(), THEN));
        Optional<String> stopReason = reason.map(text -> "edge-2 rolled back: " + text);
        rollout = Optional.of(new RolloutView(
                previous.id(),
                previous.release(),
                previous.title(),
                state,
                stopReason,
                previous.orderedBy(),
                previous.orderedAt(),
                lanes));
        changed();
    }

    @Override
    public UpdatesView view() {
        return new UpdatesView(
                wanted,
                List.of(
                        release(RELEASE, "0.1.1", Optional.of("acme"), Optional.empty()),
                        release(
                                UNSIGNED,
                                "0.1.2",
                                Optional.empty(),
                                Optional.of(new Reason(Refusal.RELEASE_UNSIGNED, "No signature")))),
                rollout,
                List.of(new UpdatesView.Publisher("acme", KEY)),
                frozen,
                rollout.map(now -> new Reason(Refusal.ROLLOUT_UNDER_WAY, now.title())),
                List.of(
                        host(FakePairing.SELF, "edge-1", Optional.of(true), Optional.empty()),
                        host(FakePairing.OTHER, "edge-2", Optional.of(false), Optional.of("Waiting for its wave"))),
                history);
    }

    private static ReleaseView release(
            Digest digest, String version, Optional<String> signedBy, Optional<Reason> refused) {
        return new ReleaseView(
                digest,
                "bowline",
                version,
                2,
                true,
                signedBy,
                signedBy.map(name -> List.of(KEY)).orElse(List.of()),
                List.of(part(version)),
                refused);
    }

    private static ReleaseView.Part part(String version) {
        return new ReleaseView.Part(
                "bowline-content", version, Optional.empty(), Optional.of("0.1.0"), UpdateImpact.HOT);
    }

    private static UpdatesView.HostState host(
            HostId id, String name, Optional<Boolean> upToDate, Optional<String> reason) {
        Map<String, String> beyond = Map.of("bowline-content", "0.1.1");
        return new UpdatesView.HostState(id, name, "0.1.0", beyond, upToDate, reason);
    }

    @Override
    public Plan plan(Digest release, Set<HostId> first) throws IOException {
        requireKnown(release);
        return Plan.titled("Roll out bowline 0.1.1")
                .change("Canary", "edge-2")
                .change("Wave 1", "edge-1", "The leader updates last")
                .build();
    }

    private static void requireKnown(Digest release) throws RefusedException {
        if (release.equals(UNSIGNED)) {
            throw new RefusedException(Refusal.RELEASE_UNSIGNED, "The release has no signature");
        }
        if (!release.equals(RELEASE)) {
            throw new RefusedException(Refusal.CONTENT_UNKNOWN, "The group has no " + release);
        }
    }

    @Override
    public Plan planRollBack() throws IOException {
        requireRollout();
        return Plan.titled("Roll back bowline 0.1.1")
                .refuse(new Reason(Refusal.NO_WAY_BACK, "The release cannot be rolled back"))
                .build();
    }

    @Override
    public Plan planRemoval(String name) throws IOException {
        return plan(RELEASE);
    }

    @Override
    public String remove(String name, Approval approval, Actor actor) {
        acts.add("remove " + name);
        return begin("r3", Optional.empty(), "removal of " + name, actor);
    }

    private void requireRollout() throws RefusedException {
        if (rollout.isEmpty()) {
            throw new RefusedException(Refusal.NO_ROLLOUT, "No rollout has been started");
        }
    }

    @Override
    public String start(Digest release, int maxFailures, Set<HostId> first, Approval approval, Actor actor)
            throws IOException {
        approval.check(plan(release, first));
        String tolerance = maxFailures == 0 ? "" : ", may fail on " + maxFailures;
        acts.add("start by " + actor.name() + " through " + actor.via() + tolerance
                + (first.isEmpty() ? "" : ", first " + first));
        return begin("r1", Optional.of(release), "bowline 0.1.1", actor);
    }

    private String begin(String id, Optional<Digest> release, String title, Actor actor) {
        history.add(
                0,
                new UpdatesView.HistoryEntry(
                        history.size() + 1,
                        title,
                        release.map(of -> List.of(KEY)).orElse(List.of()),
                        actor,
                        THEN,
                        ""));
        rollout = Optional.of(new RolloutView(
                id, release, title, RolloutView.State.RUNNING, Optional.empty(), actor, THEN, List.of()));
        stands(RolloutView.State.RUNNING, HostRollout.State.STAGING, Optional.empty(), THEN);
        return id;
    }

    @Override
    public void pause(Actor actor) throws IOException {
        requireRollout();
        acts.add("pause by " + actor.name());
    }

    @Override
    public void resume(Actor actor) throws IOException {
        requireRollout();
        acts.add("resume by " + actor.name());
    }

    @Override
    public String rollBack(Approval approval, Actor actor) throws IOException {
        requireRollout();
        acts.add("roll back by " + actor.name());
        return begin("r2", Optional.empty(), "back from bowline 0.1.1", actor);
    }

    @Override
    public void freeze(String reason, Actor actor) {
        acts.add("freeze '" + reason + "' by " + actor.name());
        frozen = reason.isEmpty() ? Optional.empty() : Optional.of(new UpdatesView.Freeze(actor, THEN, reason));
        changed();
    }

    @Override
    public Inventory inventory(HostId host) throws IOException {
        if (!host.equals(FakePairing.SELF)) {
            throw new RefusedException(Refusal.PEER_UNREACHABLE, "Connection refused");
        }
        var failed = new Inventory.ComponentRow("org.bowline.content.Shelf", "failed", "IOException: disk full");
        var active = new Inventory.ComponentRow("org.bowline.content.Sweeper", "active", "");
        return new Inventory(List.of(
                new Inventory.BundleRow(0, "org.apache.felix.framework", "7.0.5", "active", false, List.of()),
                new Inventory.BundleRow(71, "org.bowline.content", "0.1.1", "active", true, List.of(failed, active))));
    }

    @Override
    public Subscription watch(Runnable changed) {
        watchers.add(changed);
        return () -> watchers.remove(changed);
    }
}
