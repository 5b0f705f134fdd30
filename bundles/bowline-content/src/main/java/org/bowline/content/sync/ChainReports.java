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
 * What hosts tell each other in presence so that their transfers form a {@link Chain}. It changes only when a transfer
 * begins, ends or changes its source. Safe for use by any thread; no call waits.
 */
final class ChainReports {
    /** The key of a large content, a blank, and the id of the host that it is fetched from. */
    private static final String SOURCE = "content-source";
    /** The number of a running upload, a blank, and its length. */
    private static final String UPLOAD = "content-upload";

    private static final Pattern ANNOUNCEMENT = Pattern.compile("(\\d{1,18}) (\\d{1,18})");

    private final Presence presence;
    private String fetched = ""; // guarded by this

    ChainReports(Presence presence) {
        this.presence = presence;
    }

    synchronized void fetchesFrom(String content, HostId source) {
        fetched = content;
        say(SOURCE, content + " " + source);
    }

    synchronized void fetchesNoMore(String content) {
        if (fetched.equals(content)) {
            say(SOURCE, "");
        }
    }

    /** From whom each host fetches that content. */
    Map<HostId, HostId> sources(String content) {
        Map<HostId, HostId> sources = new HashMap<>();
        heard(SOURCE).forEach((host, text) -> {
            String source = text.startsWith(content + " ") ? text.substring(content.length() + 1) : "";
            if (HostId.isId(source)) {
                sources.put(host, new HostId(source));
            }
        });
        return sources;
    }

    /** The upload that runs on this host, if any. */
    void announce(Optional<Announcement> upload) {
        say(UPLOAD, upload.map(one -> one.number() + " " + one.length()).orElse(""));
    }

    /** The uploads that run on these hosts, in the same order on every host. */
    Map<HostId, Announcement> uploads(Set<HostId> leaders) {
        Map<HostId, Announcement> uploads = new TreeMap<>();
        heard(UPLOAD).forEach((host, text) -> {
            Matcher said = ANNOUNCEMENT.matcher(text);
            if (leaders.contains(host) && said.matches()) {
                uploads.put(host, new Announcement(Long.parseLong(said.group(1)), Long.parseLong(said.group(2))));
            }
        });
        return uploads;
    }

    private void say(String key, String text) {
        presence.say(key, text.getBytes(StandardCharsets.US_ASCII));
    }

    private Map<HostId, String> heard(String key) {
        Map<HostId, String> heard = new HashMap<>();
        presence.heard().forEach((host, said) -> {
            byte[] value = said.values().get(key);
            if (value != null && said.reachable()) {
                heard.put(host, new String(value, StandardCharsets.US_ASCII));
            }
        });
        return heard;
    }
}
