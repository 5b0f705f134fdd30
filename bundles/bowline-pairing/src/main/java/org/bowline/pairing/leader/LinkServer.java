package org.bowline.pairing.leader;

import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.group.Attempt;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Invitation;
import org.bowline.api.group.Member;
import org.bowline.api.group.Slice;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostFacts;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.LinkPreview.Check;
import org.bowline.api.pairing.TokenAuthority;
import org.bowline.api.transport.Channel;
import org.bowline.pairing.state.LinkEligibility;
import org.bowline.pairing.state.LinkRules;
import org.bowline.pairing.state.PairingServices;
import org.bowline.pairing.state.PairingSliceValue;
import org.bowline.pairing.token.PairingToken;
import org.bowline.pairing.token.TokenIssuer;
import org.bowline.pairing.token.TokenIssuer.IssuedToken;
import org.bowline.pairing.wire.EndpointDialler;
import org.bowline.pairing.wire.PairingCall;
import org.bowline.pairing.wire.PairingChannel;
import org.bowline.pairing.wire.PairingMessages;
import org.bowline.pairing.wire.PasswordProof;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leader's side of a link. It checks, in this order: the message format, the rate limit, the token proof, whether
 * the group can admit hosts, the token's expiry, and the link rules. Only then does it consume the token and admit the
 * host.
 */
public final class LinkServer {
    /** How long a host may retry with the same key and token if it did not receive the leader's response. */
    static final Duration RETRY_WINDOW = Duration.ofSeconds(60);

    /** The total timeout for connecting back to the joining host, across all of its endpoints. */
    public static final Duration CONNECT_BACK_TIMEOUT = Duration.ofSeconds(3);

    /** The total timeout for connecting to a member that has the joining host's key. */
    private static final Duration ORIGINAL_TIMEOUT = Duration.ofSeconds(3);

    private static final Logger LOG = LoggerFactory.getLogger(LinkServer.class);
    private static final int MAX_ENDPOINTS = 8;

    private final PairingServices services;
    private final LinkEligibility eligibility;
    private final TokenIssuer tokens;
    private final Supplier<@Nullable TokenAuthority> authority;
    private final Slice<PairingSliceValue> facts;
    private final ProofRateLimiter throttle;
    private final MemberAdmission admission;
    private final IncomingLinks incoming;
    private final SecureRandom random = new SecureRandom();

    /** Held while consuming a token and admitting the host, so that a retry sees the final outcome. */
    private final Object admitting = new Object();

    public LinkServer(
            PairingServices services,
            LinkEligibility eligibility,
            TokenIssuer tokens,
            MemberAdmission admission,
            IncomingLinks incoming,
            Supplier<@Nullable TokenAuthority> authority) {
        this.services = services;
        this.eligibility = eligibility;
        this.tokens = tokens;
        this.authority = authority;
        this.facts = services.group().slice(PairingSliceValue.SLICE, PairingSliceValue.class);
        this.throttle = new ProofRateLimiter(services.nanos());
        this.admission = admission;
        this.incoming = incoming;
    }

    /** Runs the whole exchange, starting with the hello message. Throws a refusal if the host is not admitted. */
    public void serve(PairingChannel stream, PairingMessages.Envelope first) throws IOException {
        PairingMessages.Hello hello = stream.body(first, PairingMessages.Hello.class);
        if (hello.token() == null || hello.nonce() == null || !LinkRules.isValid(hello.facts())) {
            throw new IOException("the hello message is missing its token or nonce, or has invalid host facts");
        }
        Exchange exchange = new Exchange(
                stream, hello.limitEndpoints(), stream.channel().remote().ip());
        try {
            exchange.greet(first);
        } catch (IOException e) {
            exchange.record(e);
            throw e;
        }
    }

    /** One exchange with one host. */
    private final class Exchange {
        private final PairingChannel stream;
        private final PairingMessages.Hello hello;
        private final byte @Nullable [] secret; // set only for a reusable token
        private final String source;
        private final HostId peer;

        Exchange(PairingChannel stream, PairingMessages.Hello hello, String source) {
            this.stream = stream;
            this.hello = hello;
            this.secret = hello.secret();
            this.source = source;
            this.peer = stream.channel().peer();
        }

        void greet(PairingMessages.Envelope first) throws IOException {
            if (!throttle.allows(source, peer)) {
                throw new RefusedException(Refusal.PAIRING_THROTTLED, "Too many failed proofs from " + source);
            }
            PasswordProof mac = proof();
            requireProof(first, mac);
            requireAdmitting();
            Duration left = secret == null
                    ? requireUsable()
                    : reusable(secret).use(peer).remaining();
            String name = hello.facts().name();
            if (hello.looking()) {
                incoming.previewed(peer, name, source, welcome(left, mac));
                return;
            }
            incoming.started(peer, name, source);
            try {
                link(left, mac);
            } catch (RefusedException e) {
                incoming.failed(peer, e.reason());
                throw e;
            } catch (IOException e) {
                String detail = "The exchange with " + name + " was interrupted";
                incoming.failed(peer, new Reason(Refusal.PAIRING_INTERRUPTED, detail));
                throw e;
            }
        }

        /** Returns the proof for the token that the host specified, or refuses if the token is unknown. */
        private PasswordProof proof() throws RefusedException {
            byte[] peerKey = stream.channel().peerKey();
            try {
                if (secret != null) {
                    reusable(secret);
                    return new PasswordProof(PairingToken.ANY_GROUP, secret, peerKey, services.ownKey());
                }
                PairingToken token = issued().token();
                return new PasswordProof(token.group(), token.otp(), peerKey, services.ownKey());
            } catch (RefusedException e) {
                throttle.failed(source, peer); // unknown tokens count towards the rate limit too
                throw e;
            }
        }

        private ReusableToken reusable(byte[] secret) throws RefusedException {
            return ReusableToken.find(authority.get(), facts, hello.token(), secret);
        }

        private IssuedToken issued() throws RefusedException {
            return tokens.find(hello.token())
                    .orElseThrow(() -> new RefusedException(
                            Refusal.TOKEN_UNKNOWN,
                            "The token expired long ago or was issued before the leader restarted"));
        }

        /** Logs a failed attempt. Previews with a pairing token are audited only if the proof was invalid. */
        void record(IOException cause) {
            AuditEvent event = AuditEvent.failed(PairingServices.actor(peer), "link.admit", source, cause);
            LOG.info("{} was not admitted: {} {}", source, event.cause(), event.detail());
            if (!hello.looking() || secret != null || event.cause().equals(Refusal.TOKEN_REFUSED.code())) {
                services.audit().record(event);
            }
        }

        /** Refuses the link if the group cannot currently accept changes. Runs before the token is consumed. */
        private void requireAdmitting() throws RefusedException {
            if (!eligibility.follows()) { // on a follower, "invalid token" is the more useful error
                RefusedException.throwIf(eligibility.cannotChange());
            }
        }

        private void requireProof(PairingMessages.Envelope envelope, PasswordProof mac) throws RefusedException {
            if (!stream.verify(envelope, mac)) {
                throttle.failed(source, peer);
                throw new RefusedException(Refusal.TOKEN_REFUSED, "The proof of the one-time password is invalid");
            }
        }

        /** Returns the remaining lifetime of the pairing token, or refuses if it can no longer be used. */
        private Duration requireUsable() throws RefusedException {
            IssuedToken issued = issued();
            long ago = Duration.ofNanos(services.nanos().getAsLong() - issued.invalidatedNanos())
                    .toSeconds();
            switch (issued.state()) {
                case LIVE -> {}
                case EXPIRED ->
                    throw new RefusedException(Refusal.TOKEN_EXPIRED, "The token expired " + ago + " s ago");
                case REPLACED ->
                    throw new RefusedException(
                            Refusal.TOKEN_UNKNOWN,
                            "The token was replaced " + ago + " s ago because the leader's address or group changed");
                case STOPPED ->
                    throw new RefusedException(Refusal.TOKEN_UNKNOWN, "Token generation was stopped " + ago + " s ago");
                case USED -> {
                    boolean again = issued.usedBy().filter(peer::equals).isPresent();
                    if (hello.looking() || !again || ago > RETRY_WINDOW.toSeconds()) {
                        throw new RefusedException(Refusal.TOKEN_USED, "The token was used " + ago + " s ago");
                    }
                }
            }
            return tokens.remaining(issued);
        }

        private List<Check> welcome(Duration left, PasswordProof mac) throws IOException {
            GroupView view = services.group().view();
            HostFacts own = services.host().facts();
            List<Check> checks = new ArrayList<>(LinkRules.checks(own, hello.facts()));
            Optional<Reason> use = admission.use(peer, hello.facts().name());
            checks.add(new Check(
                    "No role in this site's cluster", use.map(Reason::detail).orElse("none"), use));
            checks.add(checkUniqueKey(view));
            checks.add(connectBack());
            byte[] nonce = new byte[32];
            random.nextBytes(nonce);
            stream.send(
                    "welcome",
                    new PairingMessages.Welcome(
                            nonce,
                            own,
                            view.id(),
                            view.members().size(),
                            left.toMillis(),
                            checks.stream().map(PairingMessages.Outcome::of).toList(),
                            hello.looking() ? Map.of() : admission.inventories()),
                    mac);
            return checks;
        }

        /**
         * Detects a copied key. The joining host is not linked yet, so an active member with the same key must be a
         * different machine.
         */
        private Check checkUniqueKey(GroupView view) {
            Optional<HostFacts> other = view.member(peer)
                    .filter(member -> services.groups().followsOnAnotherMachine(peer, view.id(), hello.bootId())
                            || anotherMachineAnswers(member))
                    .map(Member::facts);
            return LinkRules.check(
                    "Unique host key",
                    other.map(facts -> facts.name() + " is already linked and has the same key")
                            .orElse("yes"),
                    other.isEmpty(),
                    Refusal.HOST_COPIED);
        }

        /**
         * Whether a machine other than the joining host answers at the member's endpoints. This finds an original that
         * has only just linked, and has not reported its presence yet. Clones can share an address, so the endpoints
         * that the joining host does not advertise are tried first.
         */
        private boolean anotherMachineAnswers(Member member) {
            List<Endpoint> endpoints = member.facts().endpoints().stream()
                    .sorted(Comparator.comparing(hello.facts().endpoints()::contains))
                    .limit(MAX_ENDPOINTS)
                    .toList();
            try {
                PairingMessages.BootId answer = PairingCall.to(services, peer, endpoints, ORIGINAL_TIMEOUT)
                        .bootId();
                return !answer.equals(new PairingMessages.BootId(hello.bootId()));
            } catch (IOException e) {
                LOG.debug("No machine with the key of {} answers at its known endpoints", peer, e);
                return false;
            }
        }

        private void link(Duration left, PasswordProof mac) throws IOException {
            long checkedLink = linkNumber();
            List<Check> checks = welcome(left, mac);
            incoming.checked(peer, checks);
            for (Check check : checks) {
                RefusedException.throwIf(check.failed());
            }
            PairingMessages.Envelope envelope = stream.receive("prove");
            requireProof(envelope, mac);
            PairingMessages.Prove prove = stream.body(envelope, PairingMessages.Prove.class);
            Invitation invitation = admitUnlessCopied(prove, checkedLink);
            stream.send("admitted", new PairingMessages.Admitted(invitation), mac);
            LOG.info(
                    "Admitted {} ({}); waiting for its confirmation",
                    hello.facts().name(),
                    peer);
            String detail = hello.facts().name() + " at " + source + " was admitted"
                    + (secret == null ? "" : " with the join token " + hello.token());
            services.audit().record(AuditEvent.done(PairingServices.actor(peer), "link.admit", peer.value(), detail));
        }

        /**
         * Checks the key again if it has been admitted since the last check, possibly for another machine. The check
         * waits for the network, so it must not hold the lock.
         */
        private Invitation admitUnlessCopied(PairingMessages.Prove prove, long checkedLink) throws IOException {
            long checked = checkedLink;
            while (true) {
                synchronized (admitting) {
                    long current = linkNumber();
                    if (current == checked) {
                        return membership(prove);
                    }
                    checked = current;
                }
                RefusedException.throwIf(checkUniqueKey(services.group().view()).failed());
            }
        }

        /** Returns the link number of the member that has the joining host's key, or 0 if there is none. */
        private long linkNumber() {
            return services.group().view().member(peer).map(Member::link).orElse(0L);
        }

        /**
         * Consumes the token and admits the host. On a retry after a lost response, returns the existing invitation.
         */
        private Invitation membership(PairingMessages.Prove prove) throws IOException {
            byte[] key = stream.channel().peerKey();
            if (secret != null) {
                Attempt<Optional<Commit>> use =
                        () -> Optional.of(reusable(secret).use(peer).commit());
                return admission.admit(peer, key, hello.facts(), prove.offers(), use);
            }
            if (tokens.use(hello.token(), peer)) {
                return admission.admit(peer, key, hello.facts(), prove.offers(), Optional::empty);
            }
            requireUsable();
            Group group = services.group();
            boolean unconfirmed = group.view().member(peer).isPresent()
                    && facts.get(PairingSliceValue.joining(peer)).isPresent();
            if (!unconfirmed) {
                throw new RefusedException(
                        Refusal.TOKEN_USED, "This host already used the token in a failed attempt to link");
            }
            return group.invitation(peer);
        }

        /**
         * Connects back to the joining host at its advertised endpoints. The address that it connected from is tried
         * first and gets most of the timeout.
         */
        private Check connectBack() {
            List<Endpoint> endpoints = hello.facts().endpoints().stream()
                    .sorted(Comparator.comparing(endpoint -> !endpoint.ip().equals(source)))
                    .limit(MAX_ENDPOINTS)
                    .toList();
            List<Endpoint> likely = endpoints.stream()
                    .filter(endpoint -> endpoint.ip().equals(source))
                    .toList();
            List<Endpoint> others = endpoints.subList(likely.size(), endpoints.size());
            Duration first = others.isEmpty()
                    ? CONNECT_BACK_TIMEOUT
                    : CONNECT_BACK_TIMEOUT.multipliedBy(2).dividedBy(3);
            EndpointDialler dialler = new EndpointDialler(services, peer);
            long start = services.nanos().getAsLong();
            Optional<Channel> reached = dialler.open(likely, first);
            if (reached.isEmpty() && !others.isEmpty()) {
                Duration left = CONNECT_BACK_TIMEOUT.minusNanos(services.nanos().getAsLong() - start);
                reached = dialler.open(others, left);
            }
            reached.ifPresent(Channel::close);
            return LinkRules.check(
                    "Reachable from the leader",
                    reached.map(Channel::remote).map(Endpoint::toString).orElse(dialler.errors()),
                    reached.isPresent(),
                    Refusal.FOLLOWER_UNREACHABLE);
        }
    }
}
