package org.bowline.rest.auth;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bowline.api.Actor;
import org.bowline.api.DisplayName;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.identity.Passwords;
import org.bowline.api.rest.Accounts;
import org.bowline.api.rest.Accounts.UserRow;
import org.bowline.api.rest.Accounts.UserScope;
import org.bowline.spi.rest.Role;

/**
 * All users who can sign in on this host: its local users and the group's users. A local user hides a site user with
 * the same name. The setup code exists only while there are no users. Thread-safe; reads never block.
 */
final class Users {
    /** The maximum number of users per host, and per group. */
    static final int MAX = 200;

    private static final String LOCAL_ACCOUNT = "user:";

    /** A dummy hash that is checked for unknown users, so that the response time does not reveal which users exist. */
    private static final String DUMMY_HASH = "$argon2id$nobody";

    /** A name must be usable as a segment of a REST path, and must not start or end with a space. */
    private static final Pattern NAME = Pattern.compile("(?!\\.{1,2}$| )[^/\\\\%;]*[^/\\\\%; ]");

    private final HostUsers local; // writes are guarded by this
    private final GroupUsers shared; // writes are guarded by this
    private final SetupCode setup; // writes are guarded by this
    private final Passwords passwords;

    Users(HostUsers local, GroupUsers shared, SetupCode setup, Passwords passwords) throws IOException {
        this.local = local;
        this.shared = shared;
        this.setup = setup;
        this.passwords = passwords;
        setup.needed(!any());
    }

    /** Returns whether at least one user exists. */
    boolean any() {
        return !all().isEmpty();
    }

    /** Returns the user with the given name. */
    Optional<User> find(String name) {
        return byPrecedence(local.stored(), shared.copy().users())
                .filter(user -> user.name().equals(name))
                .findFirst();
    }

    /** Returns the user if the password is correct. Takes the same time whether or not the user exists. */
    Optional<User> check(String name, char[] password) {
        Optional<User> user = find(name);
        String hash = user.map(User::hash).orElse(DUMMY_HASH);
        boolean matches = password.length <= PasswordPolicy.MAX_LENGTH && passwords.matches(password, hash);
        return matches ? user : Optional.empty();
    }

    /**
     * Returns a name that is safe to log. Users sometimes type their password into the name field, so only the names of
     * existing users are returned.
     */
    String loggableName(String typed) {
        return find(typed).map(User::name).orElse("unknown user");
    }

    /** Returns the {@linkplain Accounts#hasLostRole account id} of a user who is signed in. */
    String account(User user) {
        return (scope(user.name()) == UserScope.GROUP ? Accounts.GROUP_ACCOUNT : LOCAL_ACCOUNT) + user.id();
    }

    /** See {@link Accounts#hasLostRole}. The copy of the group's users is not used, because it may lack a new one. */
    boolean hasLostRole(String account, Role role) {
        if (account.startsWith(Accounts.GROUP_ACCOUNT)) {
            return shared.agreed()
                    .filter(group -> !accounts(Accounts.GROUP_ACCOUNT, group.users().stream(), role)
                            .contains(account))
                    .isPresent();
        }
        return !accounts(LOCAL_ACCOUNT, byPrecedence(local.stored(), List.of()), role)
                .contains(account);
    }

    private static List<String> accounts(String prefix, Stream<User> users, Role role) {
        return users.filter(user -> user.role().covers(role))
                .map(user -> prefix + user.id())
                .toList();
    }

    List<UserRow> rows() {
        return all().values().stream().map(this::row).toList();
    }

    private UserRow row(User user) {
        UserScope scope = scope(user.name());
        boolean hides = scope != UserScope.GROUP && has(shared.copy().users(), user.name());
        return new UserRow(user.name(), user.role().label(), scope, hides);
    }

    /**
     * Creates the first admin.
     *
     * @throws RefusedException {@code SETUP_DONE}, {@code PASSWORD_WEAK}, {@code USER_NAME_INVALID}
     */
    synchronized void addFirst(String name, char[] password, Actor actor) throws IOException {
        if (any()) {
            throw new RefusedException(Refusal.SETUP_DONE, "This host already has a user");
        }
        add(name, Role.ADMIN, UserScope.HOST, password, actor);
    }

    synchronized void add(String name, Role role, UserScope scope, char[] password, Actor actor) throws IOException {
        if (!DisplayName.isValid(name, User.MAX_NAME) || !NAME.matcher(name).matches()) {
            throw new RefusedException(Refusal.USER_NAME_INVALID, "The requested name is " + SignInAudit.clean(name));
        }
        User user = new User(name, role, hash(name, password), UUID.randomUUID().toString());
        edit(scope, actor, now -> {
            if (has(now, name) || find(name).isPresent()) {
                throw new RefusedException(Refusal.USER_EXISTS, "A user named " + name + " already exists");
            }
            if (now.size() >= MAX) {
                throw new RefusedException(
                        Refusal.REQUEST_INVALID, "The limit of " + MAX + " users has been reached. Remove one first");
            }
            return Stream.concat(now.stream(), Stream.of(user)).toList();
        });
    }

    synchronized void changeRole(String name, Role role, Actor actor) throws IOException {
        replace(name, actor, user -> Stream.of(user.withRole(role)));
    }

    /**
     * Changes the password of a user who has just entered the old one. The change is refused if an admin has modified
     * the user in the meantime.
     *
     * @return the user with the new password
     */
    synchronized User changePassword(User authenticated, char[] password, Actor actor) throws IOException {
        if (!find(authenticated.name()).equals(Optional.of(authenticated))) {
            throw new RefusedException(Refusal.STALE_REVISION, "An admin has modified this user's account");
        }
        String hash = hash(authenticated.name(), password);
        setHash(authenticated.name(), hash, actor);
        return authenticated.withHash(hash);
    }

    synchronized void resetPassword(String name, char[] password, Actor actor) throws IOException {
        setHash(name, hash(name, password), actor);
    }

    private void setHash(String name, String hash, Actor actor) throws IOException {
        if (scope(name) == UserScope.FILE) {
            local.storeProvisionedHash(hash);
        } else {
            replace(name, actor, user -> Stream.of(user.withHash(hash)));
        }
    }

    synchronized void remove(String name, Actor actor) throws IOException {
        replace(name, actor, user -> Stream.empty());
    }

    /**
     * Updates the local copy of the group's users. If this host has changed groups and would be left without an admin,
     * the admins of the former group become local users until the host joins a group that has admins.
     *
     * @return the names of the admins who became local users
     */
    synchronized List<String> followGroup() throws IOException {
        GroupUsers.Copy before = shared.copy();
        GroupUsers.Copy next = shared.agreed().orElse(before);
        List<User> kept = List.of();
        if (!next.group().equals(before.group()) && !hasAdmin(local.stored(), next.users())) {
            kept = all().values().stream().filter(User::isAdmin).toList();
        }
        if (!kept.isEmpty()) {
            local.retain(kept);
        }
        shared.save(next);
        if (next.users().stream().anyMatch(User::isAdmin) && !next.group().equals(before.group())) {
            removeRetained(next.users());
        }
        setup.needed(!any());
        return kept.stream().map(User::name).toList();
    }

    /**
     * Removes the admins that were retained from a former group. Otherwise they would hide site users with the same
     * names, and could still sign in after being removed from the group.
     */
    private void removeRetained(List<User> ofGroup) throws IOException {
        List<User> rest = local.withoutRetained();
        if (!rest.equals(local.stored()) && hasAdmin(rest, ofGroup)) {
            local.store(rest);
        }
    }

    private void replace(String name, Actor actor, Function<User, Stream<User>> change) throws IOException {
        UserScope scope = scope(name);
        if (scope == UserScope.FILE) {
            throw new RefusedException(Refusal.SETTING_IN_FILE, "The user " + name + " is defined in etc/bowline.yaml");
        }
        edit(scope, actor, now -> {
            if (!has(now, name)) {
                throw new RefusedException(Refusal.USER_UNKNOWN, "This host has no user with that name");
            }
            return now.stream()
                    .flatMap(user -> user.name().equals(name) ? change.apply(user) : Stream.of(user))
                    .toList();
        });
    }

    private void edit(UserScope scope, Actor actor, GroupUsers.Edit edit) throws IOException {
        if (scope == UserScope.GROUP) {
            shared.commit(now -> requireAdmin(local.stored(), edit.apply(now), scope), actor);
            shared.save(shared.agreed().orElse(shared.copy()));
        } else {
            local.store(requireAdmin(edit.apply(local.stored()), shared.copy().users(), scope));
        }
        setup.needed(!any());
    }

    /** Checks that at least one of the two lists contains an admin, and returns the list for the changed scope. */
    private List<User> requireAdmin(List<User> stored, List<User> ofGroup, UserScope changed) throws RefusedException {
        if (!hasAdmin(stored, ofGroup)) {
            throw new RefusedException(Refusal.ADMIN_NEEDED, "At least one of this host's users must be an admin");
        }
        return changed == UserScope.GROUP ? ofGroup : stored;
    }

    private boolean hasAdmin(List<User> stored, List<User> ofGroup) {
        return merged(stored, ofGroup).values().stream().anyMatch(User::isAdmin);
    }

    private Map<String, User> all() {
        return merged(local.stored(), shared.copy().users());
    }

    /** Returns the effective users, keyed by name. */
    private Map<String, User> merged(List<User> stored, List<User> ofGroup) {
        Map<String, User> all = new TreeMap<>();
        byPrecedence(stored, ofGroup).forEach(user -> all.putIfAbsent(user.name(), user));
        return all;
    }

    /** Returns the users in order of precedence. Local users come first, so the group cannot hijack a local account. */
    private Stream<User> byPrecedence(List<User> stored, List<User> ofGroup) {
        return Stream.concat(local.provisioned().stream(), Stream.concat(stored.stream(), ofGroup.stream()));
    }

    /** Returns where a user is defined. An unknown name is treated as local. */
    private UserScope scope(String name) {
        if (has(local.provisioned().stream().toList(), name)) {
            return UserScope.FILE;
        }
        return !has(local.stored(), name) && has(shared.copy().users(), name) ? UserScope.GROUP : UserScope.HOST;
    }

    private static boolean has(List<User> users, String name) {
        return users.stream().anyMatch(user -> user.name().equals(name));
    }

    private String hash(String name, char[] password) throws RefusedException {
        PasswordPolicy.check(password, name);
        return passwords.hash(password);
    }
}
