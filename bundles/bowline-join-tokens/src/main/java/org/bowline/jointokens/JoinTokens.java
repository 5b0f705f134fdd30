package org.bowline.jointokens;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.Audit;
import org.bowline.api.cluster.StolenHost;
import org.bowline.api.group.Attempt;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Entry;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Slice;
import org.bowline.api.identity.Host;
import org.bowline.api.identity.HostFacts;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.JoinConfig;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.pairing.Pairing;
import org.bowline.api.pairing.TokenAuthority;
import org.bowline.base.hash.Sha256;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Manages join tokens for unattended linking: a new host reads a token from its {@code bowline.yaml} and links itself
 * at startup. The replicated log stores each token's hash, expiry and remaining uses, so any leader can accept it.
 *
 * <p>Expiry is based on the wall clock, the only clock that all leaders share and that survives a restart. A token is
 * not valid before its creation time, so a clock that is years behind cannot extend its lifetime.
 *
 * <p>Thread-safe. Only {@link #create} and {@link #revoke} block, until the change is committed.
 */
@Component(service = {JoinTokens.class, TokenAuthority.class})
public final class JoinTokens implements TokenAuthority {
    /** The maximum lifetime of a token: one year. */
    public static final int MAX_HOURS = 366 * 24;

    /** The maximum number of hosts that one token can link. */
    public static final int MAX_USES = 1000;

    static final RefusalType JOIN_TOKEN_INVALID = RefusalType.of(
            "join-token-invalid", 400, "The join token cannot be created", "Correct the value and try again.");
    static final RefusalType JOIN_TOKEN_EXISTS = RefusalType.of(
            "join-token-exists",
            409,
            "A join token with that name already exists",
            "Choose another name, or revoke that token first.");
    static final RefusalType JOIN_TOKEN_UNKNOWN =
            RefusalType.of("join-token-unknown", 404, "No such join token", "Check the list of join tokens.");

    private static final String SLICE = "join-tokens";
    private static final int MAX_TOKENS = 100;
    private static final int SECRET_BYTES = 16;
    private static final int MAX_ADDRESSES = 4; // per leader

    /** How far a leader's clock may lag behind the clock of the leader that created the token. */
    private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(10);

    /**
     * A join token without its secret.
     *
     * @param expiresAt the expiry time, according to the clock of the host that created the token
     * @param uses the initial number of uses
     * @param usesLeft the number of remaining uses
     * @param state whether this host would accept the token now
     */
    public record Row(String name, String createdBy, Instant expiresAt, int uses, int usesLeft, State state) {}

    /** Whether a token is accepted. */
    public enum State {
        @JsonProperty("valid")
        VALID,
        @JsonProperty("used-up")
        USED_UP,
        @JsonProperty("expired")
        EXPIRED,
        /** This host's clock is earlier than the token's creation time, so the token's age cannot be determined. */
        @JsonProperty("not-yet-valid")
        NOT_YET_VALID,
        /** A host was stolen after the token's creation. It may have the secret, or can obtain it from a new host. */
        @JsonProperty("revoked")
        REVOKED
    }

    /**
     * A new token. Its secret is shown only once, and is hidden by {@link #toString}.
     *
     * @param yaml the {@code join} section to add to {@code bowline.yaml} on the new hosts
     */
    public record Created(String name, Instant expiresAt, int uses, String yaml) {
        @Override
        public String toString() {
            return "join token " + name;
        }
    }

    /**
     * A stored token, keyed by name.
     *
     * @param sha256 the hash of the secret
     * @param createdAt the creation time in seconds since the epoch; {@code expiresAt} uses the same unit
     */
    record StoredJoinToken(String sha256, String createdBy, long createdAt, long expiresAt, int uses, int usesLeft) {
        StoredJoinToken used() {
            return new StoredJoinToken(sha256, createdBy, createdAt, expiresAt, uses, usesLeft - 1);
        }
    }

    private final SecureRandom random = new SecureRandom();
    private final Pairing pairing;
    private final Host host;
    private final Group group;
    private final Audit audit;
    private final InstantSource clock;
    private final Slice<StoredJoinToken> tokens;
    private final Slice<StolenHost> thefts;

    @Activate
    public JoinTokens(
            @Reference Pairing pairing, @Reference Host host, @Reference Group group, @Reference Audit audit) {
        this(pairing, host, group, audit, InstantSource.system());
    }

    JoinTokens(Pairing pairing, Host host, Group group, Audit audit, InstantSource clock) {
        this.pairing = pairing;
        this.host = host;
        this.group = group;
        this.audit = audit;
        this.clock = clock;
        this.tokens = group.slice(SLICE, StoredJoinToken.class);
        this.thefts = group.slice(StolenHost.SLICE, StolenHost.class);
    }

    /** Returns all tokens that no user has revoked, sorted by name. */
    public List<Row> list() {
        return tokens.all().entrySet().stream()
                .map(entry -> row(entry.getKey(), entry.getValue()))
                .toList();
    }

    private Row row(String name, Entry<StoredJoinToken> entry) {
        StoredJoinToken token = entry.value();
        Instant end = Instant.ofEpochSecond(token.expiresAt());
        return new Row(name, token.createdBy(), end, token.uses(), token.usesLeft(), state(entry));
    }

    private State state(Entry<StoredJoinToken> entry) {
        if (thefts.all().values().stream().anyMatch(theft -> theft.revision() > entry.revision())) {
            return State.REVOKED;
        }
        StoredJoinToken token = entry.value();
        long now = clock.instant().getEpochSecond();
        if (now >= token.expiresAt()) {
            return State.EXPIRED;
        }
        if (now < token.createdAt() - CLOCK_TOLERANCE.toSeconds()) {
            return State.NOT_YET_VALID;
        }
        return token.usesLeft() > 0 ? State.VALID : State.USED_UP;
    }

    /**
     * Creates a token. A standalone host becomes a leader, just as it does when a user clicks "Generate token".
     *
     * @param name up to 32 lower-case letters, digits and dashes
     * @param hours the lifetime, 1 to {@link #MAX_HOURS}
     * @param uses the number of hosts it can link, 1 to {@link #MAX_USES}
     * @throws RefusedException {@code JOIN_TOKEN_INVALID}, {@code JOIN_TOKEN_EXISTS}, or the reason why this host
     *     cannot become a leader
     */
    public Created create(String name, int hours, int uses, Actor actor) throws IOException {
        Audit.Action<Created> create = () -> {
            requireCreatable(name, hours, uses); // check first, so that a refusal does not make this host a leader
            pairing.startLeading(actor);
            return store(name, hours, uses, actor);
        };
        return audit.call(
                actor,
                "link.join-token-create",
                name,
                create,
                token -> "Uses: " + uses + "; expires at " + token.expiresAt());
    }

    private void requireCreatable(String name, int hours, int uses) throws RefusedException {
        require(
                name.matches(JoinConfig.NAME),
                "The name must be 1 to 32 lower-case letters, digits or dashes, and cannot start with a dash");
        require(hours >= 1 && hours <= MAX_HOURS, "Hours must be between 1 and " + MAX_HOURS + ", not " + hours);
        require(uses >= 1 && uses <= MAX_USES, "Uses must be between 1 and " + MAX_USES + ", not " + uses);
        RefusedException.throwIf(group.view().cannotChange(clock.instant()));
        if (tokens.get(name).isPresent()) {
            throw new RefusedException(JOIN_TOKEN_EXISTS, "The name " + name + " is taken");
        }
        require(tokens.all().size() < MAX_TOKENS, "The group has " + MAX_TOKENS + " join tokens; revoke one first");
    }

    private static void require(boolean holds, String otherwise) throws RefusedException {
        if (!holds) {
            throw new RefusedException(JOIN_TOKEN_INVALID, otherwise);
        }
    }

    /** Generates and commits a token, provided that no token with that name exists. */
    private Created store(String name, int hours, int uses, Actor actor) throws IOException {
        byte[] bytes = new byte[SECRET_BYTES];
        random.nextBytes(bytes);
        byte[] secret = Base64.getUrlEncoder().withoutPadding().encode(bytes);
        long now = clock.instant().getEpochSecond();
        long end = now + Duration.ofHours(hours).toSeconds();
        var token = new StoredJoinToken(Sha256.hex(secret), actor.name(), now, end, uses, uses);
        Attempt.retryOnConflict(() -> {
            requireCreatable(name, hours, uses);
            return group.commit(new Commit(List.of(tokens.put(name, token)), List.of(tokens.absent(name)), actor));
        });
        JoinConfig join = new JoinConfig(name, new String(secret, StandardCharsets.US_ASCII), leaders());
        return new Created(name, Instant.ofEpochSecond(end), uses, join.yaml());
    }

    /** Returns this host's addresses, followed by the addresses of the other leaders. */
    private List<JoinConfig.Leader> leaders() {
        Map<HostId, HostFacts> hosts = new LinkedHashMap<>();
        GroupView view = group.view();
        hosts.put(view.self(), host.facts());
        List<HostId> leaders = pairing.hosts().stream()
                .filter(HostRow::leader)
                .map(HostRow::id)
                .toList();
        view.members().stream()
                .filter(member -> leaders.contains(member.id()))
                .forEach(member -> hosts.putIfAbsent(member.id(), member.facts()));
        return hosts.entrySet().stream()
                .flatMap(leader -> leader.getValue().endpoints().stream()
                        .filter(endpoint -> endpoint.transport().equals(JoinConfig.TRANSPORT))
                        .limit(MAX_ADDRESSES)
                        .map(endpoint -> new JoinConfig.Leader(endpoint, leader.getKey())))
                .toList();
    }

    /**
     * Revokes a token immediately. Hosts that used it stay linked. The commit fails if the token changed concurrently.
     *
     * @throws RefusedException {@code JOIN_TOKEN_UNKNOWN}, or the reason why this host cannot change the group
     */
    public void revoke(String name, Actor actor) throws IOException {
        Attempt<Long> remove = () -> {
            RefusedException.throwIf(group.view().cannotChange(clock.instant()));
            Entry<StoredJoinToken> token = tokens.get(name)
                    .orElseThrow(() -> new RefusedException(JOIN_TOKEN_UNKNOWN, "Unknown join token: " + name));
            return group.commit(
                    new Commit(List.of(tokens.remove(name)), List.of(tokens.unchanged(name, token)), actor));
        };
        audit.run(actor, "link.join-token-revoke", name, "", () -> Attempt.retryOnConflict(remove));
    }

    @Override
    public boolean knows(String name, String secretHash) {
        return find(name, secretHash).isPresent();
    }

    private Optional<Entry<StoredJoinToken>> find(String name, String secretHash) {
        return tokens.get(name).filter(token -> secretHash.equals(token.value().sha256()));
    }

    /**
     * Prepares one use of a token. The commit succeeds only if the token is unchanged, so two hosts cannot both consume
     * the last use.
     */
    @Override
    public Use use(String name, String secretHash, boolean retry) throws RefusedException {
        Entry<StoredJoinToken> entry = find(name, secretHash).orElseThrow(() -> refused("The join token was revoked"));
        StoredJoinToken token = entry.value();
        Instant end = Instant.ofEpochSecond(token.expiresAt());
        String now = "; the leader's clock shows " + clock.instant().truncatedTo(ChronoUnit.SECONDS);
        switch (state(entry)) {
            case VALID -> {}
            case REVOKED -> throw refused("The join token was revoked, because a host was stolen");
            case EXPIRED -> throw refused("The join token expired at " + end + now);
            case NOT_YET_VALID ->
                throw refused("The join token is not valid before " + Instant.ofEpochSecond(token.createdAt()) + now);
            case USED_UP -> {
                if (!retry) {
                    throw refused("The join token has no uses left");
                }
            }
        }
        Change count = tokens.put(name, retry ? token : token.used());
        return new Use(
                Duration.between(clock.instant(), end),
                new Commit(List.of(count), List.of(tokens.unchanged(name, entry)), Actor.SYSTEM));
    }

    private static RefusedException refused(String detail) {
        return new RefusedException(Refusal.JOIN_TOKEN_REFUSED, detail);
    }
}
