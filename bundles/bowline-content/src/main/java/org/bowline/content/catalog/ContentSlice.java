package org.bowline.content.catalog;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.Actor;
import org.bowline.api.DisplayName;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.group.Change;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Entry;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Precondition;
import org.bowline.api.group.Slice;
import org.bowline.content.store.ByteSizes;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * The group's {@code content} slice, which maps digests to catalog items. Only this class writes to it.
 *
 * <p>Thread-safe. Changes block until the group has committed them. They are serialised, so that two items with the
 * same name get different revisions.
 */
@Component(immediate = true, service = ContentSlice.class)
public final class ContentSlice {
    /** The slice's name. */
    public static final String SLICE = CatalogItem.SLICE;

    /** The maximum number of names per digest. All names of an item are stored in a single log value. */
    public static final int MAX_NAMES = 100;

    /** The maximum length of a name, in characters. */
    public static final int MAX_NAME_LENGTH = 200;

    private static final int ATTEMPTS = 5; // other leaders may commit concurrently
    private static final int MAX_COMMIT = 400 << 10; // bytes; a log entry is limited to 512 KiB
    private static final int CHANGE_OVERHEAD = 300; // bytes for a change and its precondition, excluding the value
    private static final Set<String> INVALID_SEGMENTS = Set.of("", ".", "..");

    private final Group group;
    private final Slice<CatalogItem> slice;
    private volatile Index index = new Index(Map.of(), Map.of(), List.of());
    private Map<Digest, Entry<CatalogItem>> checked = Map.of(); // last seen by settleRevisions; guarded by this

    /**
     * A snapshot of the slice, indexed by digest and sorted by name. Cached, because many callers read it after every
     * change.
     */
    private record Index(
            Map<String, Entry<CatalogItem>> of, Map<Digest, Entry<CatalogItem>> entries, List<CatalogItem> items) {}

    @Activate
    public ContentSlice(@Reference Group group) {
        this.group = group;
        this.slice = group.slice(SLICE, CatalogItem.class);
    }

    /**
     * Returns whether the text is a valid content name: at most 200 visible characters. The names of files in a folder
     * contain slashes. Bowline never uses a name as a path, but a script might, so names that would escape a directory
     * are rejected.
     */
    public static boolean isName(String name) {
        return DisplayName.isValid(name, MAX_NAME_LENGTH)
                && Stream.of(name.split("/", -1)).noneMatch(INVALID_SEGMENTS::contains);
    }

    /** Returns a short description of an item, such as {@code os.tar, revision 2, 1.2 GiB}. */
    public static String text(CatalogItem item) {
        return item.name() + ", revision " + item.revision() + ", " + ByteSizes.text(item.size());
    }

    /** Describes one or more items, such as {@code 12 files, 1.2 MiB, starting with maps/north.png}. */
    public static String text(List<CatalogItem> items) {
        String size = ByteSizes.text(items.stream().mapToLong(CatalogItem::size).sum());
        CatalogItem first = items.get(0);
        return items.size() == 1 ? text(first) : items.size() + " files, " + size + ", starting with " + first.name();
    }

    /** Returns all entries, keyed by digest. */
    public Map<Digest, Entry<CatalogItem>> all() {
        return index().entries();
    }

    /** Returns all items, sorted by name and revision. */
    public List<CatalogItem> items() {
        return index().items();
    }

    @SuppressWarnings("ReferenceEquality") // an unchanged state is the same instance
    private Index index() {
        Map<String, Entry<CatalogItem>> now = slice.all();
        Index known = index;
        if (known.of() != now) {
            Map<Digest, Entry<CatalogItem>> entries = new LinkedHashMap<>();
            now.values().forEach(entry -> entries.put(entry.value().digest(), entry));
            List<CatalogItem> items = entries.values().stream()
                    .map(Entry::value)
                    .sorted(Comparator.comparing(CatalogItem::name).thenComparingInt(CatalogItem::revision))
                    .toList();
            known = new Index(now, Collections.unmodifiableMap(entries), items);
            index = known;
        }
        return known;
    }

    public Optional<Entry<CatalogItem>> get(Digest digest) {
        return slice.get(digest.value());
    }

    /**
     * Returns a consistent snapshot of the catalog and the group it belongs to. Consistency matters because this host
     * may switch groups at any time: if the new group's empty catalog were attributed to the old group, all content
     * would be deleted.
     */
    public DesiredContent desired() {
        while (true) {
            GroupView before = group.view();
            Map<Digest, Entry<CatalogItem>> entries = all();
            GroupView after = group.view();
            if (before.id().equals(after.id()) && before.revision() == after.revision()) {
                return new DesiredContent(after, entries);
            }
        }
    }

    /**
     * Returns the content that was set aside after a takeover and has not been discarded yet.
     *
     * @throws java.io.UncheckedIOException if {@link Group#setAsideChanges} fails, in which case the set-aside content
     *     is unknown
     */
    public SetAsideContent setAside() {
        return SetAsideContent.of(group.setAsideChanges());
    }

    /** Builds the changes for one commit from the latest state. Produces no changes if there is nothing to do. */
    private interface Draft<T> {
        T write(List<Change> changes, List<Precondition> preconditions) throws RefusedException;
    }

    private synchronized <T> T commit(Actor actor, Draft<T> draft) throws IOException {
        for (int attempt = 1; ; attempt++) {
            List<Change> changes = new ArrayList<>();
            List<Precondition> preconditions = new ArrayList<>();
            T result = draft.write(changes, preconditions);
            try {
                if (!changes.isEmpty()) {
                    group.commit(new Commit(changes, preconditions, actor));
                }
                return result;
            } catch (RefusedException e) {
                if (e.refusal() != Refusal.STALE_REVISION || attempt == ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    /**
     * Adds one uploaded item; see {@link #addUploads}.
     *
     * @param draft the item to add; its revision is a lower bound
     * @return the catalog item with the draft's name
     */
    public CatalogItem add(CatalogItem draft, Actor actor) throws IOException {
        addUploads(List.of(draft), actor);
        return committedItem(draft);
    }

    /**
     * Returns the catalog item with the digest and name of a previously added draft.
     *
     * @throws RefusedException {@code CONTENT_UNKNOWN}
     */
    public CatalogItem committedItem(CatalogItem draft) throws RefusedException {
        return get(draft.digest()).stream()
                .flatMap(entry -> entry.value().splitByName().stream())
                .filter(item -> item.name().equals(draft.name()))
                .findFirst()
                .orElseThrow(() -> new RefusedException(
                        Refusal.CONTENT_UNKNOWN,
                        "%s was removed concurrently, or identical content is already stored under %d names"
                                .formatted(draft.name(), MAX_NAMES)));
    }

    /**
     * Adds the drafts that are not in the catalog yet, in order, with about 500 items per commit. Names beyond
     * {@link #MAX_NAMES} are omitted.
     *
     * @param drafts items with distinct digests
     */
    public void addAll(List<CatalogItem> drafts, Actor actor) throws IOException {
        add(drafts, false, actor);
    }

    /**
     * Like {@link #addAll}, but each draft becomes the newest revision of its names even if it is already in the
     * catalog.
     */
    public void addUploads(List<CatalogItem> drafts, Actor actor) throws IOException {
        add(drafts, true, actor);
    }

    private synchronized void add(List<CatalogItem> unnumbered, boolean promote, Actor actor) throws IOException {
        List<CatalogItem> drafts = new Revisions(all().values()).assign(unnumbered, promote);
        ImageBudget.requireFits(items(), drafts);
        for (int done = 0; done < drafts.size(); ) {
            List<CatalogItem> rest = drafts.subList(done, drafts.size());
            done += commit(actor, (changes, preconditions) -> addFirst(rest, changes, preconditions));
        }
    }

    /** Adds as many drafts as will fit in one commit, and returns the number added. */
    private int addFirst(List<CatalogItem> drafts, List<Change> changes, List<Precondition> preconditions) {
        Map<String, Entry<CatalogItem>> listed = slice.all(); // the index would be sorted again after every commit
        int bytes = 0;
        for (int count = 0; count < drafts.size(); count++) {
            CatalogItem draft = drafts.get(count);
            Digest digest = draft.digest();
            Optional<Entry<CatalogItem>> entry = Optional.ofNullable(listed.get(digest.value()));
            List<CatalogItem> before =
                    entry.map(existing -> existing.value().splitByName()).orElse(List.of());
            List<CatalogItem> after = withNames(before, draft.splitByName());
            CatalogItem item = CatalogItem.merge(after);
            if (!after.equals(before) || draft.precedence() > item.precedence()) {
                long precedence = Math.max(draft.precedence(), item.precedence());
                Change change = slice.put(digest.value(), item.withPrecedence(precedence));
                bytes += bytesInLog(change);
                if (bytes > MAX_COMMIT && !changes.isEmpty()) {
                    return count;
                }
                changes.add(change);
                preconditions.add(
                        entry.isPresent()
                                ? slice.unchanged(digest.value(), entry.get())
                                : slice.absent(digest.value()));
            }
        }
        return drafts.size();
    }

    private static int bytesInLog(Change change) {
        return CHANGE_OVERHEAD + (change instanceof Change.Put put ? put.value().length * 4 / 3 : 0); // base64
    }

    private static List<CatalogItem> withNames(List<CatalogItem> before, List<CatalogItem> more) {
        Map<String, CatalogItem> named = new LinkedHashMap<>();
        for (CatalogItem one : Stream.concat(before.stream(), more.stream()).toList()) {
            named.merge(one.name(), one, (old, next) -> next.revision() > old.revision() ? next : old);
        }
        return named.values().stream().limit(MAX_NAMES).toList();
    }

    /**
     * Removes one name of an item. Removing the last name removes the item itself.
     *
     * @param name the name to remove; may be empty if the item has only one
     * @return the removed item
     * @throws RefusedException {@code CONTENT_UNKNOWN}, {@code CONTENT_HAS_NAMES}, {@code CONTENT_IN_USE}, or a refusal
     *     from {@link GroupView#cannotChange}
     */
    public CatalogItem remove(Digest digest, Optional<String> name, ContentUsers users, Actor actor)
            throws IOException {
        RefusedException.throwIf(group.view().cannotChange(Instant.now()));
        String key = digest.value();
        return commit(actor, (changes, preconditions) -> {
            Entry<CatalogItem> entry = get(digest).orElseThrow(() -> unknown(key));
            List<CatalogItem> rest = new ArrayList<>(entry.value().splitByName());
            CatalogItem removed = find(name, rest);
            rest.remove(removed);
            preconditions.add(slice.unchanged(key, entry));
            if (rest.isEmpty()) {
                preconditions.addAll(
                        ContentInUse.requireUnused(slice, item -> item.digest().equals(digest), users.needs()));
            }
            changes.add(retainNames(key, rest));
            return removed;
        });
    }

    /** Returns a change that keeps only the given names of an item, or removes the item if there are none. */
    private Change retainNames(String key, List<CatalogItem> named) {
        return named.isEmpty() ? slice.remove(key) : slice.put(key, CatalogItem.merge(named));
    }

    /**
     * Removes all names that start with the prefix, with about 1300 items per commit. Nothing is removed if any of the
     * items is in use.
     *
     * @return the removed items, one per name
     * @throws RefusedException {@code CONTENT_UNKNOWN}, {@code CONTENT_IN_USE}, or a refusal from
     *     {@link GroupView#cannotChange}
     */
    public synchronized List<CatalogItem> removeAll(String prefix, ContentUsers users, Actor actor) throws IOException {
        RefusedException.throwIf(group.view().cannotChange(Instant.now()));
        List<CatalogItem> removed = new ArrayList<>();
        List<CatalogItem> part;
        do {
            part = commit(actor, (changes, preconditions) -> removeFirst(prefix, users, changes, preconditions));
        } while (removed.addAll(part));
        if (removed.isEmpty()) {
            throw unknown("files in " + DisplayName.sanitise(prefix, MAX_NAME_LENGTH));
        }
        removed.sort(Comparator.comparing(CatalogItem::name));
        return removed;
    }

    /** Checks that no item with the prefix is in use, then removes as many items as will fit in one commit. */
    private List<CatalogItem> removeFirst(
            String prefix, ContentUsers users, List<Change> changes, List<Precondition> preconditions)
            throws RefusedException {
        preconditions.addAll(ContentInUse.requireUnused(
                slice,
                item -> item.splitByName().stream().allMatch(one -> one.name().startsWith(prefix)),
                users.needs()));
        List<CatalogItem> removed = new ArrayList<>();
        int bytes = 0;
        for (Entry<CatalogItem> entry : all().values()) {
            Map<Boolean, List<CatalogItem>> inside = entry.value().splitByName().stream()
                    .collect(Collectors.partitioningBy(item -> item.name().startsWith(prefix)));
            if (!inside.getOrDefault(true, List.of()).isEmpty()) {
                String key = entry.value().digest().value();
                Change change = retainNames(key, inside.getOrDefault(false, List.of()));
                bytes += bytesInLog(change);
                if (bytes <= MAX_COMMIT || changes.isEmpty()) {
                    changes.add(change);
                    preconditions.add(slice.unchanged(key, entry));
                    removed.addAll(inside.getOrDefault(true, List.of()));
                }
            }
        }
        return removed;
    }

    private static CatalogItem find(Optional<String> name, List<CatalogItem> named) throws RefusedException {
        if (name.isEmpty() && named.size() > 1) {
            throw new RefusedException(
                    Refusal.CONTENT_HAS_NAMES,
                    named.stream().map(CatalogItem::name).collect(Collectors.joining(", ")));
        }
        return named.stream()
                .filter(item -> name.isEmpty() || item.name().equals(name.get()))
                .findFirst()
                .orElseThrow(() -> unknown(name.orElse("")));
    }

    private static RefusedException unknown(String content) {
        return new RefusedException(Refusal.CONTENT_UNKNOWN, "The catalog does not contain " + content);
    }

    /**
     * Renumbers items that share a name and a revision, in commit order. This happens when two leaders add the same
     * name at the same time.
     */
    @SuppressWarnings("ReferenceEquality") // an unchanged state is the same instance
    public synchronized void settleRevisions() throws IOException {
        Map<Digest, Entry<CatalogItem>> entries = all();
        if (entries == checked) {
            return;
        }
        Revisions revisions = new Revisions(entries.values());
        Set<String> taken = new HashSet<>();
        List<Entry<CatalogItem>> ordered = new ArrayList<>(entries.values());
        ordered.sort(Comparator.comparingLong(Entry::revision));
        for (Entry<CatalogItem> entry : ordered) {
            List<CatalogItem> named = new ArrayList<>(entry.value().splitByName());
            named.replaceAll(item -> taken.add(item.revision() + " " + item.name()) ? item : revisions.next(item));
            CatalogItem settled = CatalogItem.merge(named);
            if (!settled.equals(entry.value())) {
                String key = settled.digest().value();
                group.commit(new Commit(
                        List.of(slice.put(key, settled)), List.of(slice.unchanged(key, entry)), entry.actor()));
            }
        }
        checked = entries;
    }
}
