package org.bowline.shell.content;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.CatalogItem;
import org.bowline.shell.command.Completers;
import org.bowline.spi.rest.Role;
import org.bowline.spi.shell.BowlineCommand;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.RequiresRole;
import org.bowline.spi.shell.UsageException;
import org.jspecify.annotations.Nullable;

/** {@code content:remove}: removes a content item or a folder from all hosts. */
@Service
@RequiresRole(Role.OPERATOR)
@Command(scope = "content", name = "remove", description = "Removes a content item or a folder from all hosts.")
public final class ContentRemoveCommand extends BowlineCommand {
    @Argument(
            name = "content",
            description = "The name or digest of a content item, or a folder name ending in a slash.",
            multiValued = true)
    @Completion(Completers.Content.class)
    List<String> words;

    @Option(name = "--name", description = "The name to remove, if the digest has several names.")
    @Nullable
    String name;

    @Option(name = "-y", aliases = "--yes", description = "Skips the confirmation prompt.")
    boolean yes;

    @Option(name = "--dry-run", description = "Shows what would be removed, without removing it.")
    boolean dry;

    private interface Removal {
        void run() throws IOException;
    }

    @Override
    protected int run(CommandOutput out) throws Exception {
        Catalog catalog = service(Catalog.class);
        String content = required(words, "content item");
        return content.endsWith("/")
                ? removeFolder(out, catalog, content)
                : remove(out, catalog, one(catalog, content));
    }

    private int removeFolder(CommandOutput out, Catalog catalog, String folder) throws Exception {
        if (name != null) {
            throw new UsageException("--name cannot be used with a folder.");
        }
        List<CatalogItem> files = ContentLookup.folder(catalog, folder);
        out.line(
                "%s (%d %s, %s) will be removed from %d hosts.",
                folder,
                files.size(),
                files.size() == 1 ? "file" : "files",
                CommandOutput.size(files.stream().mapToLong(CatalogItem::size).sum()),
                catalog.statusByHost().size());
        return confirmed(out, folder, () -> catalog.removeFolder(folder, out.actor()));
    }

    private int remove(CommandOutput out, Catalog catalog, CatalogItem item) throws Exception {
        int names =
                catalog.item(item.digest()).map(all -> all.splitByName().size()).orElse(1);
        out.line(
                "%s (revision %d, %s, %s) will be removed from %d hosts%s.",
                item.name(),
                item.revision(),
                CommandOutput.size(item.size()),
                item.digest(),
                catalog.statusByHost().size(),
                names > 1 ? ", but its data will be kept under its other names" : "");
        return confirmed(out, item.name(), () -> catalog.remove(item.digest(), Optional.of(item.name()), out.actor()));
    }

    private int confirmed(CommandOutput out, String what, Removal removal) throws Exception {
        if (dry) {
            return OK;
        }
        out.confirm(yes, "Remove " + what + "?");
        removal.run();
        out.line("Removed %s.", what);
        return OK;
    }

    /** Finds the item to remove. A name with several revisions is ambiguous and is rejected. */
    private CatalogItem one(Catalog catalog, String content) throws Exception {
        CatalogItem item = ContentLookup.find(catalog, content);
        long same = catalog.items().stream()
                .flatMap(other -> other.splitByName().stream())
                .filter(other -> other.name().equals(content))
                .count();
        if (same > 1) {
            throw new UsageException(
                    content + " has " + same + " revisions. Specify one by its digest; see content:list.");
        }
        List<CatalogItem> named = item.splitByName(); // more than one only if the item was found by its digest
        return named.stream()
                .filter(one -> name == null ? named.size() == 1 : one.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new UsageException("This digest has several names. Choose one with --name: "
                        + named.stream().map(CatalogItem::name).collect(Collectors.joining(", "))));
    }
}
