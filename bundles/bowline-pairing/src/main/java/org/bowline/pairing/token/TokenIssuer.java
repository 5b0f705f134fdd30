package org.bowline.pairing.token;

import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.bowline.api.identity.HostId;

/**
 * Makes tokens, knows which one is shown, and lets each be used once. Tokens live in memory only, so they die with the
 * process. Expiry is checked by the monotonic clock; a wall clock that jumped forward may end a token early, never
 * late.
 *
 * <p>Safe for use by any thread; no call waits.
 */
public final class TokenIssuer {
    /** How long the cause of a dead token can still be told to who proves it. */
    static final Duration REMEMBERED = Duration.ofMinutes(15);

    /**
     * What a token has left at least when it is handed out, so that there is time to paste it. Less than half of its
     * life, so that never more than two are live.
     */
    static final Duration TO_PASTE = Duration.ofSeconds(30);

    private static final String LETTERS = "abcdefghijklmnopqrstuvwxyz234567";

    /** Where a token is in its life. */
    public enum State {
        LIVE,
        USED,
        EXPIRED,
        /** Token generation was stopped while it was live. */
        STOPPED,
        /** It led to an address or a group that the leader has no more. */
        REPLACED
    }

    /**
     * A token the mint made.
     *
     * @param usedBy who used it; empty unless used
     */
    public record IssuedToken(
            PairingToken token,
            String text,
            long bornNanos,
            Instant bornAt,
            State state,
            long diedNanos,
            Optional<HostId> usedBy) {
        IssuedToken dead(State state, long nanos, Optional<HostId> by) {
            return new IssuedToken(token, text, bornNanos, bornAt, state, nanos, by);
        }

        IssuedToken as(PairingToken token, TokenCodec codec) {
            String written = codec.write(token);
            return new IssuedToken(token, written, bornNanos, bornAt, state, diedNanos, usedBy);
        }

        @Override
        public String toString() {
            return token + " " + state;
        }
    }

    private final SecureRandom random = new SecureRandom();
    private final TokenCodec codec;
    private final Clock clock;
    private final LongSupplier nanos;
    private final Map<String, IssuedToken> known = new ConcurrentHashMap<>();
    private volatile Optional<String> shown = Optional.empty();

    public TokenIssuer(TokenCodec codec, Clock clock, LongSupplier nanos) {
        this.codec = codec;
        this.clock = clock;
        this.nanos = nanos;
    }

    /**
     * The token that is shown; makes one if there is none, from a blank that lends addresses, ports, group and issuer.
     * A token that would lead elsewhere than the blank is replaced.
     */
    public synchronized IssuedToken current(Supplier<PairingToken> template) {
        sweep();
        PairingToken wanted = template.get();
        killIf(issued -> !leadsTo(issued.token(), wanted), State.REPLACED);
        return shown.map(known::get).orElseGet(() -> issue(wanted));
    }

    /**
     * The same for somebody who carries it to another host now. One that is about to expire is shown no more, but stays
     * good until then: somebody may be pasting it.
     */
    public synchronized IssuedToken toPaste(Supplier<PairingToken> template) {
        IssuedToken issued = current(template);
        return left(issued).compareTo(TO_PASTE) < 0 ? issue(template.get()) : issued;
    }

    private boolean leadsTo(PairingToken token, PairingToken template) {
        PairingToken fitted = codec.fit(new PairingToken(
                template.addresses(), template.ports(), template.group(), token.id(), template.issuer(), token.otp()));
        return token.addresses().equals(fitted.addresses())
                && token.ports().equals(fitted.ports())
                && token.group().equals(fitted.group());
    }

    /** The same token naming that address first; the last may not fit any more. */
    public IssuedToken naming(IssuedToken issued, String first) {
        List<String> addresses = new ArrayList<>(issued.token().addresses());
        addresses.remove(first);
        addresses.add(0, first);
        return issued.as(codec.fit(issued.token().with(addresses)), codec);
    }

    /** A token by its id, live or dead, as long as it is remembered. */
    public synchronized Optional<IssuedToken> find(String id) {
        sweep();
        return Optional.ofNullable(known.get(id));
    }

    /** Uses a token up: true for exactly one call, and only while it lives. */
    public synchronized boolean use(String id, HostId by) {
        sweep();
        IssuedToken issued = known.get(id);
        if (issued == null || issued.state() != State.LIVE) {
            return false;
        }
        kill(id, State.USED, Optional.of(by));
        return true;
    }

    /** Ends every live token at once. */
    public synchronized void stop() {
        sweep();
        killIf(issued -> true, State.STOPPED);
    }

    /** The same, if none is to be shown by now; asked under the lock, so that a token made since stays live. */
    public synchronized void stopUnless(BooleanSupplier issuesTokens) {
        if (!issuesTokens.getAsBoolean()) {
            stop();
        }
    }

    /** Time the token has left. */
    public Duration left(IssuedToken issued) {
        Duration byNanos = Duration.ofNanos(nanos.getAsLong() - issued.bornNanos());
        Duration byWall = Duration.between(issued.bornAt(), clock.instant());
        Duration age = byNanos.compareTo(byWall) > 0 ? byNanos : byWall;
        Duration left = Duration.ofSeconds(PairingToken.LIFE).minus(age);
        return left.isNegative() ? Duration.ZERO : left;
    }

    private IssuedToken issue(PairingToken template) {
        byte[] otp = new byte[PairingToken.OTP_LENGTH];
        random.nextBytes(otp);
        PairingToken token = codec.fit(new PairingToken(
                template.addresses(), template.ports(), template.group(), id(), template.issuer(), otp));
        IssuedToken issued = new IssuedToken(
                token, codec.write(token), nanos.getAsLong(), clock.instant(), State.LIVE, 0, Optional.empty());
        known.put(token.id(), issued);
        shown = Optional.of(token.id());
        return issued;
    }

    private void sweep() {
        killIf(issued -> left(issued).isZero(), State.EXPIRED);
        long now = nanos.getAsLong();
        known.values()
                .removeIf(issued -> issued.state() != State.LIVE && now - issued.diedNanos() > REMEMBERED.toNanos());
    }

    private void killIf(Predicate<IssuedToken> which, State state) {
        known.values().stream()
                .filter(issued -> issued.state() == State.LIVE && which.test(issued))
                .forEach(issued -> kill(issued.token().id(), state, Optional.empty()));
    }

    private void kill(String id, State state, Optional<HostId> by) {
        known.computeIfPresent(id, (same, issued) -> issued.dead(state, nanos.getAsLong(), by));
        shown = shown.filter(other -> !other.equals(id));
    }

    private String id() {
        StringBuilder id = new StringBuilder();
        random.ints(8, 0, LETTERS.length()).forEach(i -> id.append(LETTERS.charAt(i)));
        return id.toString();
    }
}
