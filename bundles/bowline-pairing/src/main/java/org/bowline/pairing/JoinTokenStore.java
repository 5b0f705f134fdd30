package org.bowline.pairing;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.group.Attempt;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Entry;
import org.bowline.api.group.Slice;
import org.bowline.api.identity.HostFacts;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.JoinConfig;
import org.bowline.api.pairing.JoinTokens;
import org.bowline.base.hash.Sha256;

/**
 * The join tokens in the group's log. A token ends by the wall clock, since no other clock is common to all leaders and
 * outlives a restart. It is valid only from its creation on, so a clock that is years behind does not make it last.
 *
 * <p>Safe for use by any thread. Only {@link #create} and {@link #revoke} wait, for the commit.
 */
final class JoinTokenStore {
    private static final String SLICE = "join-tokens";
    private static final int MAX_TOKENS = 100;
    private static final int SECRET_BYTES = 16;

    /** How far a leader's clock may be behind that of the leader that created a token. */
    private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(10);

    /**
     * A token, by its name.
     *
     * @param sha256 of the secret
     * @param createdAt seconds since 1970, like {@code expiresAt}
     */
    record StoredJoinToken(String sha256, String createdBy, long createdAt, long expiresAt, int uses, int usesLeft) {
        StoredJoinToken used() {
            return new StoredJoinToken(sha256, createdBy, createdAt, expiresAt, uses, usesLeft - 1);
        }
    }

    private final SecureRandom random = new SecureRandom();
    private final PairingServices services;
    private final LinkEligibility eligibility;
    private final Slice<StoredJoinToken> tokens;
    private final Slice<PairingSliceValue> facts;

    JoinTokenStore(PairingServices services) {
        this.services = services;
        this.eligibility = new LinkEligibility(services);
        this.tokens = services.group().slice(SLICE, StoredJoinToken.class);
        this.facts = services.group().slice(PairingSliceValue.SLICE, PairingSliceValue.class);
    }

    List<JoinTokens.Row> list() {
        return tokens.all().entrySet().stream()
                .map(entry -> row(entry.getKey(), entry.getValue().value()))
                .toList();
    }

    private JoinTokens.Row row(String name, StoredJoinToken token) {
        Instant end = Instant.ofEpochSecond(token.expiresAt());
        return new JoinTokens.Row(name, token.createdBy(), end, token.uses(), token.usesLeft(), state(token));
    }

    private JoinTokens.State state(StoredJoinToken token) {
        long now = services.clock().instant().getEpochSecond();
        if (now >= token.expiresAt()) {
            return JoinTokens.State.EXPIRED;
        }
        if (now < token.createdAt() - CLOCK_TOLERANCE.toSeconds()) {
            return JoinTokens.State.NOT_YET_VALID;
        }
        return token.usesLeft() > 0 ? JoinTokens.State.VALID : JoinTokens.State.USED_UP;
    }

    /** Refuses what {@link #create} would refuse. */
    void requireCreatable(String name, int hours, int uses) throws RefusedException {
        require(
                name.matches(JoinConfig.NAME),
                "A name has 1 to 32 lower-case letters, digits and dashes, and does not begin with a dash");
        require(
                hours >= 1 && hours <= JoinTokens.MAX_HOURS,
                "Hours are 1 to " + JoinTokens.MAX_HOURS + ", not " + hours);
        require(uses >= 1 && uses <= JoinTokens.MAX_USES, "Uses are 1 to " + JoinTokens.MAX_USES + ", not " + uses);
        RefusedException.throwIf(eligibility.cannotChange());
        if (tokens.get(name).isPresent()) {
            throw new RefusedException(Refusal.JOIN_TOKEN_EXISTS, "The name " + name + " is taken");
        }
        require(tokens.all().size() < MAX_TOKENS, "The group has " + MAX_TOKENS + " join tokens; revoke one first");
    }

    private static void require(boolean holds, String otherwise) throws RefusedException {
        if (!holds) {
            throw new RefusedException(Refusal.JOIN_TOKEN_INVALID, otherwise);
        }
    }

    /** Precondition: no token has that name. */
    JoinTokens.Created create(String name, int hours, int uses, Actor actor) throws IOException {
        byte[] bytes = new byte[SECRET_BYTES];
        random.nextBytes(bytes);
        byte[] secret = Base64.getUrlEncoder().withoutPadding().encode(bytes);
        long now = services.clock().instant().getEpochSecond();
        long end = now + Duration.ofHours(hours).toSeconds();
        var token = new StoredJoinToken(Sha256.hex(secret), actor.name(), now, end, uses, uses);
        Attempt.untilFresh(() -> {
            requireCreatable(name, hours, uses);
            return services.group()
                    .commit(new Commit(List.of(tokens.put(name, token)), List.of(tokens.absent(name)), actor));
        });
        JoinConfig join = new JoinConfig(name, new String(secret, StandardCharsets.US_ASCII), leaders());
        return new JoinTokens.Created(name, Instant.ofEpochSecond(end), uses, join.yaml());
    }

    /** The addresses of this host, and then those of the other leaders. */
    private List<JoinConfig.Leader> leaders() {
        Map<HostId, HostFacts> hosts = new LinkedHashMap<>();
        hosts.put(services.self(), services.host().facts());
        Set<HostId> leaders = eligibility.leaders();
        eligibility.group().members().stream()
                .filter(member -> leaders.contains(member.id()))
                .forEach(member -> hosts.putIfAbsent(member.id(), member.facts()));
        return hosts.entrySet().stream()
                .flatMap(host -> host.getValue().endpoints().stream()
                        .filter(endpoint -> endpoint.transport().equals(JoinConfig.TRANSPORT))
                        .limit(TokenCodec.MAX_ADDRESSES)
                        .map(endpoint -> new JoinConfig.Leader(endpoint, host.getKey())))
                .toList();
    }

    /** Precondition: the token is as it was read. Every use changes it, so no use is left behind. */
    void revoke(String name, Actor actor) throws IOException {
        Attempt.untilFresh(() -> {
            RefusedException.throwIf(eligibility.cannotChange());
            Entry<StoredJoinToken> token = tokens.get(name)
                    .orElseThrow(() -> new RefusedException(Refusal.JOIN_TOKEN_UNKNOWN, "None is called " + name));
            List<Change> changes = new ArrayList<>(List.of(tokens.remove(name)));
            facts.all().keySet().stream()
                    .filter(key -> key.startsWith(PairingSliceValue.uses(name)))
                    .forEach(key -> changes.add(facts.remove(key)));
            return services.group().commit(new Commit(changes, List.of(tokens.unchanged(name, token)), actor));
        });
    }

    /** The token of that name and secret, valid or not. Who lacks the secret does not learn which names exist. */
    Entry<StoredJoinToken> find(String name, byte[] secret) throws RefusedException {
        String hash = Sha256.hex(secret); // no secret itself, so the time to compare it tells nothing
        return tokens.get(name)
                .filter(token -> hash.equals(token.value().sha256()))
                .orElseThrow(() -> refused("It was revoked, is mistyped, or belongs to another group"));
    }

    /** How long that host can still link by the token; refused if it cannot now. */
    Duration left(String name, byte[] secret, HostId host) throws RefusedException {
        StoredJoinToken token = usable(name, secret, host).value();
        return Duration.between(services.clock().instant(), Instant.ofEpochSecond(token.expiresAt()));
    }

    /** What the commit that admits that host must also change and require. */
    Commit use(String name, byte[] secret, HostId host) throws RefusedException {
        Entry<StoredJoinToken> token = usable(name, secret, host);
        List<Change> changes = triesAgain(name, host)
                ? List.of(tokens.put(name, token.value()))
                : List.of(
                        tokens.put(name, token.value().used()),
                        facts.put(PairingSliceValue.uses(name) + host, new PairingSliceValue(host)));
        return new Commit(changes, List.of(tokens.unchanged(name, token)), Actor.SYSTEM);
    }

    private Entry<StoredJoinToken> usable(String name, byte[] secret, HostId host) throws RefusedException {
        Entry<StoredJoinToken> entry = find(name, secret);
        StoredJoinToken token = entry.value();
        String now = "; the leader's clock shows " + services.clock().instant().truncatedTo(ChronoUnit.SECONDS);
        switch (state(token)) {
            case VALID -> {}
            case EXPIRED -> throw refused("It expired at " + Instant.ofEpochSecond(token.expiresAt()) + now);
            case NOT_YET_VALID -> throw refused("It was created at " + Instant.ofEpochSecond(token.createdAt()) + now);
            case USED_UP -> {
                if (!triesAgain(name, host)) {
                    throw refused("It has no uses left");
                }
            }
        }
        return entry;
    }

    /** Whether that host has had a use, in a link that broke off. */
    private boolean triesAgain(String name, HostId host) {
        return facts.get(PairingSliceValue.uses(name) + host).isPresent();
    }

    private static RefusedException refused(String why) {
        return new RefusedException(Refusal.JOIN_TOKEN_REFUSED, why);
    }
}
