package org.bowline.shell.content;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.ContentItem;
import org.bowline.shell.command.ByteSizeText;
import org.bowline.shell.command.CommandOutput;
import org.bowline.shell.command.Completers;
import org.bowline.shell.command.DetailCommand;
import org.bowline.shell.command.LinkedHosts;

/** {@code content:info}: one content bundle and where it is. */
@Service
@Command(scope = "content", name = "info", description = "Shows one content bundle and which hosts hold it.")
public final class ContentInfoCommand extends DetailCommand {
    @Argument(name = "content", description = "Its name or digest.", multiValued = true, valueToShowInHelp = "")
    @Completion(Completers.Content.class)
    List<String> words = List.of();

    @Override
    protected int run(CommandOutput out) throws Exception {
        Catalog catalog = service(Catalog.class);
        CatalogItem item = ContentLookup.find(catalog, required(words, "content bundle"));
        List<SyncRow> hosts = SyncRow.of(catalog, Optional.of(item.digest()));
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("item", ContentItem.of(item));
        all.put("hosts", hosts);
        print(out, all, () -> show(out, item, hosts, SyncedCount.of(catalog.holdings(), item.digest(), hostNames())));
        return OK;
    }

    private void show(CommandOutput out, CatalogItem item, List<SyncRow> hosts, SyncedCount synced) {
        LinkedHosts names = hostNames();
        out.line("Name      %s, revision %d", item.name(), item.revision());
        out.line("Digest    %s", item.digest());
        out.line("Kind      %s", item.kind());
        out.line("Size      %s (%d bytes)", ByteSizeText.text(item.size()), item.size());
        out.line("Added     %s by %s on %s", item.addedAt(), item.addedBy().name(), names.name(item.addedOn()));
        out.line("Synced    %s", synced);
        hosts.forEach(row -> out.line("  %s  %s  %s", names.name(row.host()), row.stateText(), row.problem()));
    }
}
