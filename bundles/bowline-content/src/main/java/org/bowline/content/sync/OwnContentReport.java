package org.bowline.content.sync;

import static java.util.Comparator.comparing;
import static java.util.Comparator.comparingLong;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.ContentReport;
import org.bowline.api.content.HostContentStatus;
import org.bowline.api.content.HostContentStatus.State;
import org.bowline.api.group.Entry;
import org.bowline.api.peers.Presence;
import org.bowline.base.json.Json;
import org.bowline.content.catalog.DesiredContent;

/**
 * Builds this host's content report. It lists as many missing items as will fit in a presence value, in commit order.
 * If some do not fit, the report covers only the revisions before the first omitted item, so that other hosts do not
 * assume that the item is Synced.
 */
final class OwnContentReport {
    private static final int MAX_OTHERS = 16; // more would leave too little space for reasons

    private OwnContentReport() {}

    private record Missing(CatalogItem item, long revision, HostContentStatus status) {}

    static ContentReport of(DesiredContent desired, Function<CatalogItem, HostContentStatus> statuses) {
        List<Missing> missing = new ArrayList<>();
        double size = 0; // the sum may not fit into a long
        double left = 0;
        for (Entry<CatalogItem> entry : desired.entries().values()) {
            HostContentStatus status = statuses.apply(entry.value());
            size += entry.value().size();
            left += status.bytesLeft();
            if (status.state() != State.SYNCED) {
                missing.add(new Missing(entry.value(), entry.revision(), status));
            }
        }
        missing.sort(comparingLong(Missing::revision));
        int percent = size == 0 ? 100 : (int) ((size - left) * 100 / size);
        percent = missing.isEmpty() ? 100 : Math.min(99, percent);
        ContentReport report = reportWith(0, desired, missing, percent);
        for (int named = 1; named <= missing.size(); named++) { // start small, since only a few items fit
            ContentReport longer = reportWith(named, desired, missing, percent);
            if (Json.bytes(longer).length > Presence.MAX_VALUE) {
                return report;
            }
            report = longer;
        }
        return report;
    }

    /** Returns a report that lists the first {@code count} missing items. */
    private static ContentReport reportWith(int count, DesiredContent desired, List<Missing> missing, int percent) {
        HostContentStatus worst = missing.stream()
                .map(Missing::status)
                .min(comparing(status -> status.state() != State.NOT_SYNCED))
                .orElse(HostContentStatus.SYNCED);
        Map<String, HostContentStatus> named = new LinkedHashMap<>();
        missing.subList(0, count).forEach(one -> named.put(one.item().digest().value(), one.status()));
        List<Missing> others = missing.subList(count, missing.size());
        boolean fits = !others.isEmpty() && others.size() <= MAX_OTHERS;
        return new ContentReport(
                others.isEmpty() ? desired.newest() : others.get(0).revision() - 1,
                worst.state(),
                percent,
                worst.reason(),
                worst.fix(),
                named,
                fits ? desired.newest() : 0,
                fits ? prefixes(others) : "");
    }

    private static String prefixes(List<Missing> others) {
        return others.stream()
                .map(one -> ContentReport.prefix(one.item().digest()))
                .collect(Collectors.joining(" "));
    }
}
