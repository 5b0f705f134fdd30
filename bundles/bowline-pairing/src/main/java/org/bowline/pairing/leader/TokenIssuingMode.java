package org.bowline.pairing.leader;

import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.group.Attempt;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Entry;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Member;
import org.bowline.api.group.Precondition;
import org.bowline.api.group.Slice;
import org.bowline.api.group.Takeover;
import org.bowline.api.identity.HostFacts;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.IpLiteral;
import org.bowline.api.pairing.LeaderView;
import org.bowline.api.pairing.TokenView;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.pairing.state.LinkEligibility;
import org.bowline.pairing.state.PairingServices;
import org.bowline.pairing.state.PairingSliceValue;
import org.bowline.pairing.token.PairingToken;
import org.bowline.pairing.token.TokenCodec;
import org.bowline.pairing.token.TokenIssuer;
import org.bowline.pairing.token.TokenIssuer.IssuedToken;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts and stops token generation, keeps a valid token available, and removes admitted hosts that never confirm.
 * Leadership is stored in the replicated log, so it survives a restart.
 */
public final class TokenIssuingMode {
    /** How long an admitted host has to confirm its link. */
    static final Duration CONFIRM_TIMEOUT = Duration.ofSeconds(60);

    private static final Logger LOG = LoggerFactory.getLogger(TokenIssuingMode.class);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(5);

    private record Unconfirmed(HostId host, long revision) {}

    private final PairingServices services;
    private final LinkEligibility eligibility;
    private final TokenIssuer tokens;
    private final MemberAdmission admission;
    private final IncomingLinks incoming;
    private final Slice<PairingSliceValue> facts;
    private final String ownKey;

    // Accessed only by the reconcile thread.
    private final Map<Unconfirmed, Long> unconfirmed = new HashMap<>(); // when this agent first saw each entry
    private String lastTokenId = "";

    public TokenIssuingMode(
            PairingServices services,
            LinkEligibility eligibility,
            TokenIssuer tokens,
            MemberAdmission admission,
            IncomingLinks incoming) {
        this.services = services;
        this.eligibility = eligibility;
        this.tokens = tokens;
        this.admission = admission;
        this.incoming = incoming;
        this.facts = services.group().slice(PairingSliceValue.SLICE, PairingSliceValue.class);
        this.ownKey = PairingSliceValue.leader(services.self());
    }

    /** @param reachedAt the address to list first in the token, if it belongs to this host */
    public LeaderView view(Optional<Reason> cannotStart, int following, String reachedAt) {
        boolean leads = eligibility.leads();
        return new LeaderView(
                leads,
                eligibility.issuesTokens()
                        ? Optional.of(toView(tokens.current(this::template), reachedAt))
                        : Optional.empty(),
                cannotStart,
                eligibility.cannotStop(),
                eligibility.cannotTakeOver(),
                eligibility.group().claim().map(claim -> challenge(claim, following)),
                leads ? incoming.all() : List.of());
    }

    /** Returns a token with enough lifetime left to be pasted on another host. */
    public TokenView tokenToPaste(String reachedAt) throws RefusedException {
        if (!eligibility.issuesTokens()) {
            throw new RefusedException(Refusal.NOT_LEADING, "This host is not generating tokens");
        }
        return toView(tokens.toPaste(this::template), reachedAt);
    }

    /** Parses a pasted token, and refuses it if it was issued with this host's key. */
    public PairingToken read(String text) throws RefusedException {
        PairingToken token = new TokenCodec().read(text);
        if (token.issuer().equals(services.self())) {
            boolean known = tokens.find(token.id()).isPresent();
            throw new RefusedException(
                    Refusal.TOKEN_OWN, token.describeIssuer(services.host().facts(), known));
        }
        return token;
    }

    private LeaderView.Challenge challenge(Takeover claim, int following) {
        GroupView view = eligibility.group();
        String address = view.member(claim.by())
                .flatMap(member -> member.facts().addresses().stream().findFirst())
                .orElse("");
        return new LeaderView.Challenge(
                claim.by(),
                view.name(claim.by()),
                address,
                claim.generation(),
                following,
                view.members().size() - 1);
    }

    private Change putOwn() {
        return facts.put(ownKey, new PairingSliceValue(services.self()));
    }

    /** Commits this host's leader entry. Does nothing if the host is already a leader. */
    private void lead(List<Change> changes, List<Precondition> preconditions, Actor actor) throws IOException {
        try {
            services.group().commit(new Commit(changes, preconditions, actor));
        } catch (RefusedException e) {
            if (e.refusal() != Refusal.STALE_REVISION || !eligibility.leads()) {
                throw e;
            }
        }
    }

    /** Makes this host a leader, unless a concurrent change has already done so. */
    public void start(Actor actor) throws IOException {
        lead(List.of(putOwn()), List.of(facts.absent(ownKey)), actor);
        LOG.info("Started token generation, as requested by {}; this host is now the leader", actor.name());
    }

    /**
     * Stops token generation. Every admission rewrites the leader entry, so a concurrent admission causes the commit to
     * fail with a conflict. The retry is then refused because the leader now has a follower.
     */
    public void stop(Actor actor) throws IOException {
        Attempt.retryOnConflict(() -> {
            Entry<PairingSliceValue> leading = eligibility
                    .leading()
                    .orElseThrow(() -> new RefusedException(Refusal.NOT_LEADING, "This host is not generating tokens"));
            RefusedException.throwIf(eligibility.cannotStop());
            return services.group()
                    .commit(new Commit(
                            List.of(facts.remove(ownKey)), List.of(facts.unchanged(ownKey, leading)), actor));
        });
        tokens.stop();
        LOG.info("Stopped token generation, as requested by {}; the current token is now invalid", actor.name());
    }

    /**
     * Makes this host the leader, replacing any leaders that are no longer voters, for example after a takeover. The
     * commit requires their entries to be unchanged. A failed commit is retried in the next round.
     */
    public void replaceLostLeaders(Actor actor) {
        Map<String, Entry<PairingSliceValue>> all =
                facts.all(); // read this first, so that the view lists any new leader as a voter
        GroupView view = eligibility.group();
        if (!view.voters().equals(Set.of(services.self())) || view.challenge().isPresent()) {
            return;
        }
        List<Change> changes = new ArrayList<>();
        List<Precondition> preconditions = new ArrayList<>();
        all.forEach((key, entry) -> {
            boolean lost = !view.voters().contains(entry.value().host());
            if (key.startsWith(PairingSliceValue.LEADER) && lost) {
                changes.add(facts.remove(key));
                preconditions.add(facts.unchanged(key, entry));
            }
        });
        if (changes.isEmpty()) {
            return;
        }
        changes.add(putOwn());
        try {
            lead(changes, preconditions, actor);
        } catch (IOException e) {
            LOG.debug("Cannot replace the lost leaders yet; will retry", e);
        }
    }

    /**
     * Performs the leader's periodic work and returns the delay until the next round.
     *
     * @param renewed called if the current token has changed since the last round
     */
    public Duration round(Runnable renewed) {
        replaceLostLeaders(Actor.SYSTEM); // the agent may have stopped in the middle of a takeover
        if (eligibility.shouldLead() && !leadAsControlPlane()) {
            return RETRY_DELAY;
        }
        if (!eligibility.leads() || eligibility.group().challenge().isPresent()) {
            tokens.stopUnless(eligibility::issuesTokens);
            unconfirmed.clear();
            return ReconcileLoop.IDLE;
        }
        return ReconcileLoop.min(renewToken(renewed), expelUnconfirmed());
    }

    private Duration renewToken(Runnable renewed) {
        if (!eligibility.issuesTokens()) {
            tokens.stopUnless(eligibility::issuesTokens);
            return ReconcileLoop.IDLE;
        }
        IssuedToken issued = tokens.current(this::template);
        if (!issued.token().id().equals(lastTokenId)) {
            lastTokenId = issued.token().id();
            renewed.run();
        }
        return tokens.remaining(issued);
    }

    /**
     * Makes this control-plane node a leader automatically, and returns whether that succeeded. The commit requires
     * that the cluster is unchanged and that this host is not a leader yet.
     */
    private boolean leadAsControlPlane() {
        List<Precondition> preconditions =
                List.of(facts.absent(ownKey), eligibility.usage().unchanged());
        try {
            services.group().commit(new Commit(List.of(putOwn()), preconditions, Actor.SYSTEM));
            LOG.info("This host is now a leader because it is a control-plane node");
            return true;
        } catch (IOException e) {
            LOG.debug("Cannot make this control-plane node a leader yet; will retry", e);
            return false;
        }
    }

    private Duration expelUnconfirmed() {
        long now = services.nanos().getAsLong();
        Set<Unconfirmed> seen = new HashSet<>();
        facts.all().forEach((key, entry) -> {
            if (key.startsWith(PairingSliceValue.JOINING)) {
                seen.add(new Unconfirmed(entry.value().host(), entry.revision()));
            }
        });
        unconfirmed.keySet().retainAll(seen);
        Duration next = ReconcileLoop.IDLE;
        for (Unconfirmed one : seen) {
            Duration left = CONFIRM_TIMEOUT.minusNanos(now - unconfirmed.computeIfAbsent(one, key -> now));
            if (left.isNegative() || left.isZero()) {
                left = expel(one.host());
            }
            next = ReconcileLoop.min(left, next);
        }
        return next;
    }

    private Duration expel(HostId host) {
        long link = eligibility.group().member(host).map(Member::link).orElse(0L);
        try {
            admission.expel(host, link, Actor.SYSTEM);
            String detail = "The host did not confirm the link within " + CONFIRM_TIMEOUT.toSeconds() + " s";
            incoming.failed(host, new Reason(Refusal.PAIRING_INTERRUPTED, detail));
            LOG.info("Removed {} because it did not confirm its link", host);
            return ReconcileLoop.IDLE;
        } catch (IOException e) {
            LOG.warn(
                    "Cannot remove the unconfirmed host {}; retrying in {} s: {}",
                    host,
                    RETRY_DELAY.toSeconds(),
                    e.getMessage());
            return RETRY_DELAY;
        }
    }

    private TokenView toView(IssuedToken issued, String reachedAt) {
        Duration left = tokens.remaining(issued);
        IssuedToken named = ownAddress(reachedAt)
                .map(address -> tokens.withFirstAddress(issued, address))
                .orElse(issued);
        return new TokenView(
                named.text(),
                named.token().addresses(),
                services.clock().instant().plus(left),
                left);
    }

    /** Returns the given address as it is written in tokens, or empty if it does not belong to this host. */
    private Optional<String> ownAddress(String address) {
        Optional<InetAddress> parsed = IpLiteral.parse(address);
        return services.host().facts().addresses().stream()
                .filter(own -> parsed.isPresent() && IpLiteral.parse(own).equals(parsed))
                .findFirst();
    }

    /** Returns the template for a new token. {@link TokenIssuer} adds the id and the one-time password. */
    private PairingToken template() {
        HostFacts own = services.host().facts();
        Map<String, Integer> ports = new LinkedHashMap<>();
        own.endpoints().forEach(endpoint -> ports.putIfAbsent(endpoint.transport(), endpoint.port()));
        return new PairingToken(own.addresses(), ports, eligibility.group().id(), "", services.self(), new byte[0]);
    }
}
