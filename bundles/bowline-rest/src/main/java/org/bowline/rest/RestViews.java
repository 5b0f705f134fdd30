package org.bowline.rest;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.ContentItem;
import org.bowline.api.content.Digest;
import org.bowline.api.content.HostContentStatus;
import org.bowline.api.group.Group;
import org.bowline.api.group.SetAsideChanges;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.pairing.LeaderView;
import org.bowline.spi.rest.ItemList;
import org.bowline.spi.rest.Role;

/** What this API says otherwise than the records of the modules do; routes and events share it. */
final class RestViews {
    private RestViews() {}

    /**
     * The table of linked hosts.
     *
     * @param ready whether this host can link and hold content now
     */
    record Hosts(List<HostRow> items, boolean ready) {}

    /**
     * A file that was taken in.
     *
     * @param noSpaceOn hosts on which it will not fit until something is freed there
     */
    record Taken(@JsonUnwrapped ContentItem item, List<Catalog.Shortage> noSpaceOn) {}

    /**
     * The files of an archive that were taken in.
     *
     * @param noSpaceOn hosts on which they will not fit until something is freed there
     */
    record Unpacked(List<ContentItem> items, List<Catalog.Shortage> noSpaceOn) {}

    /** How far one content bundle is on one host. */
    record SyncRow(
            HostId host, Digest digest, @JsonUnwrapped HostContentStatus status) {}

    /** The token is a secret, so those who may not use it do not see it. */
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
     * That something was set aside; its values are for admins alone.
     *
     * @param count of its items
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
        return new ItemList<>(group.aside().stream().map(SetAsideRow::of).toList());
    }

    /** The whole matrix: thousands of rows in a large group. */
    static ItemList<SyncRow> sync(Catalog catalog) {
        return new ItemList<>(rows(catalog.holdings(), held -> true));
    }

    /**
     * The matrix without what is synced.
     *
     * @param hosts that hold all of the digests, but for what the items say
     */
    record Unsynced(List<HostId> hosts, List<Digest> digests, List<SyncRow> items) {}

    static Unsynced unsynced(Catalog catalog) {
        Map<HostId, Map<Digest, HostContentStatus>> holdings = catalog.holdings();
        return new Unsynced(
                List.copyOf(holdings.keySet()),
                holdings.values().stream() // each host has a status for every item
                        .limit(1)
                        .flatMap(held -> held.keySet().stream())
                        .toList(),
                rows(holdings, held -> held.state() != HostContentStatus.State.SYNCED));
    }

    private static List<SyncRow> rows(
            Map<HostId, Map<Digest, HostContentStatus>> holdings, Predicate<HostContentStatus> wanted) {
        List<SyncRow> rows = new ArrayList<>();
        holdings.forEach((host, all) -> all.forEach((digest, status) -> {
            if (wanted.test(status)) {
                rows.add(new SyncRow(host, digest, status));
            }
        }));
        return rows;
    }
}
