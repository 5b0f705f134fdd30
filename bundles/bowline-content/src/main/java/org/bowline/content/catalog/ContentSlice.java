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
 * The group's slice {@code content}: items by digest. Only this class writes it.
 *
 * <p>Safe for use by any thread. Changes wait for the group's commit. They are made one after another, so that two
 * contents with the same name get different revisions.
 */
@Component(immediate = true, service = ContentSlice.class)
public final class ContentSlice {
    /** The slice's name. */
    public static final String SLICE = CatalogItem.SLICE;

    /** Names that the same bytes may have: they are one value in the log. */
    public static final int MAX_NAMES = 100;

    /** Characters that a name may have. */
    public static final int MAX_NAME_LENGTH = 200;

    private static final int ATTEMPTS = 5; // other leaders commit too
    private static final int MAX_COMMIT = 400 << 10; // bytes; an entry of the log has 512 KiB at most
    private static final int CHANGE_OVERHEAD = 300; // bytes of a change and its precondition, besides the value
    private static final Set<String> NO_NAMES = Set.of("", ".", "..");

    private final Group group;
    private final Slice<CatalogItem> slice;
    private volatile Index index = new Index(Map.of(), Map.of(), List.of());
    private Map<Digest, Entry<CatalogItem>> checked = Map.of(); // by settleRevisions; guarded by this

    /** One state of the slice, by digest and by name. Many ask after each change of anything, so it is made once. */
    private record Index(
            Map<String, Entry<CatalogItem>> of, Map<Digest, Entry<CatalogItem>> entries, List<CatalogItem> items) {}

    @Activate
    public ContentSlice(@Reference Group group) {
        this.group = group;
        this.slice = group.slice(SLICE, CatalogItem.class);
    }

    /**
     * Whether content may have that name: at most 200 visible characters. Files of a folder have slashes in their
     * names. Bowline never uses a name as a path, but a script may: so no name leads out of a folder.
     */
    public static boolean isName(String name) {
        return DisplayName.isValid(name, MAX_NAME_LENGTH)
                && Stream.of(name.split("/", -1)).noneMatch(NO_NAMES::contains);
    }

    /** An item in a few words, such as {@code os.tar, revision 2, 1.2 GiB}. */
    public static String text(CatalogItem item) {
        return item.name() + ", revision " + item.revision() + ", " + ByteSizes.text(item.size());
    }

    /** One item or more, such as {@code 12 files, 1.2 MiB, the first is maps/north.png}. */
    public static String text(List<CatalogItem> items) {
        String size = ByteSizes.text(items.stream().mapToLong(CatalogItem::size).sum());
        CatalogItem first = items.get(0);
        return items.size() == 1 ? text(first) : items.size() + " files, " + size + ", the first is " + first.name();
    }

    /** All entries by digest. */
    public Map<Digest, Entry<CatalogItem>> all() {
        return index().entries();
    }

    /** All items, by name and revision. */
    public List<CatalogItem> items() {
        return index().items();
    }

    private Index index() {
        Map<String, Entry<CatalogItem>> now = slice.all();
        Index known = index;
        if (known.of() != now) {
            Map<Digest, Entry<CatalogItem>> entries = new LinkedHashMap<>();
            now.values().forEach(entry -> entries.put(entry.value().digest(), entry));
            List<CatalogItem> items = entries.values().stream()
                    .map(Entry::value)
                    .sorted(Comparator.comparing(CatalogItem::name).thenComparing(CatalogItem::revision))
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
     * All entries together with the group that they belong to. Between the two reads this host may leave one group for
     * another: if the empty catalog of the new group were taken for that of the old one, all content would be deleted.
     */
    public WantedContent wanted() {
        while (true) {
            GroupView before = group.view();
            Map<Digest, Entry<CatalogItem>> entries = all();
            GroupView after = group.view();
            if (before.id().equals(after.id()) && before.revision() == after.revision()) {
                return new WantedContent(after, entries);
            }
        }
    }

    /**
     * What only this host had listed when it followed a takeover, and nobody has dropped yet.
     *
     * @throws java.io.UncheckedIOException as {@link Group#aside}: then nothing is known about it
     */
    public SetAsideContent setAside() {
        return SetAsideContent.of(group.aside());
    }

    /** Puts the changes of one commit together, from the newest state; no changes if nothing is to be done. */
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
     * Adds one uploaded item, as {@link #addUploads} does.
     *
     * @param draft its revision is the lowest that it gets
     * @return the item with that name
     */
    public CatalogItem add(CatalogItem draft, Actor actor) throws IOException {
        addUploads(List.of(draft), actor);
        return listed(draft);
    }

    /**
     * The item with the bytes and the name of a draft that was added.
     *
     * @throws RefusedException {@code CONTENT_UNKNOWN}
     */
    public CatalogItem listed(CatalogItem draft) throws RefusedException {
        return get(draft.digest()).stream()
                .flatMap(entry -> entry.value().named().stream())
                .filter(item -> item.name().equals(draft.name()))
                .findFirst()
                .orElseThrow(() -> new RefusedException(
                        Refusal.CONTENT_UNKNOWN,
                        "%s was retired at the same time, or its bytes have %d names already"
                                .formatted(draft.name(), MAX_NAMES)));
    }

    /**
     * Adds all that is not listed yet, in this order, some 500 items in one commit. Names beyond the hundredth are left
     * out.
     *
     * @param drafts each with another digest
     */
    public void addAll(List<CatalogItem> drafts, Actor actor) throws IOException {
        add(drafts, false, actor);
    }

    /** Like {@link #addAll}, but each draft becomes the newest revision of its names even if it is already listed. */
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

    /** Adds as many drafts as fit into one commit; answers how many. */
    private int addFirst(List<CatalogItem> drafts, List<Change> changes, List<Precondition> preconditions) {
        Map<Digest, Entry<CatalogItem>> listed = all();
        int bytes = 0;
        for (int count = 0; count < drafts.size(); count++) {
            CatalogItem draft = drafts.get(count);
            Digest digest = draft.digest();
            Optional<Entry<CatalogItem>> entry = Optional.ofNullable(listed.get(digest));
            List<CatalogItem> before = entry.map(there -> there.value().named()).orElse(List.of());
            List<CatalogItem> after = withNames(before, draft.named());
            CatalogItem item = CatalogItem.joined(after);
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
     * Removes one name of an item, and with its last name the item itself.
     *
     * @param name which one; if empty, the only one
     * @return what was removed
     * @throws RefusedException {@code CONTENT_UNKNOWN}, {@code CONTENT_HAS_NAMES}, {@code CONTENT_IN_USE}, or as
     *     {@link GroupView#cannotChange}
     */
    public CatalogItem remove(Digest digest, Optional<String> name, ContentUsers users, Actor actor)
            throws IOException {
        RefusedException.throwIf(group.view().cannotChange(Instant.now()));
        String key = digest.value();
        return commit(actor, (changes, preconditions) -> {
            Entry<CatalogItem> entry = get(digest).orElseThrow(() -> unknown(key));
            List<CatalogItem> rest = new ArrayList<>(entry.value().named());
            CatalogItem removed = find(name, rest);
            rest.remove(removed);
            preconditions.add(slice.unchanged(key, entry));
            if (rest.isEmpty()) {
                preconditions.addAll(
                        ContentInUse.requireUnused(slice, item -> item.digest().equals(digest), users.needs()));
            }
            changes.add(leaving(key, rest));
            return removed;
        });
    }

    /** The change after which an item has only these names. */
    private Change leaving(String key, List<CatalogItem> named) {
        return named.isEmpty() ? slice.remove(key) : slice.put(key, CatalogItem.joined(named));
    }

    /**
     * Removes all names that begin with a prefix, some 1300 items in one commit. Nothing is removed if one of the items
     * is in use.
     *
     * @return what was removed, once for each name
     * @throws RefusedException {@code CONTENT_UNKNOWN}, {@code CONTENT_IN_USE}, or as {@link GroupView#cannotChange}
     */
    public synchronized List<CatalogItem> removeAll(String prefix, ContentUsers users, Actor actor) throws IOException {
        RefusedException.throwIf(group.view().cannotChange(Instant.now()));
        List<CatalogItem> removed = new ArrayList<>();
        List<CatalogItem> part;
        do {
            part = commit(actor, (changes, preconditions) -> removeFirst(prefix, users, changes, preconditions));
        } while (removed.addAll(part));
        if (removed.isEmpty()) {
            throw unknown("in " + DisplayName.shown(prefix, MAX_NAME_LENGTH));
        }
        removed.sort(Comparator.comparing(CatalogItem::name));
        return removed;
    }

    /** Checks all items with that prefix, and removes as many as fit into one commit. */
    private List<CatalogItem> removeFirst(
            String prefix, ContentUsers users, List<Change> changes, List<Precondition> preconditions)
            throws RefusedException {
        preconditions.addAll(ContentInUse.requireUnused(
                slice, item -> item.named().stream().allMatch(one -> one.name().startsWith(prefix)), users.needs()));
        List<CatalogItem> removed = new ArrayList<>();
        int bytes = 0;
        for (Entry<CatalogItem> entry : all().values()) {
            Map<Boolean, List<CatalogItem>> inside = entry.value().named().stream()
                    .collect(Collectors.partitioningBy(item -> item.name().startsWith(prefix)));
            if (!inside.get(true).isEmpty()) {
                String key = entry.value().digest().value();
                Change change = leaving(key, inside.get(false));
                bytes += bytesInLog(change);
                if (bytes <= MAX_COMMIT || changes.isEmpty()) {
                    changes.add(change);
                    preconditions.add(slice.unchanged(key, entry));
                    removed.addAll(inside.get(true));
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
        return new RefusedException(Refusal.CONTENT_UNKNOWN, "No content " + content);
    }

    /**
     * Gives each content with the same name its own revision, in the group's order: two leaders may have added one at
     * the same moment.
     */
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
            List<CatalogItem> named = new ArrayList<>(entry.value().named());
            named.replaceAll(item -> taken.add(item.revision() + " " + item.name()) ? item : revisions.next(item));
            CatalogItem settled = CatalogItem.joined(named);
            if (!settled.equals(entry.value())) {
                String key = settled.digest().value();
                group.commit(new Commit(
                        List.of(slice.put(key, settled)), List.of(slice.unchanged(key, entry)), entry.actor()));
            }
        }
        checked = entries;
    }
}
