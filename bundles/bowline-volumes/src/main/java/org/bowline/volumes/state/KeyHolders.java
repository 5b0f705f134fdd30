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
 * Records which hosts have which master keys. It is in the group's state, so it also covers hosts that are offline. It
 * has only the keys' ids. Thread-safe. Reads do not block; changes wait for their commit.
 */
public final class KeyHolders {
    private record Holding(HostId host, Set<String> keys) {}

    private final Group group;
    private final Slice<Holding> holdings;

    KeyHolders(Group group) {
        this.group = group;
        holdings = group.slice("snapshot-key-holders", Holding.class);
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
}
