package org.bowline.rest.auth;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.rest.Accounts;
import org.bowline.api.rest.Accounts.NewToken;
import org.bowline.api.rest.Accounts.SessionRow;
import org.bowline.api.rest.Accounts.TokenRow;
import org.bowline.api.rest.Accounts.UserRow;
import org.bowline.api.rest.Accounts.UserScope;
import org.bowline.spi.rest.Exchange;
import org.bowline.spi.rest.Role;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Manages users, sessions and API tokens for the REST API and the shell, and audits every change. */
@Component
public final class AuditedAccounts implements Accounts {
    private static final int MAX_DAYS = 3660;

    private final AccessControl access;
    private final SignInAudit records;

    @Activate
    public AuditedAccounts(@Reference AccessControl access, @Reference SignInAudit records) {
        this.access = access;
        this.records = records;
    }

    @Override
    public List<UserRow> users() {
        return access.users.rows();
    }

    @Override
    public boolean hasLostRole(String account, String role) {
        Role needed = Role.parse(role);
        boolean validToken = access.tokens.all().stream()
                .anyMatch(
                        token -> token.account().equals(account) && token.role().covers(needed));
        return !validToken && access.users.hasLostRole(account, needed);
    }

    @Override
    public void addUser(String name, String role, boolean ofGroup, char[] password, Actor actor) throws IOException {
        records.audited(actor, "user.add", name, () -> {
            access.users.add(name, userRole(role), ofGroup ? UserScope.GROUP : UserScope.HOST, password, actor);
            return role + (ofGroup ? ", on all hosts of the site" : ", on this host");
        });
    }

    @Override
    public void changeRole(String name, String role, Actor actor) throws IOException {
        records.audited(actor, "user.role", access.users.loggableName(name), () -> {
            String before = roleOf(name);
            access.users.changeRole(name, userRole(role), actor);
            return role + ", previously " + before;
        });
    }

    @Override
    public void resetPassword(String name, char[] password, Actor actor) throws IOException {
        records.audited(actor, "user.reset", access.users.loggableName(name), () -> {
            access.users.resetPassword(name, password, actor);
            access.byUser.succeeded(name); // clears the failed attempts made with the forgotten password
            return "A new password was set";
        });
    }

    @Override
    public void removeUser(String name, Actor actor) throws IOException {
        records.audited(actor, "user.remove", access.users.loggableName(name), () -> {
            String before = roleOf(name);
            access.users.remove(name, actor);
            return "The user's role was " + before;
        });
    }

    @Override
    public List<SessionRow> sessions() {
        return access.sessions.rows();
    }

    @Override
    public void endSession(String id, Actor actor) throws IOException {
        records.audited(
                actor,
                "session.end",
                loggableId(id),
                () -> access.sessions
                        .endById(id)
                        .map(user -> "Ended one of " + user + "'s sessions")
                        .orElseThrow(
                                () -> new RefusedException(Refusal.SESSION_UNKNOWN, "No open session has that id")));
    }

    @Override
    public List<TokenRow> tokens() {
        return access.tokens.all().stream()
                .map(token -> new TokenRow(
                        token.id(),
                        token.name(),
                        token.role().label(),
                        token.expiresAt(),
                        access.tokens.isProvisioned(token)))
                .toList();
    }

    @Override
    public NewToken createToken(String name, String role, OptionalInt days, Actor actor) throws IOException {
        try {
            NewToken created = newToken(name, role(role), days);
            String detail = "API token " + SignInAudit.clean(name) + ", " + role;
            records.record(AuditEvent.done(actor, "token.make", created.id(), detail));
            return created;
        } catch (IOException e) {
            records.record(AuditEvent.failed(actor, "token.make", "", e));
            throw e;
        }
    }

    private NewToken newToken(String name, Role role, OptionalInt days) throws IOException {
        if (days.orElse(1) < 1 || days.orElse(1) > MAX_DAYS) {
            throw Exchange.invalid("The lifetime must be 1 to " + MAX_DAYS + " days, but is " + days.getAsInt());
        }
        Optional<Instant> expiresAt = days.stream()
                .mapToObj(Duration::ofDays)
                .map(access.tokens::after)
                .findFirst();
        try {
            String text = access.tokens.create(name, role, expiresAt);
            return new NewToken(access.tokens.check(text).id(), name, role.label(), expiresAt, text);
        } catch (IllegalArgumentException e) {
            throw Exchange.invalid(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public void revokeToken(String id, Actor actor) throws IOException {
        records.audited(actor, "token.remove", loggableId(id), () -> {
            access.tokens.remove(id);
            return "API token";
        });
    }

    /** Returns the id only if it is well-formed, because users sometimes pass the secret token by mistake. */
    private static String loggableId(String id) {
        return id.matches("[0-9a-f]{12}") ? id : "";
    }

    private String roleOf(String name) {
        return access.users.find(name).map(user -> user.role().label()).orElse("");
    }

    private static Role userRole(String word) throws RefusedException {
        Role role = role(word);
        if (!role.isForUsers()) {
            throw new RefusedException(Refusal.ROLE_UNKNOWN, "The " + word + " role is only for API tokens");
        }
        return role;
    }

    private static Role role(String word) throws RefusedException {
        try {
            return Role.parse(word);
        } catch (IllegalArgumentException e) {
            throw new RefusedException(Refusal.ROLE_UNKNOWN, "There is no role named " + SignInAudit.clean(word), e);
        }
    }
}
