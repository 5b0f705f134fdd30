package org.bowline.shell.content;

import java.util.function.Predicate;
import org.apache.karaf.shell.api.action.Option;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.ContentPage;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.spi.shell.ListingCommand;
import org.bowline.spi.shell.UsageException;
import org.jspecify.annotations.Nullable;

/** A command that lists a searchable part of the catalog. */
abstract class PagedContentCommand extends ListingCommand {
    private static final int MAX_NUMBER = 1_000_000;

    @Option(name = "--search", description = "Text in the name of the item or of an image.")
    String search = "";

    @Option(name = "--offset", description = "The number of items to skip.")
    String offset = "0";

    @Option(
            name = "--limit",
            description = "The maximum number of items. A table has 100 by default, and other formats have all.")
    @Nullable
    String limit;

    /** Selects the requested page of the items that match the filter. */
    final ContentPage page(Catalog catalog, Predicate<CatalogItem> filter) throws UsageException {
        int byDefault = isHumanReadable() ? ContentPage.DEFAULT_LIMIT : MAX_NUMBER;
        return ContentPage.of(
                catalog,
                filter.and(ContentPage.search(search)),
                number("--offset", offset, 0, MAX_NUMBER),
                limit == null ? byDefault : number("--limit", limit, 1, MAX_NUMBER));
    }

    final String emptyMessage(ContentPage page) {
        return search.isEmpty() && page.total() == 0 ? "There is no content." : "No content matches.";
    }

    final void mentionNextPage(CommandOutput out, ContentPage page) throws UsageException {
        int next = number("--offset", offset, 0, MAX_NUMBER) + page.items().size();
        if (isHumanReadable() && next < page.total()) {
            out.warn("Showing %d of %d items. For the next page, add --offset %d."
                    .formatted(page.items().size(), page.total(), next));
        }
    }
}
