package org.bowline.rest.auth;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bowline.api.Actor;
import org.bowline.api.DisplayName;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.identity.Passwords;
import org.bowline.api.rest.Accounts.UserRow;
import org.bowline.api.rest.Accounts.UserScope;
import org.bowline.spi.rest.Role;

/**
 * Who can sign in on this host: its own users, and those of the group whose names it does not have itself. The setup
 * code exists while there is nobody. Safe for use by any thread; what reads never waits for a change.
 */
final class Users {
    /** Users of a host, and of a group. */
    static final int MAX = 200;

    /** The hash that a password is checked against if there is no such user, so that it takes as long. */
    private static final String NOBODY = "$argon2id$nobody";

    /** A name is a part of a path in REST, and has no blank at its ends. */
    private static final Pattern NAME = Pattern.compile("(?!\\.{1,2}$| )[^/\\\\%;]*[^/\\\\%; ]");

    private final HostUsers own; // written under this
    private final GroupUsers shared; // written under this
    private final SetupCode setup; // written under this
    private final Passwords passwords;

    Users(HostUsers own, GroupUsers shared, SetupCode setup, Passwords passwords) throws IOException {
        this.own = own;
        this.shared = shared;
        this.setup = setup;
        this.passwords = passwords;
        setup.needed(!any());
    }

    /** Whether anybody can sign in. */
    boolean any() {
        return !all().isEmpty();
    }

    /** The user who signs in with that name. */
    Optional<User> find(String name) {
        return ranked(own.stored(), shared.copy().users())
                .filter(user -> user.name().equals(name))
                .findFirst();
    }

    /** The user of that name and password; takes the same time for a name that is not there. */
    Optional<User> check(String name, char[] password) {
        Optional<User> user = find(name);
        String hash = user.map(User::hash).orElse(NOBODY);
        boolean right = password.length <= PasswordPolicy.MAX_LENGTH && passwords.matches(password, hash);
        return right ? user : Optional.empty();
    }

    /**
     * What a log may say of a name that did not get in: people type a password in its place, so only the name of a user
     * is told.
     */
    String told(String typed) {
        return find(typed).map(User::name).orElse("unknown user");
    }

    List<UserRow> rows() {
        return all().values().stream().map(this::row).toList();
    }

    private UserRow row(User user) {
        UserScope scope = scope(user.name());
        boolean hides = scope != UserScope.GROUP && has(shared.copy().users(), user.name());
        return new UserRow(user.name(), user.role().word(), scope, hides);
    }

    /**
     * Makes the first admin.
     *
     * @throws RefusedException {@code SETUP_DONE}, {@code PASSWORD_WEAK}, {@code USER_NAME_INVALID}
     */
    synchronized void addFirst(String name, char[] password, Actor actor) throws IOException {
        if (any()) {
            throw new RefusedException(Refusal.SETUP_DONE, "This host has a user");
        }
        add(name, Role.ADMIN, UserScope.HOST, password, actor);
    }

    synchronized void add(String name, Role role, UserScope scope, char[] password, Actor actor) throws IOException {
        if (!DisplayName.isValid(name, User.MAX_NAME) || !NAME.matcher(name).matches()) {
            throw new RefusedException(Refusal.USER_NAME_INVALID, "It is " + SignInAudit.clean(name));
        }
        User user = new User(name, role, hash(name, password));
        edit(scope, actor, now -> {
            if (has(now, name) || find(name).isPresent()) {
                throw new RefusedException(Refusal.USER_EXISTS, name + " can sign in here already");
            }
            if (now.size() >= MAX) {
                throw new RefusedException(Refusal.REQUEST_INVALID, "There are " + MAX + " users; remove some first");
            }
            return Stream.concat(now.stream(), Stream.of(user)).toList();
        });
    }

    synchronized void changeRole(String name, Role role, Actor actor) throws IOException {
        replace(name, actor, user -> Stream.of(user.withRole(role)));
    }

    /**
     * Changes the password of a user who has just proved the old one; refused if an admin has reset it meanwhile.
     *
     * @return the user with the new password
     */
    synchronized User changePassword(User proved, char[] password, Actor actor) throws IOException {
        if (!find(proved.name()).equals(Optional.of(proved))) {
            throw new RefusedException(Refusal.STALE_REVISION, "An admin has changed this user");
        }
        String hash = hash(proved.name(), password);
        setHash(proved.name(), hash, actor);
        return proved.withHash(hash);
    }

    synchronized void resetPassword(String name, char[] password, Actor actor) throws IOException {
        setHash(name, hash(name, password), actor);
    }

    private void setHash(String name, String hash, Actor actor) throws IOException {
        if (scope(name) == UserScope.FILE) {
            own.storeProvisionedHash(hash);
        } else {
            replace(name, actor, user -> Stream.of(user.withHash(hash)));
        }
    }

    synchronized void remove(String name, Actor actor) throws IOException {
        replace(name, actor, user -> Stream.empty());
    }

    /**
     * Takes over the users that the group has now. If this host has changed its group and would have no admin left, the
     * admins of the former group become its own users, until it joins a group that has admins.
     *
     * @return the names of these admins
     */
    synchronized List<String> followGroup() throws IOException {
        GroupUsers.Copy before = shared.copy();
        GroupUsers.Copy next = shared.agreed().orElse(before);
        List<User> kept = List.of();
        if (!next.group().equals(before.group()) && !hasAdmin(own.stored(), next.users())) {
            kept = all().values().stream().filter(User::isAdmin).toList();
        }
        if (!kept.isEmpty()) {
            own.keep(kept);
        }
        shared.keep(next);
        if (next.users().stream().anyMatch(User::isAdmin) && !next.group().equals(before.group())) {
            dropKept(next.users());
        }
        setup.needed(!any());
        return kept.stream().map(User::name).toList();
    }

    /** Else they would hide the group's users of their names, and outlive their removal from the group. */
    private void dropKept(List<User> ofGroup) throws IOException {
        List<User> rest = own.withoutKept();
        if (!rest.equals(own.stored()) && hasAdmin(rest, ofGroup)) {
            own.store(rest);
        }
    }

    private void replace(String name, Actor actor, Function<User, Stream<User>> change) throws IOException {
        UserScope scope = scope(name);
        if (scope == UserScope.FILE) {
            throw new RefusedException(Refusal.SETTING_IN_FILE, name + " is the admin of etc/bowline.yaml");
        }
        edit(scope, actor, now -> {
            if (!has(now, name)) {
                throw new RefusedException(Refusal.USER_UNKNOWN, "Nobody signs in here with that name");
            }
            return now.stream()
                    .flatMap(user -> user.name().equals(name) ? change.apply(user) : Stream.of(user))
                    .toList();
        });
    }

    private void edit(UserScope scope, Actor actor, GroupUsers.Edit edit) throws IOException {
        if (scope == UserScope.GROUP) {
            shared.commit(now -> requireAdmin(own.stored(), edit.apply(now), scope), actor);
            shared.keep(shared.agreed().orElse(shared.copy()));
        } else {
            own.store(requireAdmin(edit.apply(own.stored()), shared.copy().users(), scope));
        }
        setup.needed(!any());
    }

    /** The list of the scope that is changed, if this host has an admin with both lists. */
    private List<User> requireAdmin(List<User> stored, List<User> ofGroup, UserScope changed) throws RefusedException {
        if (!hasAdmin(stored, ofGroup)) {
            throw new RefusedException(Refusal.ADMIN_NEEDED, "One of this host's users has to be an admin");
        }
        return changed == UserScope.GROUP ? ofGroup : stored;
    }

    private boolean hasAdmin(List<User> stored, List<User> ofGroup) {
        return merged(stored, ofGroup).values().stream().anyMatch(User::isAdmin);
    }

    private Map<String, User> all() {
        return merged(own.stored(), shared.copy().users());
    }

    /** By name. */
    private Map<String, User> merged(List<User> stored, List<User> ofGroup) {
        Map<String, User> all = new TreeMap<>();
        ranked(stored, ofGroup).forEach(user -> all.putIfAbsent(user.name(), user));
        return all;
    }

    /** The first of a name counts, so the group cannot take over an account of the host. */
    private Stream<User> ranked(List<User> stored, List<User> ofGroup) {
        return Stream.concat(own.provisioned().stream(), Stream.concat(stored.stream(), ofGroup.stream()));
    }

    /** An unknown name counts as the host's. */
    private UserScope scope(String name) {
        if (has(own.provisioned().stream().toList(), name)) {
            return UserScope.FILE;
        }
        return !has(own.stored(), name) && has(shared.copy().users(), name) ? UserScope.GROUP : UserScope.HOST;
    }

    private static boolean has(List<User> users, String name) {
        return users.stream().anyMatch(user -> user.name().equals(name));
    }

    private String hash(String name, char[] password) throws RefusedException {
        PasswordPolicy.check(password, name);
        return passwords.hash(password);
    }
}
