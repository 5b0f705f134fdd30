package org.bowline.rest;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.ContentItem;
import org.bowline.api.content.ContentPage;
import org.bowline.api.content.Digest;
import org.bowline.api.content.HostContentStatus;
import org.bowline.api.group.Group;
import org.bowline.api.group.SetAsideChanges;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.pairing.LeaderView;
import org.bowline.spi.rest.ItemList;
import org.bowline.spi.rest.Role;

/** Response types that differ from the modules' own records. Shared by routes and events. */
final class RestViews {
    private RestViews() {}

    /**
     * The table of linked hosts.
     *
     * @param ready whether this host has finished starting, and is ready to link and to store content
     */
    record Hosts(List<HostRow> items, boolean ready) {}

    /**
     * The result of uploading a file.
     *
     * @param noSpaceOn the hosts that do not have enough free space for the file
     */
    record Uploaded(@JsonUnwrapped ContentItem item, List<Catalog.Shortage> noSpaceOn) {}

    /**
     * The result of uploading and unpacking an archive.
     *
     * @param noSpaceOn the hosts that do not have enough free space for the files
     */
    record Unpacked(List<ContentItem> items, List<Catalog.Shortage> noSpaceOn) {}

    /** The sync status of one content item on one host. */
    record SyncRow(
            HostId host, Digest digest, @JsonUnwrapped HostContentStatus status) {}

    /** Removes the secret pairing token from the view, unless the given role is allowed to use the token. */
    static LeaderView leader(LeaderView view, Role role) {
        return role.covers(Role.OPERATOR)
                ? view
                : new LeaderView(
                        view.leading(),
                        Optional.empty(),
                        view.cannotStart(),
                        view.cannotStop(),
                        view.cannotTakeOver(),
                        view.challenge(),
                        view.joining());
    }

    /**
     * A summary of set-aside changes. It omits the values, which only admins may see.
     *
     * @param count the number of changes
     */
    record SetAsideRow(String id, String group, long generation, String successor, Instant time, int count) {
        static SetAsideRow of(SetAsideChanges aside) {
            return new SetAsideRow(
                    aside.id(),
                    aside.group(),
                    aside.generation(),
                    aside.successor(),
                    aside.time(),
                    aside.items().size());
        }
    }

    static ItemList<SetAsideRow> aside(Group group) {
        return new ItemList<>(
                group.setAsideChanges().stream().map(SetAsideRow::of).toList());
    }

    /** Returns the status of the page's items on every host. */
    static ItemList<SyncRow> sync(Catalog catalog, ContentPage page) {
        return new ItemList<>(rows(catalog.statusByHost(), page, held -> true));
    }

    /**
     * The sync status, omitting rows with the status Synced.
     *
     * @param hosts the hosts; a host has every item in {@code digests} unless a row in {@code items} says otherwise
     */
    record Unsynced(List<HostId> hosts, List<Digest> digests, List<SyncRow> items) {}

    static Unsynced unsynced(Catalog catalog, ContentPage page) {
        Map<HostId, Map<Digest, HostContentStatus>> holdings = catalog.statusByHost();
        return new Unsynced(
                List.copyOf(holdings.keySet()),
                digests(page)
                        .filter(digest -> holdings.values().stream().allMatch(held -> held.containsKey(digest)))
                        .toList(),
                rows(holdings, page, held -> held.state() != HostContentStatus.State.SYNCED));
    }

    private static Stream<Digest> digests(ContentPage page) {
        return page.items().stream().map(ContentItem::digest).distinct();
    }

    private static List<SyncRow> rows(
            Map<HostId, Map<Digest, HostContentStatus>> holdings,
            ContentPage page,
            Predicate<HostContentStatus> filter) {
        List<SyncRow> rows = new ArrayList<>();
        holdings.forEach((host, all) -> digests(page).forEach(digest -> {
            HostContentStatus status = all.get(digest); // null if the item was just removed
            if (status != null && filter.test(status)) {
                rows.add(new SyncRow(host, digest, status));
            }
        }));
        return rows;
    }
}
