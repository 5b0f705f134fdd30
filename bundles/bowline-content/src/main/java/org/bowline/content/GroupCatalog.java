package org.bowline.content;

import java.io.IOException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
import org.bowline.content.catalog.SetAsideContent;
import org.bowline.content.catalog.WantedContent;
import org.bowline.content.sync.ContentSync;
import org.bowline.content.sync.HostContentReports;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** The group's slice of content, and what the hosts report about it in presence. */
@Component
public final class GroupCatalog implements Catalog {
    private final Group group;
    private final ContentSlice listing;
    private final ContentSync sync;
    private final HostContentReports reports;
    private final ContentUsers users;
    private final Audit audit;

    @Activate
    public GroupCatalog(
            @Reference Group group,
            @Reference ContentSlice listing,
            @Reference ContentSync sync,
            @Reference ContentUsers users,
            @Reference Audit audit) {
        this.group = group;
        this.listing = listing;
        this.sync = sync;
        this.reports = sync.reports();
        this.users = users;
        this.audit = audit;
    }

    @Override
    public List<CatalogItem> items() {
        return listing.items();
    }

    @Override
    public Optional<CatalogItem> item(Digest digest) {
        return listing.get(digest)
                .map(Entry::value)
                .or(() -> Optional.ofNullable(listing.setAside().items().get(digest))
                        .map(SetAsideContent.Item::item));
    }

    @Override
    public Map<HostId, Map<Digest, HostContentStatus>> holdings() {
        WantedContent wanted = listing.wanted();
        Map<HostId, ContentReport> reported = reports.all();
        Map<HostId, Map<Digest, HostContentStatus>> all = new LinkedHashMap<>();
        for (Member member : wanted.view().members()) {
            ContentReport report = reported.get(member.id());
            if (member.id().equals(wanted.view().self())) {
                all.put(member.id(), statuses(wanted, entry -> sync.status(entry.value())));
            } else if (report != null) {
                all.put(member.id(), statuses(wanted, entry -> report.status(entry.value(), entry.revision())));
            }
        }
        return all;
    }

    private static Map<Digest, HostContentStatus> statuses(
            WantedContent wanted, Function<Entry<CatalogItem>, HostContentStatus> status) {
        Map<Digest, HostContentStatus> statuses = new LinkedHashMap<>();
        wanted.entries().forEach((digest, entry) -> statuses.put(digest, status.apply(entry)));
        return statuses;
    }

    @Override
    public void retire(Digest digest, Optional<String> name, Actor actor) throws IOException {
        sync.compare(); // else what was added a moment ago counts as never listed, and is listed again
        audit.during(
                actor,
                "content.retire",
                digest.value(),
                () -> listing.remove(digest, name, users, actor),
                ContentSlice::text);
    }

    @Override
    public void retireFolder(String folder, Actor actor) throws IOException {
        String prefix = folder.endsWith("/") ? folder : folder + "/";
        sync.compare(); // as for one item
        String subject = DisplayName.shown(prefix, ContentSlice.MAX_NAME_LENGTH);
        audit.during(
                actor, "content.retire", subject, () -> listing.removeAll(prefix, users, actor), ContentSlice::text);
    }

    @Override
    public List<Shortage> shortages(long bytes) {
        GroupView view = group.view();
        Map<HostId, Long> free = reports.free();
        return view.members().stream()
                .filter(member -> !member.id().equals(view.self()))
                .filter(member -> free.getOrDefault(member.id(), bytes) < bytes)
                .map(member -> new Shortage(member.id(), member.facts().name(), bytes, free.get(member.id())))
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
