package org.bowline.rest.auth;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bowline.api.DisplayName;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.base.file.StateFile;
import org.bowline.spi.rest.ApiJson;
import org.bowline.spi.rest.Role;

/**
 * The API tokens of this host, including those provisioned in the configuration and those created by admins. Only a
 * token's SHA-256 hash, role and expiry time are stored, never the secret. Tokens are not shared with the group.
 * Thread-safe.
 */
final class ApiTokens {
    /** The prefix of generated tokens, which lets secret scanners detect leaked ones. */
    static final String PREFIX = "bowline_";

    private static final int MAX = 200;
    private static final int ID_LENGTH = 12;

    /**
     * An API token.
     *
     * @param name the name that an admin gave the token
     * @param role the role that the token grants
     * @param sha256 the hash of the secret, in hex
     * @param expiresAt the expiry time according to this host's clock, or empty if the token never expires
     */
    record ApiToken(String name, Role role, String sha256, Optional<Instant> expiresAt) {
        ApiToken {
            if (name.isBlank() || name.length() > User.MAX_NAME) {
                throw new IllegalArgumentException(
                        "A token name must be 1 to 64 characters long and not blank; its length is " + name.length());
            }
            if (!sha256.matches("[0-9a-f]{64}")) {
                throw new IllegalArgumentException("The API token " + name + " has no valid SHA-256 hash");
            }
        }

        /** Returns an identifier that does not reveal the secret. */
        String id() {
            return sha256.substring(0, ID_LENGTH);
        }

        /** Returns the token's account id. */
        String account() {
            return "token:" + id();
        }

        /** Parses a configuration line that consists of a name, a role and a SHA-256 hash in hex. */
        static ApiToken ofLine(String line) {
            String[] parts = line.strip().split(" ");
            if (parts.length != 3) {
                throw new IllegalArgumentException("An API token must have the form: name role sha256");
            }
            return new ApiToken(parts[0], Role.parse(parts[1]), parts[2], Optional.empty());
        }
    }

    private final StateFile file;
    private final Clock clock;
    private final List<ApiToken> provisioned;

    private volatile List<ApiToken> created; // written while holding this object's lock

    ApiTokens(StateFile file, Clock clock, List<ApiToken> provisioned) throws IOException {
        this.file = file;
        this.clock = clock;
        this.provisioned = List.copyOf(provisioned);
        this.created = file.readOrSetAside(bytes -> List.of(ApiJson.MAPPER.readValue(bytes, ApiToken[].class)))
                .orElse(List.of());
    }

    /** Returns the token with the given secret. Refuses with {@code SIGN_IN_REQUIRED} if it is unknown or expired. */
    ApiToken check(String text) throws RefusedException {
        String hash = RandomSecrets.sha256(text);
        return all().stream()
                .filter(token -> RandomSecrets.same(token.sha256(), hash))
                .findFirst()
                .orElseThrow(() ->
                        new RefusedException(Refusal.SIGN_IN_REQUIRED, "The API token is unknown or has expired"));
    }

    /** Returns the expiry time for a token with the given lifetime, according to this host's clock. */
    Instant after(Duration lifetime) {
        return clock.instant().plus(lifetime).truncatedTo(ChronoUnit.SECONDS);
    }

    /** Returns whether the token is still valid. */
    boolean isValid(ApiToken token) {
        return all().contains(token);
    }

    /** Returns whether the token comes from the configuration. */
    boolean isProvisioned(ApiToken token) {
        return provisioned.contains(token);
    }

    /** Returns the tokens that are currently valid. */
    List<ApiToken> all() {
        Instant now = clock.instant();
        List<ApiToken> all = new ArrayList<>(provisioned);
        all.addAll(created);
        all.removeIf(token -> token.expiresAt().map(end -> !end.isAfter(now)).orElse(false));
        return all;
    }

    /**
     * Creates a token.
     *
     * @return the secret, which is not stored
     * @throws IllegalArgumentException if the name is invalid
     */
    synchronized String create(String name, Role role, Optional<Instant> expiresAt) throws IOException {
        DisplayName.require(name, User.MAX_NAME);
        List<ApiToken> next = new ArrayList<>(created);
        if (next.size() >= MAX) { // expired tokens are purged only at the limit, in case the clock is wrong
            next.retainAll(all());
        }
        if (next.size() >= MAX) {
            throw new RefusedException(
                    Refusal.REQUEST_INVALID, "The limit of " + MAX + " API tokens has been reached. Revoke one first");
        }
        String text = PREFIX + RandomSecrets.random();
        next.add(new ApiToken(name, role, RandomSecrets.sha256(text), expiresAt));
        save(next);
        return text;
    }

    /**
     * Revokes a token.
     *
     * @throws RefusedException {@code API_TOKEN_UNKNOWN}, or {@code SETTING_IN_FILE} for a provisioned token
     */
    synchronized void remove(String id) throws IOException {
        if (provisioned.stream().anyMatch(token -> token.id().equals(id))) {
            throw new RefusedException(Refusal.SETTING_IN_FILE, "This API token is defined in the apiTokens setting");
        }
        List<ApiToken> next = new ArrayList<>(created);
        if (!next.removeIf(token -> token.id().equals(id))) {
            throw new RefusedException(Refusal.API_TOKEN_UNKNOWN, "This host has no API token with that id");
        }
        save(next);
    }

    private void save(List<ApiToken> next) throws IOException {
        file.write(ApiJson.bytes(next));
        created = List.copyOf(next);
    }
}
