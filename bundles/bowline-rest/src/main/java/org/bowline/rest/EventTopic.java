package org.bowline.rest;

import java.util.List;
import java.util.function.Function;
import org.bowline.api.cluster.Clusters;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.ContentItem;
import org.bowline.api.group.Group;
import org.bowline.api.pairing.Pairing;
import org.bowline.api.settings.Settings;
import org.bowline.api.update.Updates;
import org.bowline.rest.http.ListAnswer;
import org.bowline.rest.http.RestJson;

/**
 * One topic of the event stream as it is now: what the route of the same name answers.
 *
 * @param name such as {@code hosts}
 * @param content what each audience is told
 * @param fingerprint the same as long as nothing is new
 * @param pulse the same as long as not even fields have changed that are no news by themselves
 */
record EventTopic(String name, Function<EventAudience, Object> content, String fingerprint, String pulse) {
    /** A topic that is the same for everybody. */
    private static EventTopic of(String name, Object value) {
        return new EventTopic(name, audience -> value, RestJson.fingerprint(value), "");
    }

    /** The same, with a field that changes all the time: it is told with other news, or after a while. */
    private static EventTopic of(String name, Object value, String restless) {
        return new EventTopic(
                name, audience -> value, RestJson.fingerprint(value, restless), RestJson.fingerprint(value));
    }

    static List<EventTopic> ofPairing(Pairing pairing, boolean ready) {
        return List.of(
                of("hosts", new RestViews.Hosts(pairing.hosts(), ready), "lastContact"),
                new EventTopic(
                        "leader",
                        audience -> RestViews.leader(pairing.leader(audience.reachedAt()), audience.role()),
                        RestJson.fingerprint(pairing.leader(), "leftSeconds"), // pages count them down themselves
                        ""),
                of("link", pairing.link(), "leaderLostSeconds"));
    }

    static List<EventTopic> ofContent(Catalog catalog) {
        RestViews.Unsynced unsynced = RestViews.unsynced(catalog);
        return List.of(
                of("content", new ListAnswer<>(ContentItem.all(catalog))),
                new EventTopic(
                        "sync",
                        audience -> audience.brief() ? unsynced : RestViews.sync(catalog),
                        RestJson.fingerprint(unsynced),
                        ""));
    }

    static List<EventTopic> ofGroup(Group group) {
        return List.of(of("aside", RestViews.aside(group)));
    }

    static List<EventTopic> ofUpdates(Updates updates) {
        return List.of(of("updates", updates.view(), "since"));
    }

    static List<EventTopic> ofClusters(Clusters clusters) {
        return List.of(of("cluster", clusters.view()));
    }

    static List<EventTopic> ofSettings(Settings settings) {
        return List.of(of("config", new ListAnswer<>(settings.all())));
    }
}
