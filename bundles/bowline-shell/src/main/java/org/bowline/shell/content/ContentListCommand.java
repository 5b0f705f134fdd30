package org.bowline.shell.content;

import java.util.List;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.ContentItem;
import org.bowline.api.content.ContentPage;
import org.bowline.spi.rest.Role;
import org.bowline.spi.shell.ColouredText;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.Examples;
import org.bowline.spi.shell.LinkedHosts;
import org.bowline.spi.shell.RequiresRole;
import org.bowline.spi.shell.Table;

/** {@code content:list}: lists the content items in the catalog. */
@Service
@RequiresRole(Role.VIEWER)
@Command(scope = "content", name = "list", description = "Lists the site's content items.")
@Examples("content:list --search nginx")
public final class ContentListCommand extends PagedContentCommand {
    @Override
    protected int run(CommandOutput out) throws Exception {
        Catalog catalog = service(Catalog.class);
        LinkedHosts hosts = hostNames();
        ContentPage page = page(catalog, item -> true);
        var holdings = catalog.statusByHost();
        Table<ContentItem> table = new Table<ContentItem>()
                .column("name", ContentItem::name)
                .column("revision", ContentItem::revision)
                .column("kind", ContentItem::kind)
                .column("size", item -> CommandOutput.size(item.size()))
                .column("synced", item -> {
                    SyncedCount synced = SyncedCount.of(holdings, item.digest(), hosts);
                    return ColouredText.state(synced, synced.everywhere(), true);
                })
                .column("short", item -> item.digest().hex().substring(0, 12))
                .column("images", ContentListCommand::images)
                .wide("digest", ContentItem::digest)
                .wide("bytes", ContentItem::size)
                .wide("added", ContentItem::addedAt)
                .wide("by", ContentItem::addedBy)
                .wide("on", ContentItem::addedOn);
        print(out, page, table, page.items(), emptyMessage(page));
        mentionNextPage(out, page);
        return OK;
    }

    /** Returns the first image name and the number of other names. {@code content:status} shows them all. */
    private static String images(ContentItem item) {
        List<String> names =
                item.images().stream().flatMap(image -> image.names().stream()).toList();
        return names.size() > 1 ? names.get(0) + " +" + (names.size() - 1) : String.join("", names);
    }
}
