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
 * The list of content that every host in the group should have, and the sync status of each host.
 *
 * <p>Thread-safe. Reads never block. Removing an item blocks until the group has committed the change.
 */
@ProviderType
public interface Catalog {
    /**
     * Returns all items, sorted by name and revision. An item with several names appears once. Partial uploads are
     * never included.
     */
    List<CatalogItem> items();

    /**
     * Returns the item with the given digest. This also finds an item that is not in {@link #items} because it was
     * {@linkplain org.bowline.api.group.Group#setAsideChanges set aside} after a takeover. The data of such an item is
     * kept until the set-aside changes are deleted. While this host is being unlinked, this method also finds the items
     * that the host keeps.
     */
    Optional<CatalogItem> item(Digest digest);

    /** Returns the sync status of every item on every host. Hosts that have never reported a status are omitted. */
    Map<HostId, Map<Digest, HostContentStatus>> statusByHost();

    /**
     * Removes one of an item's names from the catalog. Removing the last name removes the item and frees its storage on
     * every host.
     *
     * @param name the name to remove; may be empty if the item has only one name
     * @throws org.bowline.api.RefusedException {@code CONTENT_UNKNOWN}, {@code CONTENT_HAS_NAMES} if a name is
     *     required, {@code CONTENT_IN_USE}, {@code USE_THE_LEADER} or {@code SUPERSEDED}, or if the group refuses the
     *     commit
     */
    void remove(Digest digest, Optional<String> name, Actor actor) throws IOException;

    /**
     * Removes a folder from the catalog in a single operation. This removes all revisions of every name that starts
     * with the folder name and a slash. If any item in the folder is in use, nothing is removed.
     *
     * @param folder the folder name, such as {@code maps/north}; a trailing slash is ignored
     * @throws org.bowline.api.RefusedException {@code CONTENT_UNKNOWN} if the folder is empty, or for the same reasons
     *     as {@link #remove}
     */
    void removeFolder(String folder, Actor actor) throws IOException;

    /** Returns the hosts whose reported free space is below the given number of bytes, sorted by name. */
    List<Shortage> shortages(long bytes);

    /** Retries failed transfers on this host immediately, and releases all content from quarantine. */
    void retryNow();

    /** Registers a change listener, which must not block. It is called at most 20 times per second. */
    Subscription watch(Runnable changed);

    /**
     * Like {@link #watch}, but the listener is called only when there may be a change to the {@link #items} or to the
     * set of items stored on this host. It is not called for sync progress.
     *
     * @since 3.2
     */
    default Subscription watchItems(Runnable changed) {
        return watch(changed);
    }

    /**
     * A host that does not have enough free space.
     *
     * @param name the host name
     * @param needed the required space in bytes
     * @param free the available space in bytes
     */
    record Shortage(HostId host, String name, long needed, long free) {}
}
