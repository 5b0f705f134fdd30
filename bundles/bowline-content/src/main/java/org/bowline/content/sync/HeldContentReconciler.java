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
import org.bowline.content.catalog.SetAsideContent;
import org.bowline.content.catalog.WantedContent;
import org.bowline.content.chunk.ChunkList;
import org.bowline.content.store.ContentReference;
import org.bowline.content.store.DiskContentStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the content on this disk with the content that the group lists:
 *
 * <ul>
 *   <li>It is listed: the reference remembers the group and the name. If a part of it is damaged or gone, it counts as
 *       held no more, so that it is fetched again.
 *   <li>It was listed in this group, or in one that this group came from, before the takeover: somebody has retired it,
 *       and it is deleted.
 *   <li>It was listed in a group that was taken over, but only after the takeover: it stays, and is not listed. If it
 *       was set aside, it is deleted once that was dropped for certain; while the disk does not tell, it stays.
 *   <li>It was never listed in this group, because this host left another one, or the agent was killed between storing
 *       and listing it: a voter lists it, a follower keeps it.
 * </ul>
 *
 * Safe for use by any thread.
 */
final class HeldContentReconciler {
    private static final Logger LOG = LoggerFactory.getLogger(HeldContentReconciler.class);

    private final DiskContentStore store;
    private final ContentSlice listing;
    private volatile long seenAlarms;

    HeldContentReconciler(DiskContentStore store, ContentSlice listing) {
        this.store = store;
        this.listing = listing;
    }

    synchronized void run() throws IOException {
        WantedContent wanted = listing.wanted();
        if (wanted.view().known()) {
            compare(wanted);
            dropDamaged(listing.wanted());
        }
    }

    /** Whether the store has found damage since the last run. */
    boolean hasAlarm() {
        return store.checks().alarms() != seenAlarms;
    }

    private void compare(WantedContent wanted) throws IOException {
        SetAsideContent aside = setAside(wanted);
        List<CatalogItem> unlisted = new ArrayList<>();
        List<Digest> retired = new ArrayList<>();
        Map<Digest, ContentReference> changed = new HashMap<>();
        for (ContentReference ref : store.refs().all().values()) {
            Digest digest = ref.item().digest();
            Entry<CatalogItem> listed = wanted.entries().get(digest);
            if (listed != null) {
                CatalogItem item = listed.value().withManifest(ref.item().manifest());
                ContentReference now =
                        ContentReference.listed(item, wanted.view().id(), listed.revision());
                if (!now.equals(ref)) {
                    changed.put(digest, now);
                }
            } else if (!ref.aside().isEmpty() && aside.ids().contains(ref.aside())) {
                continue; // it stays, and is not listed
            } else if (aside.items().containsKey(digest)) {
                changed.put(digest, ref.setAside(aside.items().get(digest).id()));
            } else if (!ref.aside().isEmpty() || isRetired(ref, wanted)) {
                LOG.info("{} is not wanted any more: {}", ref.item().name(), digest);
                retired.add(digest);
            } else if (isForeign(ref, wanted)) {
                unlisted.add(ref.item());
            }
        }
        if (!retired.isEmpty()) {
            store.refs().removeAll(retired);
            store.sweepSoon();
        }
        store.refs().putAll(changed);
        forgetFetches(wanted, aside);
        if (wanted.view().voter() && wanted.view().challenge().isEmpty()) {
            list(unlisted);
            listing.settleRevisions();
        }
    }

    /** Reads what was set aside only if there is content that is not listed, because it is read from disk. */
    private SetAsideContent setAside(WantedContent wanted) {
        Set<Digest> unlisted = new HashSet<>(store.refs().all().keySet());
        unlisted.addAll(store.fetches().all().keySet());
        unlisted.removeAll(wanted.entries().keySet());
        return unlisted.isEmpty() ? SetAsideContent.NONE : listing.setAside();
    }

    /** Whether it was listed in this group or in one that this group came from, and is not any more. */
    private static boolean isRetired(ContentReference ref, WantedContent wanted) {
        boolean kept = ref.group().equals(wanted.view().id())
                || wanted.ancestor(ref.group())
                        .filter(ancestor -> ref.seen() <= ancestor.revision())
                        .isPresent();
        return kept && wanted.view().revision() >= ref.seen();
    }

    /** Whether neither this group nor one that it came from has ever listed it. */
    private static boolean isForeign(ContentReference ref, WantedContent wanted) {
        return !ref.group().equals(wanted.view().id())
                && wanted.ancestor(ref.group()).isEmpty();
    }

    private void forgetFetches(WantedContent wanted, SetAsideContent aside) throws IOException {
        boolean fed = wanted.view().voter() || wanted.view().feed() == FeedState.CONNECTED;
        if (!fed || !aside.complete()) {
            return; // it may still be wanted
        }
        for (Digest digest : store.fetches().all().keySet()) {
            if (!wanted.entries().containsKey(digest) && !aside.items().containsKey(digest)) {
                store.abandonFetch(digest);
            }
        }
    }

    private void list(List<CatalogItem> unlisted) throws IOException {
        if (!unlisted.isEmpty()) {
            unlisted.sort(Comparator.comparing(CatalogItem::name).thenComparing(CatalogItem::revision));
            listing.addAll(unlisted, Actor.SYSTEM);
            LOG.info("Listed {} content bundles that this host holds", unlisted.size());
        }
    }

    /** Has damaged content fetched again. Content that the group does not list stays: no host could send it. */
    private void dropDamaged(WantedContent wanted) throws IOException {
        long alarms = store.checks().alarms();
        if (alarms == seenAlarms || !wanted.view().known()) {
            return;
        }
        for (Entry<CatalogItem> entry : wanted.entries().values()) {
            Digest digest = entry.value().digest();
            Optional<CatalogItem> held = store.refs().get(digest).map(ContentReference::item);
            if (held.isPresent() && !isComplete(held.get())) {
                LOG.warn(
                        "A part of {} is damaged or gone: fetching it again",
                        entry.value().name());
                store.fetches().put(digest, held.get());
                store.fetches()
                        .force(digest); // else a power cut could leave all of its chunks to the garbage collector
                store.refs().remove(digest);
            }
        }
        seenAlarms = alarms;
    }

    private boolean isComplete(CatalogItem item) throws IOException {
        if (!store.checks().manifest(item.manifest())) {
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
