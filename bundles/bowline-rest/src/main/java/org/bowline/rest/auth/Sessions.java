package org.bowline.rest.auth;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.bowline.api.rest.Accounts.SessionRow;

/**
 * The active browser sessions. They are held only in memory, so a restart signs everyone out. A session expires after
 * 15 minutes of inactivity, or after 8 hours in total, as measured by the monotonic clock. It also ends when its user
 * is removed or the user's role or password changes. Thread-safe.
 */
final class Sessions {
    static final Duration IDLE = Duration.ofMinutes(15);
    static final Duration ABSOLUTE = Duration.ofHours(8);
    private static final int MAX = 50; // per user; the oldest session is evicted
    private static final int ID_LENGTH = 12;

    /** A signed-in browser. The {@code csrf} token proves that a request comes from the Local UI. */
    static final class Session {
        final User user;
        final String csrf = RandomSecrets.random();
        private final String key;
        private final String source;
        private final long createdAt;
        private volatile long lastUsed;

        private Session(String key, User user, String source, long now) {
            this.key = key;
            this.user = user;
            this.source = source;
            this.createdAt = now;
            this.lastUsed = now;
        }

        /** Returns an identifier that does not reveal the secret. */
        String id() {
            return key.substring(0, ID_LENGTH);
        }
    }

    private final Users users;
    private final Clock clock;
    private final LongSupplier nanos;
    private final Map<String, Session> byHash = new LinkedHashMap<>(); // guarded by this

    Sessions(Users users, Clock clock, LongSupplier nanos) {
        this.users = users;
        this.clock = clock;
        this.nanos = nanos;
    }

    /**
     * Starts a session.
     *
     * @param secret the cookie value; only its hash is stored
     * @param source the IP address of the browser
     */
    synchronized Session begin(String secret, User user, String source) {
        List<Session> userSessions = open().stream()
                .filter(session -> session.user.name().equals(user.name()))
                .toList();
        if (userSessions.size() >= MAX) {
            byHash.remove(userSessions.get(0).key);
        }
        Session session = new Session(RandomSecrets.sha256(secret), user, source, nanos.getAsLong());
        byHash.put(session.key, session);
        return session;
    }

    /** Returns the session with the given secret, and resets its idle timer. */
    synchronized Optional<Session> use(String secret) {
        Optional<Session> session = of(secret);
        session.ifPresent(found -> found.lastUsed = nanos.getAsLong());
        return session;
    }

    /** Returns the session with the given secret, without resetting its idle timer. */
    synchronized Optional<Session> of(String secret) {
        return Optional.ofNullable(byHash.get(RandomSecrets.sha256(secret))).filter(this::alive);
    }

    /** Returns whether the session is still valid, without resetting its idle timer. */
    synchronized boolean alive(Session session) {
        long now = nanos.getAsLong();
        boolean unexpired = now - session.lastUsed < IDLE.toNanos() && now - session.createdAt < ABSOLUTE.toNanos();
        if (!unexpired || !users.find(session.user.name()).equals(Optional.of(session.user))) {
            byHash.remove(session.key);
        }
        return byHash.containsKey(session.key);
    }

    /** Ends the session with the given secret. Returns the user name, or empty if there is no such session. */
    synchronized Optional<String> end(String secret) {
        return Optional.ofNullable(byHash.remove(RandomSecrets.sha256(secret))).map(session -> session.user.name());
    }

    /** Ends the session with the given id. Returns the user name, or empty if there is no such session. */
    synchronized Optional<String> endById(String id) {
        Optional<Session> found =
                open().stream().filter(session -> session.id().equals(id)).findFirst();
        found.ifPresent(session -> byHash.remove(session.key));
        return found.map(session -> session.user.name());
    }

    /** Returns the active sessions, oldest first. */
    synchronized List<SessionRow> rows() {
        return open().stream()
                .map(one ->
                        new SessionRow(one.id(), one.user.name(), one.source, time(one.createdAt), time(one.lastUsed)))
                .toList();
    }

    private Instant time(long nanoTime) {
        return clock.instant().minusNanos(nanos.getAsLong() - nanoTime).truncatedTo(ChronoUnit.SECONDS);
    }

    /** Removes expired sessions and returns the rest, oldest first. */
    private List<Session> open() {
        return List.copyOf(byHash.values()).stream().filter(this::alive).toList();
    }
}
