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
 * Starts and stops this host's leading, keeps a valid token shown, and removes hosts that were admitted and never
 * confirmed. The group's log says whether it leads, so it leads again after a restart.
 */
public final class TokenIssuingMode {
    /** How long an admitted host has to confirm. */
    static final Duration TO_CONFIRM = Duration.ofSeconds(60);

    private static final Logger LOG = LoggerFactory.getLogger(TokenIssuingMode.class);
    private static final Duration SOON = Duration.ofSeconds(5);

    private record Unconfirmed(HostId host, long revision) {}

    private final PairingServices services;
    private final LinkEligibility eligibility;
    private final TokenIssuer tokens;
    private final MemberAdmission admission;
    private final IncomingLinks incoming;
    private final Slice<PairingSliceValue> facts;
    private final String ownKey;

    // Used by the rounds alone.
    private final Map<Unconfirmed, Long> unconfirmed = new HashMap<>(); // since when this process knows of them
    private String shownLast = "";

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

    /** @param reachedAt the address that the token names first, if it is one of this host's */
    public LeaderView view(Optional<Reason> cannotStart, int following, String reachedAt) {
        boolean leads = eligibility.leads();
        return new LeaderView(
                leads,
                eligibility.issuesTokens()
                        ? Optional.of(shown(tokens.current(this::template), reachedAt))
                        : Optional.empty(),
                cannotStart,
                eligibility.cannotStop(),
                eligibility.cannotTakeOver(),
                eligibility.group().claim().map(claim -> challenge(claim, following)),
                leads ? incoming.all() : List.of());
    }

    /** The token for somebody who carries it to another host now. */
    public TokenView tokenToPaste(String reachedAt) throws RefusedException {
        if (!eligibility.issuesTokens()) {
            throw new RefusedException(Refusal.NOT_LEADING, "No token is shown on this host");
        }
        return shown(tokens.toPaste(this::template), reachedAt);
    }

    /** Reads a pasted token, and refuses one that has this host's key. */
    public PairingToken read(String text) throws RefusedException {
        PairingToken token = new TokenCodec().read(text);
        if (token.issuer().equals(services.self())) {
            boolean known = tokens.find(token.id()).isPresent();
            throw new RefusedException(
                    Refusal.TOKEN_OWN, token.whoMade(services.host().facts(), known));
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

    /** Commits that this host leads; no effect if it does already. */
    private void lead(List<Change> changes, List<Precondition> preconditions, Actor actor) throws IOException {
        try {
            services.group().commit(new Commit(changes, preconditions, actor));
        } catch (RefusedException e) {
            if (e.refusal() != Refusal.STALE_REVISION || !eligibility.leads()) {
                throw e;
            }
        }
    }

    /** Precondition: nobody made this host a leader meanwhile. */
    public void start(Actor actor) throws IOException {
        lead(List.of(putOwn()), List.of(facts.absent(ownKey)), actor);
        LOG.info("This host leads now and generates tokens, by {}", actor.name());
    }

    /**
     * Precondition: this host leads with the entry that was read, which every admission rewrites. If a host was
     * admitted at the same moment, that is the reason to refuse it.
     */
    public void stop(Actor actor) throws IOException {
        Attempt.untilFresh(() -> {
            Entry<PairingSliceValue> leading = eligibility
                    .leading()
                    .orElseThrow(() -> new RefusedException(Refusal.NOT_LEADING, "It generates no tokens"));
            RefusedException.throwIf(eligibility.cannotStop());
            return services.group()
                    .commit(new Commit(
                            List.of(facts.remove(ownKey)), List.of(facts.unchanged(ownKey, leading)), actor));
        });
        tokens.stop();
        LOG.info("This host leads no more, by {}; its token is dead", actor.name());
    }

    /**
     * Leads in place of leaders that do not decide here any more, as after a takeover. If it cannot be done now, the
     * next round does it.
     *
     * <p>Preconditions: their entries, as they were read.
     */
    public void replaceLostLeaders(Actor actor) {
        Map<String, Entry<PairingSliceValue>> all = facts.all(); // first: who leads by then is a voter below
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
            LOG.debug("This host leads a little later", e);
        }
    }

    /**
     * One round of what a leader keeps in order; answers the time until the next is due.
     *
     * @param renewed called if another token is shown than in the last round
     */
    public Duration round(Runnable renewed) {
        replaceLostLeaders(Actor.SYSTEM); // the agent may have been stopped while it took over
        if (eligibility.isToLead() && !leadAsControlPlane()) {
            return SOON;
        }
        if (!eligibility.leads() || eligibility.group().challenge().isPresent()) {
            tokens.stopUnless(eligibility::issuesTokens);
            unconfirmed.clear();
            return ReconcileLoop.IDLE;
        }
        return ReconcileLoop.sooner(renewToken(renewed), expelUnconfirmed());
    }

    private Duration renewToken(Runnable renewed) {
        if (!eligibility.issuesTokens()) {
            tokens.stopUnless(eligibility::issuesTokens);
            return ReconcileLoop.IDLE;
        }
        IssuedToken issued = tokens.current(this::template);
        if (!issued.token().id().equals(shownLast)) {
            shownLast = issued.token().id();
            renewed.run();
        }
        return tokens.left(issued);
    }

    /**
     * A control-plane node leads without a click; whether it does now.
     *
     * <p>Preconditions: the cluster is as it was, and this host does not lead yet.
     */
    private boolean leadAsControlPlane() {
        List<Precondition> preconditions =
                List.of(facts.absent(ownKey), eligibility.usage().unchanged());
        try {
            services.group().commit(new Commit(List.of(putOwn()), preconditions, Actor.SYSTEM));
            LOG.info("This host is a control-plane node: it leads now");
            return true;
        } catch (IOException e) {
            LOG.debug("This host leads a little later", e);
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
            Duration left = TO_CONFIRM.minusNanos(now - unconfirmed.computeIfAbsent(one, key -> now));
            if (left.isNegative() || left.isZero()) {
                left = expel(one.host());
            }
            next = ReconcileLoop.sooner(left, next);
        }
        return next;
    }

    private Duration expel(HostId host) {
        long link = eligibility.group().member(host).map(Member::link).orElse(0L);
        try {
            admission.expel(host, link, Actor.SYSTEM);
            String detail = "It did not confirm within " + TO_CONFIRM.toSeconds() + " s";
            incoming.failed(host, new Reason(Refusal.PAIRING_INTERRUPTED, detail));
            LOG.info("{} never confirmed its link and was taken out again", host);
            return ReconcileLoop.IDLE;
        } catch (IOException e) {
            LOG.warn(
                    "{} never confirmed and cannot be taken out now; trying again in {} s: {}",
                    host,
                    SOON.toSeconds(),
                    e.getMessage());
            return SOON;
        }
    }

    private TokenView shown(IssuedToken issued, String reachedAt) {
        Duration left = tokens.left(issued);
        IssuedToken named = ownAddress(reachedAt)
                .map(address -> tokens.naming(issued, address))
                .orElse(issued);
        return new TokenView(
                named.text(),
                named.token().addresses(),
                services.clock().instant().plus(left),
                left);
    }

    /** The address of this host that is meant, as the token spells it; empty if there is none. */
    private Optional<String> ownAddress(String address) {
        Optional<InetAddress> wanted = IpLiteral.parse(address);
        return services.host().facts().addresses().stream()
                .filter(own -> wanted.isPresent() && IpLiteral.parse(own).equals(wanted))
                .findFirst();
    }

    /** What a new token is made of; {@link TokenIssuer} adds id and one-time password. */
    private PairingToken template() {
        HostFacts own = services.host().facts();
        Map<String, Integer> ports = new LinkedHashMap<>();
        own.endpoints().forEach(endpoint -> ports.putIfAbsent(endpoint.transport(), endpoint.port()));
        return new PairingToken(own.addresses(), ports, eligibility.group().id(), "", services.self(), new byte[0]);
    }
}
