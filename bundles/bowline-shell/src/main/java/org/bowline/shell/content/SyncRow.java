package org.bowline.shell.content;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.Digest;
import org.bowline.api.content.HostContentStatus;
import org.bowline.api.identity.HostId;
import org.bowline.spi.shell.ColouredText;

/** The sync state of one content item on one host, as represented in the REST API. */
record SyncRow(HostId host, Digest digest, @JsonUnwrapped HostContentStatus status) {
    /** Returns the rows for every host and each of the given items. */
    static List<SyncRow> of(Catalog catalog, Stream<Digest> digests) {
        Map<HostId, Map<Digest, HostContentStatus>> holdings = new TreeMap<>(catalog.statusByHost());
        return digests.distinct()
                .flatMap(digest -> holdings.entrySet().stream()
                        .filter(host -> host.getValue().containsKey(digest))
                        .map(host -> new SyncRow(
                                host.getKey(), digest, host.getValue().get(digest))))
                .toList();
    }

    /** The state as the Local UI shows it. */
    ColouredText stateText() {
        return switch (status.state()) {
            case SYNCED -> ColouredText.state("Synced", true, false);
            case SYNCING -> ColouredText.state("Syncing " + status.percent() + " %", false, true);
            case NOT_SYNCED -> ColouredText.state("Not Synced", false, false);
        };
    }

    String problem() {
        boolean fixable = !status.reason().isEmpty() && !status.fix().isEmpty();
        return fixable ? status.reason() + ". " + status.fix() : status.reason();
    }
}
