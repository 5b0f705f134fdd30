package org.bowline.content.sync;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.ContentReport;
import org.bowline.api.content.Digest;
import org.bowline.api.content.HostContentStatus;
import org.bowline.api.group.Entry;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Presence;
import org.bowline.api.peers.PresenceParser;
import org.bowline.base.json.Json;
import org.bowline.content.catalog.ContentSlice;

/** What the other hosts report about their content. Safe for use by any thread; no call waits. */
public final class HostContentReports {

    /** The key in presence under which a host says how many bytes it can still store. */
    static final String FREE = "content-free";

    private final Presence presence;
    private final ContentSlice listing;
    private final PresenceParser<ContentReport> parser =
            new PresenceParser<>(ContentReport.KEY, text -> Json.parse(text, ContentReport.class));

    public HostContentReports(Presence presence, ContentSlice listing) {
        this.presence = presence;
        this.listing = listing;
    }

    /** What the hosts report about their running transfers. */
    ChainReports transfers() {
        return new ChainReports(presence);
    }

    /** Hosts that do not answer the leaders. */
    Set<HostId> unreachable() {
        return presence.heard().entrySet().stream()
                .filter(heard -> !heard.getValue().reachable())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** The report of each host that has sent a readable one. */
    public Map<HostId, ContentReport> all() {
        Map<HostId, ContentReport> all = new HashMap<>();
        presence.heard().forEach((host, said) -> parser.of(said).ifPresent(report -> all.put(host, report)));
        return all;
    }

    /** How many bytes each host can still store, if it has reported that. */
    public Map<HostId, Long> free() {
        Map<HostId, Long> free = new HashMap<>();
        presence.heard()
                .forEach((host, said) -> said.text(FREE)
                        .filter(text -> text.matches("[0-9]{1,18}"))
                        .ifPresent(text -> free.put(host, Long.parseLong(text))));
        return free;
    }

    /** Reachable hosts that report the item as Synced. */
    Set<HostId> holders(CatalogItem item) {
        long listed = listing.get(item.digest()).map(Entry::revision).orElse(Long.MAX_VALUE);
        Map<HostId, ContentReport> reports = reachable();
        reports.values().removeIf(report -> !has(report, item, listed));
        return reports.keySet();
    }

    /** Those items that a reachable host reports as Synced. */
    Set<Digest> held(List<Entry<CatalogItem>> entries) {
        Collection<ContentReport> reports = reachable().values();
        return entries.stream()
                .filter(entry -> reports.stream().anyMatch(report -> has(report, entry.value(), entry.revision())))
                .map(entry -> entry.value().digest())
                .collect(Collectors.toSet());
    }

    private Map<HostId, ContentReport> reachable() {
        Map<HostId, ContentReport> reports = all();
        reports.keySet().removeAll(unreachable());
        return reports;
    }

    private static boolean has(ContentReport report, CatalogItem item, long listed) {
        return report.status(item, listed).equals(HostContentStatus.SYNCED);
    }
}
