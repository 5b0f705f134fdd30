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
 * Who is signed in. Kept in memory alone: a restart signs everybody out. A session ends after 15 minutes without a
 * request and after 8 hours in any case, by the monotonic clock. It also ends when its user is removed, or gets another
 * role or password. Safe for use by any thread.
 */
final class Sessions {
    static final Duration IDLE = Duration.ofMinutes(15);
    static final Duration ABSOLUTE = Duration.ofHours(8);
    private static final int MAX = 50; // of one user, whose oldest gives way
    private static final int ID_LENGTH = 12;

    /** One browser that is signed in; {@code csrf} proves that a request comes from its page. */
    static final class Session {
        final User user;
        final String csrf = RandomSecrets.random();
        private final String key;
        private final String source;
        private final long began;
        private volatile long used;

        private Session(String key, User user, String source, long now) {
            this.key = key;
            this.user = user;
            this.source = source;
            this.began = now;
            this.used = now;
        }

        /** Names it without telling its secret. */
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
     * Begins a session.
     *
     * @param secret for the cookie; only its hash is kept
     * @param source the IP address of the browser
     */
    synchronized Session begin(String secret, User user, String source) {
        List<Session> own = open().stream()
                .filter(session -> session.user.name().equals(user.name()))
                .toList();
        if (own.size() >= MAX) {
            byHash.remove(own.get(0).key);
        }
        Session session = new Session(RandomSecrets.sha256(secret), user, source, nanos.getAsLong());
        byHash.put(session.key, session);
        return session;
    }

    /** The session of that secret; using it keeps it from idling out. */
    synchronized Optional<Session> use(String secret) {
        Optional<Session> session = of(secret);
        session.ifPresent(found -> found.used = nanos.getAsLong());
        return session;
    }

    /** The session of that secret, without using it. */
    synchronized Optional<Session> of(String secret) {
        return Optional.ofNullable(byHash.get(RandomSecrets.sha256(secret))).filter(this::alive);
    }

    /** Whether that session is still good, without using it. */
    synchronized boolean alive(Session session) {
        long now = nanos.getAsLong();
        boolean inTime = now - session.used < IDLE.toNanos() && now - session.began < ABSOLUTE.toNanos();
        if (!inTime || !users.find(session.user.name()).equals(Optional.of(session.user))) {
            byHash.remove(session.key);
        }
        return byHash.containsKey(session.key);
    }

    /** Signs out, and tells whom; empty if nobody was signed in by that secret. */
    synchronized Optional<String> end(String secret) {
        return Optional.ofNullable(byHash.remove(RandomSecrets.sha256(secret))).map(session -> session.user.name());
    }

    /** Ends the session of that id, and tells whose it was; empty if there is none. */
    synchronized Optional<String> endById(String id) {
        Optional<Session> found =
                open().stream().filter(session -> session.id().equals(id)).findFirst();
        found.ifPresent(session -> byHash.remove(session.key));
        return found.map(session -> session.user.name());
    }

    /** The oldest first. */
    synchronized List<SessionRow> rows() {
        return open().stream()
                .map(one -> new SessionRow(one.id(), one.user.name(), one.source, time(one.began), time(one.used)))
                .toList();
    }

    private Instant time(long nanoTime) {
        return clock.instant().minusNanos(nanos.getAsLong() - nanoTime).truncatedTo(ChronoUnit.SECONDS);
    }

    /** The oldest first; drops those that have ended. */
    private List<Session> open() {
        return List.copyOf(byHash.values()).stream().filter(this::alive).toList();
    }
}
