package org.bowline.content.sync;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.Actor;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.group.Entry;
import org.bowline.api.group.FeedState;
import org.bowline.content.catalog.ContentSlice;
import org.bowline.content.catalog.DesiredContent;
import org.bowline.content.catalog.SetAsideContent;
import org.bowline.content.chunk.ChunkList;
import org.bowline.content.store.ContentReference;
import org.bowline.content.store.DiskContentStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles the content on this disk with the group's catalog. Each local item falls into one of these cases:
 *
 * <ul>
 *   <li>It is in the catalog. Its reference records the group and the name. If part of it is corrupt or missing, it is
 *       marked as incomplete and fetched again.
 *   <li>It used to be in the catalog of this group, or of an ancestor group before the takeover. It has been retired,
 *       so it is deleted.
 *   <li>It was added to an ancestor group after the takeover. It is kept, but not added to the catalog. If it was set
 *       aside, it is deleted once the set-aside changes are known to have been discarded.
 *   <li>It was never in this group's catalog, because this host left another group or the agent was killed between
 *       storing and adding it. A voter adds it to the catalog, and a follower keeps it.
 * </ul>
 *
 * <p>Thread-safe.
 */
final class HeldContentReconciler {
    private static final Logger LOG = LoggerFactory.getLogger(HeldContentReconciler.class);

    private final DiskContentStore store;
    private final ContentSlice contentSlice;
    private volatile long seenAlarms;

    HeldContentReconciler(DiskContentStore store, ContentSlice contentSlice) {
        this.store = store;
        this.contentSlice = contentSlice;
    }

    synchronized void run() throws IOException {
        DesiredContent desired = contentSlice.desired();
        if (desired.view().hasState()) {
            compare(desired);
            dropDamaged(contentSlice.desired());
        }
    }

    /** See {@link ContentSync#keptItem}. */
    Optional<CatalogItem> keptItem(Digest digest) {
        // Read the reference first, because a concurrent run lists the item and then updates the reference.
        Optional<ContentReference> held = store.refs()
                .get(digest)
                .filter(ref -> !ref.group().isEmpty() && ref.aside().isEmpty());
        if (held.isEmpty()) {
            return Optional.empty();
        }
        DesiredContent desired = contentSlice.desired();
        boolean willBeListed = desired.view().voter() && isForeign(held.get(), desired);
        boolean isListed = desired.entries().containsKey(digest);
        return willBeListed || isListed ? held.map(ContentReference::item) : Optional.empty();
    }

    /** Returns whether the store has detected corruption since the last run. */
    boolean hasAlarm() {
        return store.alarms() != seenAlarms;
    }

    private void compare(DesiredContent desired) throws IOException {
        SetAsideContent aside = setAside(desired);
        List<CatalogItem> unlisted = new ArrayList<>();
        List<Digest> retired = new ArrayList<>();
        Map<Digest, ContentReference> changed = new HashMap<>();
        for (ContentReference ref : store.refs().all().values()) {
            Digest digest = ref.item().digest();
            Entry<CatalogItem> listed = desired.entries().get(digest);
            if (listed != null) {
                CatalogItem item = listed.value().withManifest(ref.item().manifest());
                ContentReference now =
                        ContentReference.inCatalog(item, desired.view().id(), listed.revision());
                if (!now.equals(ref)) {
                    changed.put(digest, now);
                }
            } else if (!ref.aside().isEmpty() && aside.ids().contains(ref.aside())) {
                // Keep the content, but do not add it to the catalog.
            } else if (aside.items().containsKey(digest)) {
                changed.put(digest, ref.setAside(aside.items().get(digest).id()));
            } else if (!ref.aside().isEmpty() || isRetired(ref, desired)) {
                LOG.info(
                        "Deleting {} ({}), which is no longer in the catalog",
                        ref.item().name(),
                        digest);
                retired.add(digest);
            } else if (isForeign(ref, desired)) {
                unlisted.add(ref.item());
            }
        }
        if (!retired.isEmpty()) {
            store.refs().removeAll(retired);
            store.scheduleSweep();
        }
        store.refs().putAll(changed);
        forgetFetches(desired, aside);
        if (desired.view().voter() && desired.view().challenge().isEmpty()) {
            list(unlisted);
            contentSlice.settleRevisions();
        }
    }

    /**
     * Returns the set-aside content. To avoid disk I/O, it is read only if a local item is missing from the catalog.
     */
    private SetAsideContent setAside(DesiredContent desired) {
        Set<Digest> unlisted = new HashSet<>(store.refs().all().keySet());
        unlisted.addAll(store.fetches().all().keySet());
        unlisted.removeAll(desired.entries().keySet());
        return unlisted.isEmpty() ? SetAsideContent.NONE : contentSlice.setAside();
    }

    /** Returns whether the item has been removed from the catalog of this group or one of its ancestors. */
    private static boolean isRetired(ContentReference ref, DesiredContent desired) {
        boolean sameHistory = ref.group().equals(desired.view().id())
                || desired.ancestor(ref.group())
                        .filter(ancestor -> ref.seen() <= ancestor.revision())
                        .isPresent();
        return sameHistory && desired.view().revision() >= ref.seen();
    }

    /** Returns whether the item has never been in the catalog of this group or any of its ancestors. */
    private static boolean isForeign(ContentReference ref, DesiredContent desired) {
        return !ref.group().equals(desired.view().id())
                && desired.ancestor(ref.group()).isEmpty();
    }

    private void forgetFetches(DesiredContent desired, SetAsideContent aside) throws IOException {
        boolean upToDate = desired.view().voter() || desired.view().feed() == FeedState.CONNECTED;
        if (!upToDate || !aside.complete()) {
            return; // the fetches may still be needed
        }
        for (Digest digest : store.fetches().all().keySet()) {
            if (!desired.entries().containsKey(digest) && !aside.items().containsKey(digest)) {
                store.abandonFetch(digest);
            }
        }
    }

    private void list(List<CatalogItem> unlisted) throws IOException {
        if (!unlisted.isEmpty()) {
            unlisted.sort(Comparator.comparing(CatalogItem::name).thenComparingInt(CatalogItem::revision));
            contentSlice.addAll(unlisted, Actor.SYSTEM);
            LOG.info("Added {} content items from this host's store to the catalog", unlisted.size());
        }
    }

    /**
     * Marks corrupt content so that it is fetched again. Content that is not in the catalog is kept, because no other
     * host could supply it.
     */
    private void dropDamaged(DesiredContent desired) throws IOException {
        long alarms = store.alarms();
        if (alarms == seenAlarms || !desired.view().hasState()) {
            return;
        }
        for (Entry<CatalogItem> entry : desired.entries().values()) {
            Digest digest = entry.value().digest();
            Optional<CatalogItem> held = store.refs().get(digest).map(ContentReference::item);
            if (held.isPresent() && !isComplete(held.get())) {
                LOG.warn(
                        "Part of {} is corrupt or missing; fetching it again",
                        entry.value().name());
                store.fetches().put(digest, held.get());
                // Flush first, or a power failure could expose all of the item's chunks to the garbage collector.
                store.fetches().force(digest);
                store.refs().remove(digest);
            }
        }
        seenAlarms = alarms;
    }

    private boolean isComplete(CatalogItem item) throws IOException {
        if (!store.manifests().verify(item.manifest())) {
            return false;
        }
        try (ChunkList list = store.manifests().open(item.manifest()).chunks()) {
            for (var next = list.next(); next.isPresent(); next = list.next()) {
                if (!store.chunks().has(next.get())) {
                    return false;
                }
            }
            return true;
        }
    }
}
