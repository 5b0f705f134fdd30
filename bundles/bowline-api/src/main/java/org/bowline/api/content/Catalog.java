package org.bowline.api.content;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.Subscription;
import org.bowline.api.identity.HostId;
import org.osgi.annotation.versioning.ProviderType;

/**
 * What content the group wants on every host, and how far each host is.
 *
 * <p>Safe for use by any thread. Reads never wait; retiring waits for the group's commit.
 */
@ProviderType
public interface Catalog {
    /** All items, by name and revision; one that has several names once. Nothing half-received is ever listed. */
    List<CatalogItem> items();

    /**
     * The item of that digest; also one that is not among the {@link #items}, but was set aside on this host when it
     * followed a takeover ({@link org.bowline.api.group.Group#aside}): its bytes stay until that is dropped.
     */
    Optional<CatalogItem> item(Digest digest);

    /** The state of every item on every host; hosts that have never reported are left out. */
    Map<HostId, Map<Digest, HostContentStatus>> holdings();

    /**
     * Takes a name of an item out of the group's content. With the last one the item goes, and its bytes come free on
     * every host.
     *
     * @param name which one; if empty, the only one
     * @throws org.bowline.api.RefusedException {@code CONTENT_UNKNOWN}, {@code CONTENT_HAS_NAMES} if it is not said
     *     which, {@code CONTENT_IN_USE}, {@code USE_THE_LEADER}, {@code SUPERSEDED}, or as the group's commit
     */
    void retire(Digest digest, Optional<String> name, Actor actor) throws IOException;

    /**
     * Takes a folder out of the group's content, as one act: each name that begins with the folder's name and a slash,
     * in all its revisions. If a part of it is in use, all of it stays.
     *
     * @param folder such as {@code maps/north}; a slash at its end makes no difference
     * @throws org.bowline.api.RefusedException {@code CONTENT_UNKNOWN} if nothing is in it, else as {@link #retire}
     */
    void retireFolder(String folder, Actor actor) throws IOException;

    /** Hosts that have reported less free space than that many bytes, by name. */
    List<Shortage> shortages(long bytes);

    /** Retries failed transfers on this host immediately, and releases its quarantined content. */
    void retryNow();

    /** Calls back after something changed, at most 20 times a second; the callback must not block. */
    Subscription watch(Runnable changed);

    /**
     * As {@link #watch}, but only if the {@link #items} may have changed, or which of them this host holds. The
     * progress of a sync calls nobody back.
     *
     * @since 3.2
     */
    default Subscription watchItems(Runnable changed) {
        return watch(changed);
    }

    /**
     * A host on which something does not fit.
     *
     * @param name what people call it
     * @param needed bytes that would have to be free
     * @param free bytes that can still be stored there
     */
    record Shortage(HostId host, String name, long needed, long free) {}
}
