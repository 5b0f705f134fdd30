package org.bowline.content.sync;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Presence;
import org.bowline.content.store.UploadChunkIndex.Announcement;

/**
 * The presence values that hosts exchange so that their transfers form a {@link Chain}. They change only when a
 * transfer starts, ends or switches its source. Thread-safe and non-blocking.
 */
final class ChainReports {
    /** Value: the key of a large content item, a space, and the id of the source host. */
    private static final String SOURCE = "content-source";
    /** Value: the number of a running upload, a space, and its length. */
    private static final String UPLOAD = "content-upload";

    private static final Pattern ANNOUNCEMENT = Pattern.compile("(\\d{1,18}) (\\d{1,18})");

    private final Presence presence;
    private String fetched = ""; // guarded by this

    ChainReports(Presence presence) {
        this.presence = presence;
    }

    synchronized void publishSource(String content, HostId source) {
        fetched = content;
        publish(SOURCE, content + " " + source);
    }

    synchronized void clearSource(String content) {
        if (fetched.equals(content)) {
            publish(SOURCE, "");
        }
    }

    /** Returns the source of each host that is fetching the given item. */
    Map<HostId, HostId> sources(String content) {
        Map<HostId, HostId> sources = new HashMap<>();
        read(SOURCE).forEach((host, text) -> {
            String source = text.startsWith(content + " ") ? text.substring(content.length() + 1) : "";
            if (HostId.isId(source)) {
                sources.put(host, new HostId(source));
            }
        });
        return sources;
    }

    /** Announces the upload that is running on this host, if any. */
    void announce(Optional<Announcement> upload) {
        publish(UPLOAD, upload.map(one -> one.number() + " " + one.length()).orElse(""));
    }

    /** Returns the uploads that are running on the given hosts, in the same order on every host. */
    Map<HostId, Announcement> uploads(Set<HostId> leaders) {
        Map<HostId, Announcement> uploads = new TreeMap<>();
        read(UPLOAD).forEach((host, text) -> {
            Matcher matcher = ANNOUNCEMENT.matcher(text);
            if (leaders.contains(host) && matcher.matches()) {
                uploads.put(host, new Announcement(Long.parseLong(matcher.group(1)), Long.parseLong(matcher.group(2))));
            }
        });
        return uploads;
    }

    private void publish(String key, String text) {
        presence.publish(key, text.getBytes(StandardCharsets.US_ASCII));
    }

    private Map<HostId, String> read(String key) {
        Map<HostId, String> values = new HashMap<>();
        presence.reports().forEach((host, peer) -> {
            byte[] value = peer.values().get(key);
            if (value != null && peer.reachable()) {
                values.put(host, new String(value, StandardCharsets.US_ASCII));
            }
        });
        return values;
    }
}
