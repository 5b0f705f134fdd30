package org.bowline.volumes.state;

import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.api.Actor;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Entry;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Slice;
import org.bowline.api.identity.HostId;

/**
 * Records which master keys the hosts and the last site backup have. It is in the group's state, so it also covers
 * hosts that are offline. It has only the keys' ids. Thread-safe. Reads do not block; changes wait for their commit.
 */
public final class KeyHolders {
    private static final String LAST = "last";

    private record Holding(HostId host, Set<String> keys) {}

    private record Backup(Set<String> keys) {}

    private final Group group;
    private final Slice<Holding> holdings;
    private final Slice<Backup> backups;

    KeyHolders(Group group) {
        this.group = group;
        holdings = group.slice("snapshot-key-holders", Holding.class);
        backups = group.slice("snapshot-keys-backed-up", Backup.class);
    }

    public Set<String> of(HostId host) {
        return holdings.get(host.value()).map(entry -> entry.value().keys()).orElse(Set.of());
    }

    /** Omits hosts that are no longer linked. */
    Map<HostId, Set<String>> all() {
        GroupView view = group.view();
        return holdings.all().values().stream()
                .map(Entry::value)
                .filter(holding -> view.member(holding.host()).isPresent())
                .collect(Collectors.toMap(Holding::host, Holding::keys));
    }

    public void setOwn(Set<String> keys) throws IOException {
        set(group.view().self(), keys);
    }

    /** Commits only if the keys have changed. */
    public void set(HostId host, Set<String> keys) throws IOException {
        if (!of(host).equals(keys)) {
            Change change = keys.isEmpty()
                    ? holdings.remove(host.value())
                    : holdings.put(host.value(), new Holding(host, keys));
            group.commit(Commit.of(Actor.SYSTEM, change));
        }
    }

    Set<String> backedUp() {
        return backups.get(LAST).map(entry -> entry.value().keys()).orElse(Set.of());
    }

    /** Commits only if the keys have changed. */
    public void setBackedUp(Set<String> keys) throws IOException {
        if (!backedUp().equals(keys)) {
            group.commit(Commit.of(Actor.SYSTEM, backups.put(LAST, new Backup(keys))));
        }
    }
}
