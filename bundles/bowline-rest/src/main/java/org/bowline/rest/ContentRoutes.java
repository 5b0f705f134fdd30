package org.bowline.rest;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.Subscription;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.ContentItem;
import org.bowline.api.content.ContentPage;
import org.bowline.api.content.ContentStore;
import org.bowline.api.content.Digest;
import org.bowline.api.content.HostContentStatus;
import org.bowline.rest.http.ServletExchange;
import org.bowline.spi.rest.EventSource;
import org.bowline.spi.rest.EventTopic;
import org.bowline.spi.rest.Exchange;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Serves {@code /api/v1/content}, which provides the group's catalog and downloads from this host's store, and
 * {@code /api/v1/sync}, which reports the status of each content item on each host. As in {@link SetAsideRoutes}, only
 * admins can access set-aside content.
 */
@Component
@RoutePaths({"/content", "/sync"})
public final class ContentRoutes implements Routes, EventSource {
    private static final int MAX_LIMIT = 1000; // items per page

    private final Catalog catalog;
    private final ContentStore store;

    @Activate
    public ContentRoutes(@Reference Catalog catalog, @Reference ContentStore store) {
        this.catalog = catalog;
        this.store = store;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                paged(Route.of("GET", "/content", Role.VIEWER, this::list)
                                .describedAs("Lists one page of the site's content."))
                        .returns(ContentPage.class),
                Route.of("DELETE", "/content", Role.OPERATOR, this::retireFolder)
                        .describedAs("Removes a folder and all its content, unless any item in it is in use.")
                        .withQuery("folder", "The folder to remove. Required."),
                Route.of(
                                "GET",
                                "/content/{digest}",
                                Role.VIEWER,
                                exchange -> exchange.respond(ContentItem.of(item(exchange))))
                        .describedAs("Shows a content item. Set-aside items require the admin role.")
                        .returns(ContentItem.class),
                Route.of("DELETE", "/content/{digest}", Role.OPERATOR, this::retire)
                        .describedAs("Removes a name from a content item. Removing the last name deletes the data.")
                        .withQuery("name", "The name to remove. Required if the item has several names."),
                Route.of("GET", "/content/{digest}/data", Role.OPERATOR, this::download)
                        .describedAs("Downloads a content item. Set-aside items require the admin role.")
                        .withHeader("Range", "A single byte range to download.")
                        .returns(200, "application/octet-stream")
                        .returns(206, "application/octet-stream")
                        .returns(304)
                        .returns(416),
                paged(Route.of("GET", "/sync", Role.VIEWER, this::matrix)
                                .describedAs("Shows the sync status of one page of the content on each host."))
                        .withQuery("brief", "If true, omits rows with the status Synced.")
                        .returnsList(RestViews.SyncRow.class)
                        .returns(RestViews.Unsynced.class),
                Route.of("POST", "/sync/retry", Role.OPERATOR, exchange -> catalog.retryNow())
                        .describedAs(
                                "Retries failed transfers on this host now, and releases its quarantined content."));
    }

    private static Route paged(Route route) {
        return route.withQuery(
                        "search", "Text in the name of the item or of an image, or the start of a digest with sha256:.")
                .withQuery("folder", "Only the items in this folder.")
                .withQuery("missingOn", "Only the items that are not Synced on the host with this id.")
                .withQuery("offset", "The number of items to skip. Default: 0.")
                .withQuery("limit", "The maximum number of items, up to 1000. Default: 100.");
    }

    private ContentPage page(Exchange exchange) throws RefusedException {
        String folder = exchange.query("folder")
                .map(name -> name.endsWith("/") ? name : name + "/")
                .orElse("");
        Predicate<CatalogItem> filter = ContentPage.search(
                        exchange.query("search").orElse(""))
                .and(item -> item.name().startsWith(folder));
        Optional<String> host = exchange.query("missingOn");
        if (host.isPresent()) {
            Map<Digest, HostContentStatus> held =
                    catalog.statusByHost().getOrDefault(Exchange.hostId(host.get()), Map.of());
            filter = filter.and(item -> !HostContentStatus.SYNCED.equals(held.get(item.digest())));
        }
        return ContentPage.of(
                catalog,
                filter,
                exchange.number("offset", 0, Integer.MAX_VALUE),
                exchange.number("limit", ContentPage.DEFAULT_LIMIT, MAX_LIMIT));
    }

    /** The topics cover the first page. */
    @Override
    public List<EventTopic> topics() {
        ContentPage page = ContentPage.of(catalog, item -> true, 0, ContentPage.DEFAULT_LIMIT);
        RestViews.Unsynced unsynced = RestViews.unsynced(catalog, page);
        return List.of(
                EventTopic.of("content", Role.VIEWER, page),
                EventTopic.of("sync", Role.VIEWER, unsynced)
                        .withView(to -> to.brief() ? unsynced : RestViews.sync(catalog, page)));
    }

    @Override
    public Subscription watch(Runnable changed) {
        return catalog.watch(changed);
    }

    private void list(Exchange exchange) throws IOException {
        ContentPage page = page(exchange);
        ServletExchange.of(exchange).respondLarge(() -> page); // an item may list thousands of images
    }

    private void retire(Exchange exchange) throws IOException {
        catalog.remove(digest(exchange.pathParameter("digest")), exchange.query("name"), exchange.actor());
    }

    private void retireFolder(Exchange exchange) throws IOException {
        String folder =
                exchange.query("folder").orElseThrow(() -> Exchange.invalid("The 'folder' parameter is required"));
        catalog.removeFolder(folder, exchange.actor());
    }

    private void download(Exchange exchange) throws IOException {
        CatalogItem item = item(exchange);
        long size = store.size(item.digest())
                .orElseThrow(() -> new RefusedException(
                        Refusal.CONTENT_NOT_HERE, item.name() + " has not been fully synced to this host"));
        new Download(item, size, store).respond(ServletExchange.of(exchange));
    }

    private void matrix(Exchange exchange) throws IOException {
        boolean brief = exchange.flag("brief");
        ContentPage page = page(exchange);
        ServletExchange.of(exchange)
                .respondLarge(() -> brief ? RestViews.unsynced(catalog, page) : RestViews.sync(catalog, page));
    }

    private CatalogItem item(Exchange exchange) throws RefusedException {
        Digest digest = digest(exchange.pathParameter("digest"));
        CatalogItem item = catalog.item(digest)
                .orElseThrow(
                        () -> new RefusedException(Refusal.CONTENT_UNKNOWN, "The catalog does not contain " + digest));
        if (!exchange.role().covers(Role.ADMIN) && !isInCatalog(digest)) {
            throw new RefusedException(
                    Refusal.FORBIDDEN,
                    "Set-aside content requires the admin role, but your role is "
                            + exchange.role().label());
        }
        return item;
    }

    private boolean isInCatalog(Digest digest) {
        return catalog.items().stream().anyMatch(item -> item.digest().equals(digest));
    }

    /**
     * Parses a digest.
     *
     * @throws RefusedException {@code CONTENT_DIGEST_INVALID}
     */
    static Digest digest(String text) throws RefusedException {
        try {
            return new Digest(text);
        } catch (IllegalArgumentException e) {
            throw new RefusedException(
                    Refusal.CONTENT_DIGEST_INVALID, "The given digest has " + text.length() + " characters", e);
        }
    }
}
