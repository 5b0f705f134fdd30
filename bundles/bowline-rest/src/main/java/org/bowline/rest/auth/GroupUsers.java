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
 * The users of the group. Sign-in reads a copy, which is also on the disk, so it needs neither the leader nor the
 * group's module. Any thread may read; one at a time may write.
 */
final class GroupUsers {
    /** All users are one value, so that one precondition covers the rule that an admin stays. */
    private static final String KEY = "all";

    /** The users as of one revision of one group. */
    record Copy(String group, long revision, List<User> users) {
        Copy {
            Objects.requireNonNull(group, "group");
            users = users.stream().limit(Users.MAX).toList();
        }
    }

    private record Listed(List<User> users) {
        Listed {
            users = List.copyOf(users);
        }
    }

    /** Makes the next list of users, or refuses. */
    interface Edit {
        List<User> apply(List<User> now) throws RefusedException;
    }

    private final StateFile file;
    private volatile Copy copy;
    private Copy written;
    private volatile @Nullable Group group; // null while its module is away

    GroupUsers(Path directory) throws IOException {
        this.file = new StateFile(directory.resolve("group-users.json"));
        this.copy = file.readOrDrop(bytes -> ApiJson.MAPPER.readValue(bytes, Copy.class))
                .orElse(new Copy("", 0, List.of()));
        this.written = copy;
    }

    /** Tells the group's service, or that it is gone. */
    void use(@Nullable Group service) {
        group = service;
    }

    Copy copy() {
        return copy;
    }

    /** What the group has agreed on; empty if this host does not know that now, or if the copy is newer. */
    Optional<Copy> agreed() {
        Group now = group;
        if (now == null) {
            return Optional.empty();
        }
        GroupView view = now.view();
        Optional<Entry<Listed>> entry = now.slice(Accounts.SLICE, Listed.class).get(KEY);
        Copy agreed = new Copy(view.id(), entry.map(Entry::revision).orElse(0L), users(entry));
        // A log that is read again after a start passes through older states, with users who were removed since.
        boolean older = agreed.group().equals(copy.group()) && agreed.revision() < copy.revision();
        boolean settled = view.known() && now.view().id().equals(view.id());
        return settled && !older ? Optional.of(agreed) : Optional.empty();
    }

    /** Replaces the copy. It counts even if the disk fails: a removed user must not stay because the disk is full. */
    void keep(Copy next) throws IOException {
        copy = next;
        if (!next.equals(written) && !(next.users().isEmpty() && written.users().isEmpty())) {
            file.write(ApiJson.bytes(next));
            written = next;
        }
    }

    /** Commits a change. The copy has it after the next {@link #keep}. */
    void commit(Edit edit, Actor actor) throws IOException {
        Group now = group;
        if (now == null) {
            throw new RefusedException(Refusal.STARTING, "The group's module is not there now");
        }
        RefusedException.throwIf(now.view().cannotChange(Instant.now()));
        Slice<Listed> slice = now.slice(Accounts.SLICE, Listed.class);
        Attempt.untilFresh(() -> {
            Optional<Entry<Listed>> read = slice.get(KEY);
            List<User> next = edit.apply(users(read));
            // Other hosts may have no admin of their own.
            if (next.stream().noneMatch(User::isAdmin)
                    && !(next.isEmpty() && now.view().alone())) {
                throw new RefusedException(Refusal.ADMIN_NEEDED, "One of the group's users has to be an admin");
            }
            Precondition same = read.map(entry -> slice.unchanged(KEY, entry)).orElse(slice.absent(KEY));
            return now.commit(new Commit(List.of(slice.put(KEY, new Listed(next))), List.of(same), actor));
        });
    }

    private static List<User> users(Optional<Entry<Listed>> entry) {
        return entry.map(there -> there.value().users()).orElse(List.of());
    }
}
