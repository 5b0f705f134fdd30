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
 * Issues tokens, tracks the current one and ensures that each is used only once. Tokens are held only in memory, so a
 * restart invalidates them. Expiry uses the monotonic clock. A forward jump in the wall clock can expire a token early,
 * but no clock change can extend a token's lifetime.
 *
 * <p>Thread-safe and non-blocking.
 */
public final class TokenIssuer {
    /** How long an invalidated token is remembered, so that a host presenting it receives a specific error. */
    static final Duration RETENTION = Duration.ofMinutes(15);

    /**
     * The minimum remaining lifetime of a token when it is handed out, so that there is time to paste it. This is less
     * than half of the full lifetime, so at most two tokens are valid at once.
     */
    static final Duration MIN_REMAINING = Duration.ofSeconds(30);

    private static final String LETTERS = "abcdefghijklmnopqrstuvwxyz234567";

    /** The lifecycle state of a token. */
    public enum State {
        LIVE,
        USED,
        EXPIRED,
        /** Token generation was stopped while the token was valid. */
        STOPPED,
        /** The leader's address or group changed after the token was issued. */
        REPLACED
    }

    /**
     * A token that this issuer created.
     *
     * @param usedBy the host that used the token; empty if it is unused
     */
    public record IssuedToken(
            PairingToken token,
            String text,
            long issuedNanos,
            Instant issuedAt,
            State state,
            long invalidatedNanos,
            Optional<HostId> usedBy) {
        IssuedToken invalidated(State state, long nanos, Optional<HostId> by) {
            return new IssuedToken(token, text, issuedNanos, issuedAt, state, nanos, by);
        }

        IssuedToken as(PairingToken token, TokenCodec codec) {
            String written = codec.write(token);
            return new IssuedToken(token, written, issuedNanos, issuedAt, state, invalidatedNanos, usedBy);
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
     * Returns the current token, issuing one if necessary. The template supplies the addresses, ports, group and
     * issuer. A token that no longer matches the template is replaced.
     */
    public synchronized IssuedToken current(Supplier<PairingToken> template) {
        sweep();
        PairingToken expected = template.get();
        invalidateIf(issued -> !matches(issued.token(), expected), State.REPLACED);
        return shown.map(known::get).orElseGet(() -> issue(expected));
    }

    /**
     * Returns a token with enough lifetime left to be pasted. A token that is about to expire is no longer shown, but
     * remains valid for the rest of its lifetime because someone may be pasting it.
     */
    public synchronized IssuedToken toPaste(Supplier<PairingToken> template) {
        IssuedToken issued = current(template);
        return remaining(issued).compareTo(MIN_REMAINING) < 0 ? issue(template.get()) : issued;
    }

    private boolean matches(PairingToken token, PairingToken template) {
        PairingToken fitted = codec.fit(new PairingToken(
                template.addresses(), template.ports(), template.group(), token.id(), template.issuer(), token.otp()));
        return token.addresses().equals(fitted.addresses())
                && token.ports().equals(fitted.ports())
                && token.group().equals(fitted.group());
    }

    /**
     * Returns a copy of the token with the given address listed first. The last address is dropped if it no longer
     * fits.
     */
    public IssuedToken withFirstAddress(IssuedToken issued, String first) {
        List<String> addresses = new ArrayList<>(issued.token().addresses());
        addresses.remove(first);
        addresses.add(0, first);
        return issued.as(codec.fit(issued.token().with(addresses)), codec);
    }

    /** Finds a token by id, including an invalid one that is still remembered. */
    public synchronized Optional<IssuedToken> find(String id) {
        sweep();
        return Optional.ofNullable(known.get(id));
    }

    /** Consumes a token. Returns true at most once per token, and only while the token is valid. */
    public synchronized boolean use(String id, HostId by) {
        sweep();
        IssuedToken issued = known.get(id);
        if (issued == null || issued.state() != State.LIVE) {
            return false;
        }
        invalidate(id, State.USED, Optional.of(by));
        return true;
    }

    /** Invalidates all valid tokens immediately. */
    public synchronized void stop() {
        sweep();
        invalidateIf(issued -> true, State.STOPPED);
    }

    /**
     * Invalidates all tokens if token generation is off. The check is made under the lock, so that a newly issued token
     * stays valid.
     */
    public synchronized void stopUnless(BooleanSupplier issuesTokens) {
        if (!issuesTokens.getAsBoolean()) {
            stop();
        }
    }

    /** Returns the token's remaining lifetime. */
    public Duration remaining(IssuedToken issued) {
        Duration byNanos = Duration.ofNanos(nanos.getAsLong() - issued.issuedNanos());
        Duration byWall = Duration.between(issued.issuedAt(), clock.instant());
        Duration age = byNanos.compareTo(byWall) > 0 ? byNanos : byWall;
        Duration left = Duration.ofSeconds(PairingToken.LIFETIME_SECONDS).minus(age);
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
        invalidateIf(issued -> remaining(issued).isZero(), State.EXPIRED);
        long now = nanos.getAsLong();
        known.values()
                .removeIf(issued ->
                        issued.state() != State.LIVE && now - issued.invalidatedNanos() > RETENTION.toNanos());
    }

    private void invalidateIf(Predicate<IssuedToken> which, State state) {
        known.values().stream()
                .filter(issued -> issued.state() == State.LIVE && which.test(issued))
                .forEach(issued -> invalidate(issued.token().id(), state, Optional.empty()));
    }

    private void invalidate(String id, State state, Optional<HostId> by) {
        known.computeIfPresent(id, (same, issued) -> issued.invalidated(state, nanos.getAsLong(), by));
        shown = shown.filter(other -> !other.equals(id));
    }

    private String id() {
        StringBuilder id = new StringBuilder();
        random.ints(8, 0, LETTERS.length()).forEach(i -> id.append(LETTERS.charAt(i)));
        return id.toString();
    }
}
