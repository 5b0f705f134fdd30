package org.bowline.content;

import java.io.IOException;
import java.util.AbstractMap;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.bowline.api.Actor;
import org.bowline.api.DisplayName;
import org.bowline.api.Subscription;
import org.bowline.api.audit.Audit;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.ContentReport;
import org.bowline.api.content.Digest;
import org.bowline.api.content.HostContentStatus;
import org.bowline.api.group.Entry;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.group.Member;
import org.bowline.api.identity.HostId;
import org.bowline.content.catalog.ContentSlice;
import org.bowline.content.catalog.ContentUsers;
import org.bowline.content.catalog.DesiredContent;
import org.bowline.content.catalog.SetAsideContent;
import org.bowline.content.sync.ContentSync;
import org.bowline.content.sync.HostContentReports;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Combines the group's content slice with the sync status that each host reports through presence. */
@Component
public final class GroupCatalog implements Catalog {
    private final Group group;
    private final ContentSlice contentSlice;
    private final ContentSync sync;
    private final HostContentReports reports;
    private final ContentUsers users;
    private final Audit audit;

    @Activate
    public GroupCatalog(
            @Reference Group group,
            @Reference ContentSlice contentSlice,
            @Reference ContentSync sync,
            @Reference ContentUsers users,
            @Reference Audit audit) {
        this.group = group;
        this.contentSlice = contentSlice;
        this.sync = sync;
        this.reports = sync.reports();
        this.users = users;
        this.audit = audit;
    }

    @Override
    public List<CatalogItem> items() {
        return contentSlice.items();
    }

    @Override
    public Optional<CatalogItem> item(Digest digest) {
        return contentSlice
                .get(digest)
                .map(Entry::value)
                .or(() -> Optional.ofNullable(contentSlice.setAside().items().get(digest))
                        .map(SetAsideContent.Item::item))
                .or(() -> sync.keptItem(digest));
    }

    @Override
    public Map<HostId, Map<Digest, HostContentStatus>> statusByHost() {
        DesiredContent desired = contentSlice.desired();
        Map<HostId, ContentReport> reported = reports.all();
        Map<HostId, Map<Digest, HostContentStatus>> all = new LinkedHashMap<>();
        for (Member member : desired.view().members()) {
            ContentReport report = reported.get(member.id());
            if (member.id().equals(desired.view().self())) {
                all.put(member.id(), statuses(desired, entry -> sync.status(entry.value())));
            } else if (report != null) {
                all.put(member.id(), statuses(desired, entry -> report.status(entry.value(), entry.revision())));
            }
        }
        return all;
    }

    /** Returns a view that computes each status on demand, because most callers need only a few. */
    private static Map<Digest, HostContentStatus> statuses(
            DesiredContent desired, Function<Entry<CatalogItem>, HostContentStatus> status) {
        return new AbstractMap<>() {
            @Override
            public boolean containsKey(Object digest) {
                return desired.entries().containsKey(digest);
            }

            @Override
            public @Nullable HostContentStatus get(Object digest) {
                return containsKey(digest) ? status.apply(desired.entries().get(digest)) : null;
            }

            @Override
            public Set<Map.Entry<Digest, HostContentStatus>> entrySet() {
                Map<Digest, HostContentStatus> all = new LinkedHashMap<>();
                desired.entries().forEach((digest, entry) -> all.put(digest, status.apply(entry)));
                return all.entrySet();
            }
        };
    }

    @Override
    public void remove(Digest digest, Optional<String> name, Actor actor) throws IOException {
        sync.compare(); // otherwise a new item would look as if it had never been listed, and be re-added
        audit.call(
                actor,
                "content.retire",
                digest.value(),
                () -> contentSlice.remove(digest, name, users, actor),
                ContentSlice::text);
    }

    @Override
    public void removeFolder(String folder, Actor actor) throws IOException {
        String prefix = folder.endsWith("/") ? folder : folder + "/";
        sync.compare(); // see remove()
        String subject = DisplayName.sanitise(prefix, ContentSlice.MAX_NAME_LENGTH);
        audit.call(
                actor,
                "content.retire",
                subject,
                () -> contentSlice.removeAll(prefix, users, actor),
                ContentSlice::text);
    }

    @Override
    public List<Shortage> shortages(long bytes) {
        GroupView view = group.view();
        Map<HostId, Long> free = reports.free();
        return view.members().stream()
                .filter(member -> !member.id().equals(view.self()))
                .filter(member -> free.getOrDefault(member.id(), bytes) < bytes)
                .map(member -> new Shortage(
                        member.id(), member.facts().name(), bytes, Objects.requireNonNull(free.get(member.id()))))
                .sorted(Comparator.comparing(Shortage::name))
                .toList();
    }

    @Override
    public void retryNow() {
        sync.retryNow();
    }

    @Override
    public Subscription watch(Runnable changed) {
        return sync.watch(changed);
    }

    @Override
    public Subscription watchItems(Runnable changed) {
        return sync.watchItems(changed);
    }
}
