package org.bowline.shell;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.operation.Operation.Status;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.pairing.LeaderView;
import org.bowline.api.pairing.LinkPreview;
import org.bowline.api.pairing.LinkView;
import org.bowline.api.pairing.Pairing;
import org.bowline.api.pairing.ReachabilityCheck;
import org.bowline.api.pairing.TokenView;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;

/** A fake pairing service whose state a test can set and inspect. */
public final class FakePairing implements Pairing {
    /** The only token that this service generates. */
    public static final String TOKEN = "ZXhhbXBsZQ==";

    public static final HostId SELF = new HostId("a".repeat(HostId.LENGTH));
    public static final HostId OTHER = new HostId("b".repeat(HostId.LENGTH));

    public final List<String> acts = new ArrayList<>();
    public final List<String> consents = new ArrayList<>();
    public volatile boolean leading;
    public volatile List<HostRow> rows = List.of(row(SELF, "alpha", true, true));
    public volatile List<LinkPreview.Check> checks =
            List.of(new LinkPreview.Check("Same OS", "debian 12", Optional.empty()));
    public volatile Optional<LinkView.Operation> last = Optional.empty();
    public volatile boolean follower;
    public volatile Optional<Long> lost = Optional.empty();
    public volatile Optional<Reason> cannotStart = Optional.empty();
    public volatile Optional<Reason> cannotLink = Optional.empty();
    public volatile Optional<Reason> cannotTakeOver = Optional.empty();
    public volatile Optional<LeaderView.Challenge> challenge = Optional.empty();
    public volatile List<ReachabilityCheck.ConnectionAttempt> tries = List.of();
    public volatile Optional<String> checkedAddress = Optional.empty();

    /** Returns the table row for a healthy host. */
    public static HostRow row(HostId id, String name, boolean leader, boolean self) {
        return new HostRow(
                id,
                name,
                List.of("192.0.2." + (self ? 1 : 2)),
                5080,
                leader,
                Optional.empty(),
                HostRow.Status.READY,
                new HostRow.Cell("synced", 100, "", ""),
                new HostRow.Cell("healthy", 100, "", ""),
                "0.1.0",
                Optional.of(Instant.parse("2026-11-24T10:00:00Z")),
                self,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** Returns a copy of the row, modified to show that the host is still leaving a deleted cluster. */
    public static HostRow deleting(HostRow row) {
        return new HostRow(
                row.id(),
                row.name(),
                row.addresses(),
                row.uiPort(),
                row.leader(),
                row.role(),
                HostRow.Status.DELETING,
                row.content(),
                row.health(),
                row.version(),
                row.lastContact(),
                row.self(),
                Optional.empty(),
                row.moved(),
                row.cannotUnlink(),
                row.cannotForget(),
                Optional.empty());
    }

    /** Returns a copy of the row, modified to show that the host has moved from the given address. */
    public static HostRow moved(HostRow row, String from) {
        return new HostRow(
                row.id(),
                row.name(),
                row.addresses(),
                row.uiPort(),
                row.leader(),
                row.role(),
                row.status(),
                row.content(),
                new HostRow.Cell("unhealthy", 100, "It moved", "Look at its network."),
                row.version(),
                row.lastContact(),
                row.self(),
                Optional.empty(),
                Optional.of(new HostRow.Moved(List.of(from), row.addresses(), Instant.parse("2026-11-24T09:00:00Z"))),
                Optional.empty(),
                Optional.of(new Reason(Refusal.HOST_REACHABLE, row.name() + " answers.")),
                Optional.empty());
    }

    @Override
    public LeaderView leader() {
        Optional<TokenView> token = leading && cannotStart.isEmpty()
                ? Optional.of(new TokenView(
                        TOKEN, List.of("192.0.2.1"), Instant.parse("2026-11-24T10:02:00Z"), Duration.ofSeconds(99)))
                : Optional.empty();
        return new LeaderView(leading, token, cannotStart, Optional.empty(), cannotTakeOver, challenge, List.of());
    }

    @Override
    public LeaderView startLeading(Actor actor) throws RefusedException {
        if (cannotStart.isPresent()) {
            throw new RefusedException(
                    cannotStart.get().refusal(), cannotStart.get().detail());
        }
        acts.add("start by " + actor.name() + " in " + actor.via());
        leading = true;
        return leader();
    }

    @Override
    public LeaderView stopLeading(Approval approval, Actor actor) throws RefusedException {
        if (rows.size() > 1) {
            throw new RefusedException(Refusal.HAS_FOLLOWERS, "beta follows.");
        }
        acts.add("stop");
        leading = false;
        return leader();
    }

    @Override
    public LinkView link() {
        return new LinkView(
                follower,
                follower ? Optional.of(OTHER) : Optional.empty(),
                cannotLink,
                Optional.empty(),
                lost,
                last,
                last.stream().toList());
    }

    @Override
    public LinkPreview preview(String token) throws RefusedException {
        if (!TOKEN.equals(token.replaceAll("\\s", ""))) {
            throw new RefusedException(
                    token.isEmpty() ? Refusal.TOKEN_EMPTY : Refusal.TOKEN_NOT_BASE64,
                    "The text has " + token.length() + " characters.");
        }
        return new LinkPreview(
                OTHER,
                "beta",
                "192.0.2.2",
                "group-1",
                3,
                Duration.ofSeconds(90),
                checks,
                List.of("1 content item"),
                List.of("the name of 1 content item"));
    }

    @Override
    public LinkView.Operation link(String token, Actor actor) {
        acts.add("link");
        follower = true;
        LinkView.Operation done = new LinkView.Operation(
                "op-1",
                "beta",
                Status.COMPLETED,
                List.of(new LinkView.Step("Prove the token", Status.COMPLETED, Instant.parse("2026-11-24T10:01:00Z"))),
                Optional.empty());
        last = Optional.of(done);
        return done;
    }

    @Override
    public void unlink(Approval approval, Actor actor) throws RefusedException {
        if (!follower) {
            throw new RefusedException(Refusal.NOT_FOLLOWER, "alpha is standalone.");
        }
        acts.add("unlink self");
        follower = false;
    }

    @Override
    public void unlink(HostId host, Approval approval, Actor actor) {
        acts.add("unlink " + host);
    }

    @Override
    public void newIdentity(Approval approval, Actor actor) {
        acts.add("new identity by " + actor.name());
    }

    @Override
    public void forget(HostId host, Approval approval, Actor actor) {
        acts.add("forget " + host);
    }

    @Override
    public LeaderView takeOver(Approval approval, Actor actor) {
        acts.add("take over by " + actor.name());
        return leader();
    }

    @Override
    public LinkView yield(Approval approval, Actor actor) {
        acts.add("yield");
        return link();
    }

    @Override
    public Plan plan(Pairing.Action action, Optional<HostId> host) {
        String name = rows.get(rows.size() - 1).name();
        Plan.Builder plan = Plan.titled(action.name())
                .change(name, "Is notified of " + action + ".")
                .stays("All content.");
        consents.forEach(consent -> plan.consent(consent, "A risk"));
        refusal(action, host).ifPresent(plan::refuse);
        return plan.build();
    }

    private Optional<Reason> refusal(Pairing.Action action, Optional<HostId> host) {
        return switch (action) {
            case UNLINK ->
                host.isPresent() || follower
                        ? Optional.empty()
                        : Optional.of(new Reason(Refusal.NOT_FOLLOWER, "alpha is standalone."));
            case FORGET ->
                rows.stream()
                        .filter(row -> host.filter(row.id()::equals).isPresent())
                        .findFirst()
                        .flatMap(HostRow::cannotForget);
            case TAKE_OVER -> cannotTakeOver;
            case YIELD ->
                challenge.isPresent()
                        ? Optional.empty()
                        : Optional.of(new Reason(Refusal.NOT_CHALLENGED, "alpha leads."));
            case STOP_LEADING -> cannotStop();
            case NEW_IDENTITY -> Optional.empty();
        };
    }

    private Optional<Reason> cannotStop() {
        if (!leading) {
            return Optional.of(new Reason(Refusal.NOT_LEADING, "alpha does not lead."));
        }
        return rows.size() > 1 ? Optional.of(new Reason(Refusal.HAS_FOLLOWERS, "beta follows.")) : Optional.empty();
    }

    @Override
    public ReachabilityCheck check(HostId host, Optional<String> address) {
        checkedAddress = address;
        return new ReachabilityCheck(host, tries, "beta follows alpha.");
    }

    @Override
    public void changeAddresses(HostId host, List<String> addresses, Actor actor) throws RefusedException {
        throw new RefusedException(Refusal.ADDRESS_FIXED, "The addresses cannot be changed.");
    }

    @Override
    public List<HostRow> hosts() {
        return rows;
    }

    @Override
    public Subscription watch(Runnable changed) {
        return () -> {};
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
