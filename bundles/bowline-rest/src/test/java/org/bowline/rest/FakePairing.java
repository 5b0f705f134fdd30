package org.bowline.rest;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.operation.Operation.Status;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.pairing.HostRow.Cell;
import org.bowline.api.pairing.LeaderView;
import org.bowline.api.pairing.LinkPreview;
import org.bowline.api.pairing.LinkView;
import org.bowline.api.pairing.Pairing;
import org.bowline.api.pairing.ReachabilityCheck;
import org.bowline.api.pairing.TokenView;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;

/** A fake of the pairing module that records each action and its actor. */
public final class FakePairing implements Pairing {
    static final HostId SELF = new HostId("a".repeat(26));
    static final HostId OTHER = new HostId("b".repeat(26));
    static final String TOKEN = "dGhlIHRva2Vu";

    final List<String> acts = new CopyOnWriteArrayList<>();
    final List<Runnable> watchers = new CopyOnWriteArrayList<>();
    final List<LinkView.Operation> operations = new CopyOnWriteArrayList<>();
    final List<LeaderView.Joining> joining = new CopyOnWriteArrayList<>();
    final List<HostRow> rows = new CopyOnWriteArrayList<>(List.of(row(SELF, true)));

    volatile boolean leading;
    volatile Optional<LeaderView.Challenge> challenge = Optional.empty();
    volatile Optional<Long> leaderLost = Optional.empty();
    volatile Optional<Reason> planRefused = Optional.empty();
    volatile Optional<RuntimeException> breaks = Optional.empty();

    static HostRow row(HostId id, boolean self) {
        Cell green = new Cell("synced", 100, "", "");
        return new HostRow(
                id,
                "host-" + id.value().charAt(0),
                List.of("192.0.2.7"),
                5080,
                self,
                Optional.empty(),
                HostRow.Status.READY,
                green,
                new Cell("healthy", 100, "", ""),
                "0.1.0",
                Optional.of(Instant.EPOCH),
                self,
                Optional.empty(),
                Optional.of(new HostRow.Moved(List.of("192.0.2.6"), List.of("192.0.2.7"), Instant.EPOCH)),
                Optional.empty(),
                Optional.of(new Reason(Refusal.HOST_REACHABLE, "The host is reachable")),
                Optional.empty());
    }

    /** Sets the time of last contact with this host. */
    void setLastContact(Instant at) {
        HostRow previous = rows.get(0);
        rows.set(
                0,
                new HostRow(
                        previous.id(),
                        previous.name(),
                        previous.addresses(),
                        previous.uiPort(),
                        previous.leader(),
                        previous.role(),
                        previous.status(),
                        previous.content(),
                        previous.health(),
                        previous.version(),
                        Optional.of(at),
                        previous.self(),
                        Optional.empty(),
                        previous.moved(),
                        previous.cannotUnlink(),
                        previous.cannotForget(),
                        Optional.empty()));
    }

    void end(Status status) {
        LinkView.Operation now = operations.get(0);
        operations.set(0, new LinkView.Operation(now.id(), now.leader(), status, now.steps(), now.reason()));
        changed();
    }

    void changed() {
        watchers.forEach(Runnable::run);
    }

    @Override
    public LeaderView leader() {
        boolean now = leading; // read once, because a test may change it concurrently
        Optional<TokenView> token = now
                ? Optional.of(new TokenView(TOKEN, List.of("192.0.2.7"), Instant.EPOCH, Duration.ofSeconds(90)))
                : Optional.empty();
        return new LeaderView(
                now,
                token,
                Optional.empty(),
                Optional.empty(),
                Optional.of(new Reason(Refusal.LEADER_REACHABLE, "The leader is reachable")),
                challenge,
                joining);
    }

    /** Embeds the address that the client used in the token, so that tests can check it. */
    @Override
    public LeaderView leader(String reachedAt) {
        LeaderView usual = leader();
        return new LeaderView(
                usual.leading(),
                usual.token().map(token -> withAddress(token, reachedAt)),
                usual.cannotStart(),
                usual.cannotStop(),
                usual.cannotTakeOver(),
                usual.challenge(),
                usual.joining());
    }

    private static TokenView withAddress(TokenView token, String address) {
        return new TokenView(token.text(), List.of(address), token.expiresAt(), token.left());
    }

    @Override
    public LeaderView startLeading(Actor actor) {
        acts.add("start by " + actor.name() + " through " + actor.via());
        leading = true;
        changed();
        return leader();
    }

    @Override
    public LeaderView stopLeading(Approval approval, Actor actor) {
        acts.add("stop");
        leading = false;
        changed();
        return leader();
    }

    @Override
    public LinkView link() {
        Optional<Long> lost = leaderLost; // read once, because a test may change it concurrently
        return new LinkView(
                lost.isPresent(),
                lost.map(seconds -> OTHER),
                Optional.empty(),
                Optional.empty(),
                lost,
                operations.stream().findFirst(),
                operations);
    }

    @Override
    public LinkPreview preview(String token) throws IOException {
        acts.add("preview " + token);
        return new LinkPreview(
                OTHER,
                "other",
                "192.0.2.8",
                "group",
                1,
                Duration.ofSeconds(60),
                List.of(new LinkPreview.Check("Reachable", "both ways", Optional.empty())),
                List.of(),
                List.of());
    }

    @Override
    public LinkView.Operation link(String token, Actor actor) throws IOException {
        if (token.isEmpty()) {
            throw new RefusedException(Refusal.TOKEN_EMPTY, "Nothing was pasted");
        }
        acts.add("link " + token);
        LinkView.Step step = new LinkView.Step("Ask", Status.IN_PROGRESS, Instant.EPOCH);
        var started = new LinkView.Operation(
                "op" + (operations.size() + 1),
                "192.0.2.8",
                Status.PENDING,
                new ArrayList<>(List.of(step)),
                Optional.empty());
        operations.add(0, started);
        changed();
        return started;
    }

    @Override
    public void unlink(Approval approval, Actor actor) throws IOException {
        acts.add("unlink self");
    }

    @Override
    public void newIdentity(Approval approval, Actor actor) {
        acts.add("new identity");
    }

    @Override
    public void unlink(HostId follower, Approval approval, Actor actor) throws IOException {
        acts.add("unlink " + follower);
    }

    @Override
    public void forget(HostId follower, Approval approval, Actor actor) {
        acts.add("forget " + follower);
    }

    @Override
    public LeaderView takeOver(Approval approval, Actor actor) {
        acts.add("take over by " + actor.name());
        leading = true;
        return leader();
    }

    @Override
    public LinkView yield(Approval approval, Actor actor) throws IOException {
        if (challenge.isEmpty()) {
            throw new RefusedException(Refusal.NOT_CHALLENGED, "No host has taken over");
        }
        acts.add("yield by " + actor.name());
        return link();
    }

    @Override
    public Plan plan(Pairing.Action action, Optional<HostId> host) {
        String on = host.map(HostId::value).orElse("this host");
        Plan.Builder plan = Plan.titled(action.name().toLowerCase(Locale.ROOT).replace('_', '-'))
                .change(on, "The host changes")
                .stays("Content stays");
        planRefused.ifPresent(plan::refuse);
        return plan.build();
    }

    @Override
    public ReachabilityCheck check(HostId host, Optional<String> address) throws IOException {
        if (rows.stream().noneMatch(row -> row.id().equals(host))) {
            throw new RefusedException(Refusal.HOST_UNKNOWN, "There is no " + host);
        }
        Reason unreachable = new Reason(Refusal.PEER_UNREACHABLE, "Connection refused");
        return new ReachabilityCheck(
                host,
                List.of(
                        new ReachabilityCheck.ConnectionAttempt(
                                "tls " + address.orElse("192.0.2.7") + ":5082", 3, Optional.empty()),
                        new ReachabilityCheck.ConnectionAttempt("ssh 192.0.2.7:5022", 1, Optional.of(unreachable))),
                "The host is a member");
    }

    @Override
    public void changeAddresses(HostId host, List<String> addresses, Actor actor) throws IOException {
        throw new RefusedException(Refusal.ADDRESS_FIXED, host + " is linked; asked for " + addresses.size());
    }

    @Override
    public List<HostRow> hosts() {
        breaks.ifPresent(cause -> {
            throw cause;
        });
        return List.copyOf(rows);
    }

    @Override
    public Subscription watch(Runnable changed) {
        watchers.add(changed);
        return () -> watchers.remove(changed);
    }

    @Override
    public LinkView.Operation link(String name, byte[] secret, Endpoint leader, HostId pin, Actor actor) {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean isConfirmed() {
        return true;
    }
}
