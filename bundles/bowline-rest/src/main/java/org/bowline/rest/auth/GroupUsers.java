package org.bowline.rest.auth;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.group.Attempt;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Entry;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Precondition;
import org.bowline.api.group.Slice;
import org.bowline.api.rest.Accounts;
import org.bowline.base.file.StateFile;
import org.bowline.spi.rest.ApiJson;
import org.jspecify.annotations.Nullable;

/**
 * The users of the group. Sign-in uses a local copy stored on disk, so it works even if the leader or the group module
 * is unavailable. Reads are thread-safe; writes must be serialised by the caller.
 */
final class GroupUsers {
    /**
     * All users are stored under one key, so that a single precondition can guarantee that at least one admin remains.
     */
    private static final String KEY = "all";

    /** A snapshot of a group's users at a specific revision. */
    record Copy(String group, long revision, List<User> users) {
        Copy {
            Objects.requireNonNull(group, "group");
            users = users.stream().limit(Users.MAX).toList();
        }
    }

    private record UserList(List<User> users) {
        UserList {
            users = List.copyOf(users);
        }
    }

    /** Computes the new list of users, or refuses the change. */
    interface Edit {
        List<User> apply(List<User> now) throws RefusedException;
    }

    private final StateFile file;
    private volatile Copy copy;
    private Copy written;
    private volatile @Nullable Group group; // null while the group module is unavailable

    GroupUsers(Path directory) throws IOException {
        this.file = new StateFile(directory.resolve("group-users.json"));
        this.copy = file.readOrDelete(bytes -> ApiJson.MAPPER.readValue(bytes, Copy.class))
                .orElse(new Copy("", 0, List.of()));
        this.written = copy;
    }

    /** Sets the group service, or null when it becomes unavailable. */
    void use(@Nullable Group service) {
        group = service;
    }

    Copy copy() {
        return copy;
    }

    /** Returns the committed users, or empty if they are currently unknown or are older than the local copy. */
    Optional<Copy> agreed() {
        Group now = group;
        if (now == null) {
            return Optional.empty();
        }
        GroupView view = now.view();
        Optional<Entry<UserList>> entry =
                now.slice(Accounts.SLICE, UserList.class).get(KEY);
        Copy agreed = new Copy(view.id(), entry.map(Entry::revision).orElse(0L), users(entry));
        // When the log is replayed after a restart, older states briefly reappear. They may contain users who have
        // since been removed.
        boolean older = agreed.group().equals(copy.group()) && agreed.revision() < copy.revision();
        boolean settled = view.hasState() && now.view().id().equals(view.id());
        return settled && !older ? Optional.of(agreed) : Optional.empty();
    }

    /**
     * Replaces the local copy. The new copy takes effect even if it cannot be written to disk, so that a removed user
     * cannot keep signing in when the disk is full.
     */
    void save(Copy next) throws IOException {
        copy = next;
        if (!next.equals(written) && !(next.users().isEmpty() && written.users().isEmpty())) {
            file.write(ApiJson.bytes(next));
            written = next;
        }
    }

    /** Commits a change. The change appears in the local copy after the next call to {@link #save}. */
    void commit(Edit edit, Actor actor) throws IOException {
        Group now = group;
        if (now == null) {
            throw new RefusedException(Refusal.STARTING, "The group module is currently unavailable");
        }
        RefusedException.throwIf(now.view().cannotChange(Instant.now()));
        Slice<UserList> slice = now.slice(Accounts.SLICE, UserList.class);
        Attempt.retryOnConflict(() -> {
            Optional<Entry<UserList>> read = slice.get(KEY);
            List<User> next = edit.apply(users(read));
            // Other hosts may have no admin of their own.
            if (next.stream().noneMatch(User::isAdmin)
                    && !(next.isEmpty() && now.view().hasSingleMember())) {
                throw new RefusedException(Refusal.ADMIN_NEEDED, "At least one of the site's users must be an admin");
            }
            Precondition precondition =
                    read.map(entry -> slice.unchanged(KEY, entry)).orElse(slice.absent(KEY));
            return now.commit(new Commit(List.of(slice.put(KEY, new UserList(next))), List.of(precondition), actor));
        });
    }

    private static List<User> users(Optional<Entry<UserList>> entry) {
        return entry.map(existing -> existing.value().users()).orElse(List.of());
    }
}
