package org.bowline.content.catalog;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.group.Entry;
import org.bowline.api.group.Precondition;
import org.bowline.api.group.Slice;

/**
 * The content that other modules need, as of one moment: the group's cluster runs some, and every host needs the wanted
 * releases, also a host that is linked tomorrow. Their slices are read as plain JSON, so that this module works with
 * any release of the modules that write them.
 */
final class ContentInUse {
    private final Slice<JsonNode> clusters;
    private final Slice<JsonNode> releases;
    private final Optional<Entry<JsonNode>> cluster;
    private final Optional<Entry<JsonNode>> wanted;
    private final Optional<Entry<JsonNode>> rollout;

    ContentInUse(Slice<JsonNode> clusters, Slice<JsonNode> releases) {
        this.clusters = clusters;
        this.releases = releases;
        cluster = clusters.get("current");
        wanted = releases.get("wanted");
        rollout = releases.get("rollout");
    }

    /** Refuses with {@code CONTENT_IN_USE} if that item is needed. */
    void requireUnused(CatalogItem item) throws RefusedException {
        if (names(cluster.map(entry -> entry.value().path("provider")), item)) {
            throw inUse(cluster.orElseThrow().value().path("name").asText() + " runs " + item.name());
        }
        Optional<JsonNode> upgrade = cluster.map(entry -> entry.value().path("upgrade"));
        if (names(upgrade.filter(progress -> !progress.path("steps").isEmpty()), item)) {
            throw inUse(cluster.orElseThrow().value().path("name").asText() + " needs " + item.name()
                    + " until its upgrade has ended");
        }
        if (names(wanted.map(Entry::value), item)) {
            throw inUse("The hosts of this group run " + item.name() + ", and one that is linked later will");
        }
        if (names(rollout.map(Entry::value).filter(ContentInUse::isUnderWay), item)) {
            throw inUse(rollout.orElseThrow().value().path("title").asText() + " is rolled out from " + item.name());
        }
    }

    /** These hold as long as no other content is needed. */
    List<Precondition> unchanged() {
        return List.of(
                ContentSlice.unchanged(clusters, "current", cluster),
                ContentSlice.unchanged(releases, "wanted", wanted),
                ContentSlice.unchanged(releases, "rollout", rollout));
    }

    private static boolean isUnderWay(JsonNode rollout) {
        return !List.of("done", "ended").contains(rollout.path("state").asText());
    }

    private static boolean names(Optional<JsonNode> value, CatalogItem item) {
        return value.filter(json -> json.toString().contains('"' + item.digest().value() + '"'))
                .isPresent();
    }

    private static RefusedException inUse(String detail) {
        return new RefusedException(Refusal.CONTENT_IN_USE, detail);
    }
}
