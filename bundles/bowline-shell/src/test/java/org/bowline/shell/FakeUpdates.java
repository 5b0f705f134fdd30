package org.bowline.shell;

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

/** A fake update service whose state a test can set and inspect. */
public final class FakeUpdates implements Updates {
    private static final String KEY = "5e".repeat(32);
    private static final Instant THEN = Instant.parse("2026-11-25T04:30:00Z");

    public final List<String> acts = new CopyOnWriteArrayList<>();
    public final List<Runnable> watchers = new CopyOnWriteArrayList<>();
    public volatile List<ReleaseView> releases = List.of();
    public volatile Optional<RolloutView> rollout = Optional.empty();
    public volatile Optional<UpdatesView.Freeze> frozen = Optional.empty();
    public volatile Optional<Reason> refused = Optional.empty();
    public volatile List<UpdatesView.HistoryEntry> history = List.of();

    /** Runs each time a rollback is planned. */
    public volatile Runnable planned = () -> {};

    /** Returns a release whose digest consists of a single repeated hex digit. */
    public static ReleaseView release(String letter, String version, Optional<Reason> refused) {
        return new ReleaseView(
                FakeContent.digest(letter),
                "bowline",
                version,
                2,
                true,
                refused.isEmpty() ? Optional.of("acme") : Optional.empty(),
                List.of(KEY),
                List.of(
                        new ReleaseView.Part(
                                "bowline-content", version, Optional.empty(), Optional.of("0.1.0"), UpdateImpact.HOT),
                        new ReleaseView.Part(
                                "bowline-transport-ssh",
                                version,
                                Optional.of("bowline-transport-tls"),
                                Optional.empty(),
                                UpdateImpact.WARM)),
                refused);
    }

    /** Returns a release that this host has not inspected yet. */
    public static ReleaseView pending(String letter) {
        return new ReleaseView(
                FakeContent.digest(letter),
                "",
                "",
                0,
                true,
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.of(new Reason(Refusal.CONTENT_NOT_HERE, "The release is still syncing")));
    }

    /** Returns a rollout history entry. */
    public static UpdatesView.HistoryEntry ordered(long number, String title, String outcome) {
        Actor ann = new Actor("ann", "rest");
        return new UpdatesView.HistoryEntry(number, title, List.of(KEY), ann, THEN, outcome);
    }

    /** Sets the state of the rollout with the given id. The canary is the host named beta. */
    public void setRollout(String id, RolloutView.State state, HostRollout.State canary, Optional<String> reason) {
        HostRollout other = new HostRollout(FakePairing.OTHER, "beta", 0, canary, reason, THEN);
        HostRollout.State own = canary == HostRollout.State.DONE ? HostRollout.State.DONE : HostRollout.State.WAITING;
        HostRollout self = new HostRollout(FakePairing.SELF, "alpha", 1, own, Optional.empty(), THEN);
        rollout = Optional.of(new RolloutView(
                id,
                Optional.of(FakeContent.digest("a")),
                "bowline 0.1.1",
                state,
                reason.map(text -> "beta rolled back: " + text),
                new Actor("ann", "rest"),
                THEN,
                List.of(other, self)));
        watchers.forEach(Runnable::run);
    }

    @Override
    public UpdatesView view() {
        return new UpdatesView(
                Map.of("bowline-content", "0.1.1"),
                releases,
                rollout,
                List.of(new UpdatesView.Publisher("acme", KEY)),
                frozen,
                Optional.empty(),
                List.of(
                        host(FakePairing.SELF, "alpha", Optional.of(true)),
                        host(FakePairing.OTHER, "beta", Optional.empty())),
                history);
    }

    private static UpdatesView.HostState host(HostId id, String name, Optional<Boolean> upToDate) {
        Map<String, String> beyond = Map.of("bowline-pairing", "0.1.2", "bowline-content", "0.1.1");
        return new UpdatesView.HostState(id, name, "0.1.0", beyond, upToDate, Optional.empty());
    }

    @Override
    public Plan plan(Digest release, Set<HostId> first) {
        ReleaseView found = releases.stream()
                .filter(one -> one.digest().equals(release))
                .findFirst()
                .get();
        return plan("bowline " + found.version(), found.parts(), found.refused().or(() -> refused));
    }

    private Plan plan(String title, List<ReleaseView.Part> parts, Optional<Reason> refused) {
        Plan.Builder plan =
                Plan.titled(title).basedOn(rollout.map(RolloutView::id).orElse(""));
        parts.forEach(part -> plan.change(part.feature(), part.describeChange()));
        plan.section("Rollout order").change("Canary", "beta", "Unreachable").change("Wave 1", "alpha");
        refused.ifPresent(plan::refuse);
        return plan.stays("All content.").build();
    }

    @Override
    public Plan planRollBack() throws IOException {
        if (rollout.isEmpty()) {
            throw new RefusedException(Refusal.NO_ROLLOUT, "There have been no rollouts.");
        }
        Optional<String> none = Optional.empty();
        Plan plan = plan(
                "back from bowline 0.1.1",
                List.of(
                        new ReleaseView.Part(
                                "bowline-transport-ssh", "", none, Optional.of("0.1.1"), UpdateImpact.WARM),
                        new ReleaseView.Part("bowline-transport-tls", "0.1.0", none, none, UpdateImpact.WARM)),
                refused);
        planned.run();
        return plan;
    }

    @Override
    public String start(Digest release, int maxFailures, Set<HostId> first, Approval approval, Actor actor) {
        String suffix = maxFailures == 0 ? "" : ", may fail on " + maxFailures;
        acts.add("start " + release.hex().charAt(0) + " by " + actor.name() + suffix);
        return begin();
    }

    @Override
    public Plan planRemoval(String name) {
        return plan("removal of " + name, List.of(), refused);
    }

    @Override
    public String remove(String name, Approval approval, Actor actor) {
        acts.add("remove " + name);
        return begin();
    }

    private String begin() {
        setRollout("r1", RolloutView.State.RUNNING, HostRollout.State.STAGING, Optional.empty());
        return "r1";
    }

    @Override
    public void pause(Actor actor) {
        acts.add("pause by " + actor.name());
    }

    @Override
    public void resume(Actor actor) throws IOException {
        if (rollout.isEmpty()) {
            throw new RefusedException(Refusal.NO_ROLLOUT, "There have been no rollouts.");
        }
        acts.add("resume by " + actor.name());
    }

    @Override
    public String rollBack(Approval approval, Actor actor) throws IOException {
        approval.check(planRollBack());
        acts.add("roll back by " + actor.name());
        return begin();
    }

    @Override
    public void freeze(String reason, Actor actor) {
        acts.add("freeze '" + reason + "' by " + actor.name());
    }

    @Override
    public Inventory inventory(HostId host) throws IOException {
        if (!host.equals(FakePairing.SELF)) {
            throw new RefusedException(Refusal.PEER_UNREACHABLE, "No answer in 10 s.");
        }
        var failed = new Inventory.ComponentRow("Shelf", "failed", "disk full");
        var active = new Inventory.ComponentRow("Sweeper", "active", "");
        return new Inventory(List.of(
                row(0, "org.apache.felix.framework", "7.0.5", false, List.of()),
                row(71, "org.bowline.content", "0.1.1", true, List.of(failed, active))));
    }

    private static Inventory.BundleRow row(
            long id, String name, String version, boolean ours, List<Inventory.ComponentRow> components) {
        return new Inventory.BundleRow(id, name, version, "active", ours, components);
    }

    @Override
    public Subscription watch(Runnable changed) {
        watchers.add(changed);
        return () -> watchers.remove(changed);
    }
}
