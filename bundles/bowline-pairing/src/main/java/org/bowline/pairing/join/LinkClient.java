package org.bowline.pairing.join;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import java.util.function.Supplier;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.Audit;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.group.Invitation;
import org.bowline.api.group.Member;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.LinkParticipant;
import org.bowline.api.pairing.LinkPreview;
import org.bowline.api.pairing.LinkPreview.Check;
import org.bowline.api.pairing.LinkView;
import org.bowline.api.pairing.LinkView.Operation;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.pairing.join.LinkProgress.Stage;
import org.bowline.pairing.membership.GroupLeave;
import org.bowline.pairing.membership.LeaveNotice;
import org.bowline.pairing.state.LinkEligibility;
import org.bowline.pairing.state.LinkRules;
import org.bowline.pairing.state.PairingServices;
import org.bowline.pairing.token.PairingToken;
import org.bowline.pairing.wire.PairingMessages;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The joining host's side of a link. Previews a token and uses it to link this host. Only one link runs at a time, on
 * the {@code bowline-link} thread.
 */
public final class LinkClient implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(LinkClient.class);

    private static final String JOIN = "link.join";
    private static final int MAX_RUNS = 20;
    private static final int MAX_OFFER = 1 << 20; // bytes

    /** The invitation, and the endpoint of the leader that issued it. */
    private record Admitted(Invitation invitation, Endpoint leader) {}

    private final PairingServices services;
    private final GroupLeave groupLeave;
    private final LinkEligibility eligibility;
    private final LeaderRediscovery lostLeader;
    private final Supplier<List<LinkParticipant>> participants;
    private final Runnable changed;
    private final ThreadFactory threads;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final JoinAcknowledgement confirmation;
    private final Deque<LinkProgress> runs = new ArrayDeque<>(); // guarded by itself

    public LinkClient(
            PairingServices services,
            GroupLeave groupLeave,
            Supplier<List<LinkParticipant>> participants,
            Runnable changed,
            ThreadFactory threads) {
        this.services = services;
        this.groupLeave = groupLeave;
        this.eligibility = new LinkEligibility(services);
        this.lostLeader = new LeaderRediscovery(services, eligibility);
        this.participants = participants;
        this.changed = changed;
        this.threads = threads;
        this.confirmation = new JoinAcknowledgement(services, groupLeave, closed);
    }

    public boolean isRunning() {
        return runs().stream().anyMatch(run -> !run.isFinished());
    }

    /** Returns the reason to refuse other actions if a link is in progress, or empty otherwise. */
    public Optional<Reason> running() {
        return isRunning()
                ? Optional.of(new Reason(Refusal.LINK_IN_PROGRESS, "This host is currently being linked"))
                : Optional.empty();
    }

    public LinkView view() {
        List<Operation> operations = runs().stream().map(LinkProgress::view).toList();
        return new LinkView(
                eligibility.follows(),
                eligibility.leader(),
                running().or(eligibility::cannotLink),
                eligibility.cannotUnlink(),
                eligibility.group().leaderLost().map(Duration::toSeconds),
                operations.stream().findFirst(),
                operations);
    }

    /** Returns the link attempts since the agent started, newest first. */
    public List<LinkProgress> runs() {
        synchronized (runs) {
            return List.copyOf(runs);
        }
    }

    /**
     * Returns the reason why this host cannot use the token, if any. A follower accepts a token only from its own
     * leader, and only to find that leader's new address after losing contact.
     */
    public Optional<Reason> cannotUse(PairingToken token) {
        return lostLeader.issued(token) ? Optional.empty() : eligibility.cannotLink();
    }

    public LinkPreview preview(PairingToken token) throws IOException {
        if (lostLeader.issued(token)) {
            return lostLeader.preview(token);
        }
        try (LinkClientChannel exchange = LinkClientChannel.dial(services, token)) {
            PairingMessages.Welcome welcome = exchange.hello(true);
            List<String> brings = new ArrayList<>();
            List<String> givesWay = new ArrayList<>();
            for (LinkParticipant participant : participants.get()) {
                brings.addAll(participant.contributions());
                givesWay.addAll(participant.overridden());
            }
            return new LinkPreview(
                    token.issuer(),
                    welcome.facts().name(),
                    exchange.endpoint().ip(),
                    welcome.group(),
                    welcome.members(),
                    Duration.ofMillis(welcome.leftMillis()),
                    checks(welcome, exchange.endpoint()),
                    brings,
                    givesWay);
        } catch (RefusedException e) {
            throw e;
        } catch (IOException e) {
            throw RetryPolicy.interrupted(e);
        }
    }

    /** Starts a link. The caller must ensure that no other link is running or being started. */
    public Operation start(PairingToken token, Actor actor) {
        boolean rediscover = lostLeader.issued(token);
        LinkProgress run = new LinkProgress(
                token.addresses().get(0), rediscover ? List.of(Stage.FIND) : Stage.LINK, services.clock(), changed);
        synchronized (runs) {
            runs.addFirst(run);
            while (runs.size() > MAX_RUNS) {
                runs.removeLast();
            }
        }
        try {
            threads.newThread(() -> run(run, token, actor, rediscover)).start();
        } catch (OutOfMemoryError e) {
            failUnexpectedly(run, token, actor, "Cannot start a thread for the link: ", e);
        }
        return run.view();
    }

    private void run(LinkProgress run, PairingToken token, Actor actor, boolean rediscover) {
        try {
            Audit.Action<String> work = () -> rediscover ? find(run, token) : link(run, token);
            String done = services.audit().call(actor, JOIN, token.issuer().value(), work, detail -> detail);
            LOG.info("{} ({}), as requested by {}", done, token.issuer(), actor.name());
            run.completed();
        } catch (RefusedException e) {
            LOG.info(
                    "The link requested by {} failed: {}, {}",
                    actor.name(),
                    e.refusal().code(),
                    e.detail());
            run.failed(e);
        } catch (IOException e) {
            LOG.warn("The link requested by {} failed; this host is unchanged", actor.name(), e);
            run.failed(RetryPolicy.interrupted(e));
        } catch (RuntimeException | Error e) {
            failUnexpectedly(run, token, actor, "The link failed unexpectedly: ", e);
        }
    }

    private String find(LinkProgress run, PairingToken token) throws IOException {
        run.at(Stage.FIND);
        Endpoint endpoint = lostLeader.find(token);
        run.leader(eligibility.group().name(token.issuer()));
        return "Found leader " + run.view().leader() + " at " + endpoint;
    }

    private String link(LinkProgress run, PairingToken token) throws IOException {
        run.at(Stage.ASK);
        Admitted admitted = admitted(run, token);
        run.at(Stage.JOIN);
        join(token, admitted.invitation());
        run.at(Stage.CONFIRM);
        confirmation.confirm(token.issuer(), admitted.leader(), admitted.invitation());
        return "Linked to " + run.view().leader() + " at " + admitted.leader();
    }

    /**
     * Marks the link as failed after an unexpected error. Otherwise this host would refuse all further link actions.
     */
    private void failUnexpectedly(LinkProgress run, PairingToken token, Actor actor, String prefix, Throwable e) {
        RefusedException refusal = new RefusedException(Refusal.INTERNAL, prefix + e, e);
        try {
            LOG.error("The link requested by {} failed", actor.name(), e);
            services.audit()
                    .record(AuditEvent.failed(actor, JOIN, token.issuer().value(), refusal));
        } finally {
            run.failed(refusal);
        }
    }

    private Map<String, byte[]> offers(Map<String, byte[]> inventories) throws IOException {
        Map<String, byte[]> offers = new LinkedHashMap<>();
        for (LinkParticipant participant : participants.get()) {
            byte[] offer = participant.offer(inventories.getOrDefault(participant.module(), new byte[0]));
            if (offer.length > MAX_OFFER) {
                throw new IOException(
                        "the data from module " + participant.module() + " is too large: " + offer.length + " bytes");
            }
            offers.put(participant.module(), offer);
        }
        return offers;
    }

    /** Runs the exchange with the leader. If the connection drops after the proof was sent, the exchange is retried. */
    private Admitted admitted(LinkProgress run, PairingToken token) throws IOException {
        RetryPolicy retry = new RetryPolicy(services, closed);
        boolean proved = false;
        while (true) {
            try (LinkClientChannel exchange = LinkClientChannel.dial(services, token)) {
                if (!proved) {
                    run.at(Stage.CHECK);
                }
                PairingMessages.Welcome welcome = exchange.hello(false);
                run.leader(welcome.facts().name());
                requireRules(exchange, welcome);
                run.at(Stage.PROVE);
                // Collect the offers as late as possible: content added after this point is not merged.
                Map<String, byte[]> offers = offers(welcome.inventories());
                proved = true;
                return new Admitted(exchange.prove(offers), exchange.endpoint());
            } catch (IOException e) {
                if (e instanceof RefusedException refused
                        && !(proved && refused.refusal() == Refusal.LEADER_UNREACHABLE)) {
                    throw e;
                }
                if (!proved || !retry.awaitNextAttempt()) {
                    throw RetryPolicy.interrupted(e);
                }
            }
        }
    }

    private void requireRules(LinkClientChannel exchange, PairingMessages.Welcome welcome) throws RefusedException {
        for (Check check : checks(welcome, exchange.endpoint())) {
            if (check.failed().isPresent()) {
                RefusedException refusal = new RefusedException(check.failed().get());
                exchange.refuse(refusal);
                throw refusal;
            }
        }
    }

    /** Merges the results of both hosts' checks. A check fails if it failed on either host. */
    private List<Check> checks(PairingMessages.Welcome welcome, Endpoint endpoint) {
        Map<String, Check> checks = new LinkedHashMap<>();
        Check reached = LinkRules.check("Leader reachable", endpoint.toString(), true, Refusal.LEADER_UNREACHABLE);
        checks.put(reached.title(), reached);
        for (Check own : LinkRules.checks(welcome.facts(), services.host().facts())) {
            checks.put(own.title(), own);
        }
        for (PairingMessages.Outcome outcome : welcome.outcomes()) {
            checks.merge(
                    outcome.title(),
                    outcome.check(),
                    (own, theirs) -> own.failed().isPresent() ? own : theirs);
        }
        return List.copyOf(checks.values());
    }

    private void join(PairingToken token, Invitation invitation) throws IOException {
        try {
            verifyInvitation(token, invitation);
            RefusedException.throwIf(eligibility.cannotLink()); // a cluster may have just been created here
            services.group().follow(invitation);
        } catch (IOException | RuntimeException e) {
            groupLeave.leave(LeaveNotice.to(invitation, services.self()));
            throw e;
        }
    }

    /**
     * Verifies that the invitation names this host and the expected group and leader, and that each key matches its id.
     */
    private void verifyInvitation(PairingToken token, Invitation invitation) throws IOException {
        Optional<Member> self = invitation.members().stream()
                .filter(member -> member.id().equals(services.self()))
                .findFirst();
        boolean fits = (token.isReusable() || invitation.groupId().equals(token.group()))
                && invitation.voters().contains(token.issuer())
                && !invitation.voters().contains(services.self())
                && self.filter(member -> member.link() == invitation.link()).isPresent()
                && Arrays.equals(Base64.getDecoder().decode(self.get().key()), services.ownKey())
                && invitation.members().stream().allMatch(LinkClient::keyMatchesId);
        if (!fits) {
            throw new IOException("the leader's invitation does not match the token");
        }
    }

    private static boolean keyMatchesId(Member member) {
        return HostId.of(Base64.getDecoder().decode(member.key())).equals(member.id());
    }

    /** Confirms a link that was left unconfirmed by an agent shutdown. Returns the delay until the next attempt. */
    public Duration round() {
        return isRunning() ? ReconcileLoop.IDLE : confirmation.round();
    }

    /** Aborts the current link before its next retry. */
    @Override
    public void close() {
        closed.countDown();
    }
}
