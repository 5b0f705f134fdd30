package org.bowline.rest;

import jakarta.servlet.Servlet;
import java.io.IOException;
import java.util.List;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.ContentItem;
import org.bowline.api.content.ContentStore;
import org.bowline.api.content.Digest;
import org.bowline.rest.http.ApiServlet;
import org.bowline.rest.http.Exchange;
import org.bowline.rest.http.ListAnswer;
import org.bowline.rest.http.RestServlet;
import org.bowline.rest.http.Role;
import org.bowline.rest.http.Route;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * {@code /api/v1/content}: what the group wants on every host, and the bytes that this one holds. What was set aside
 * here is for admins, as in {@link SetAsideServlet}. {@code /api/v1/sync}: how far each content bundle is on each host.
 */
@Component(service = Servlet.class)
@RestServlet(servlet_pattern = {"/content", "/content/*", "/sync", "/sync/*"})
public final class ContentServlet extends ApiServlet {
    private final Catalog catalog;
    private final ContentStore store;

    @Activate
    public ContentServlet(@Reference Catalog catalog, @Reference ContentStore store) {
        this.catalog = catalog;
        this.store = store;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GET", "/content", Role.VIEWER, this::list),
                Route.of("DELETE", "/content", Role.OPERATOR, this::retireFolder)
                        .withQuery("folder"),
                Route.of("GET", "/content/{digest}", Role.VIEWER, this::show),
                Route.of("DELETE", "/content/{digest}", Role.OPERATOR, this::retire)
                        .withQuery("name"),
                Route.of("GET", "/content/{digest}/data", Role.OPERATOR, this::download),
                Route.of("GET", "/sync", Role.VIEWER, this::matrix),
                Route.of("POST", "/sync/retry", Role.OPERATOR, this::retry));
    }

    private void list(Exchange exchange) throws IOException {
        exchange.answerLarge(() -> new ListAnswer<>(ContentItem.all(catalog)));
    }

    private void show(Exchange exchange) throws IOException {
        exchange.answer(ContentItem.of(item(exchange)));
    }

    private void retire(Exchange exchange) throws IOException {
        catalog.retire(digest(exchange.value("digest")), exchange.query("name"), exchange.actor());
        exchange.done();
    }

    private void retireFolder(Exchange exchange) throws IOException {
        String folder = exchange.query("folder").orElseThrow(() -> Exchange.invalid("folder is missing"));
        catalog.retireFolder(folder, exchange.actor());
        exchange.done();
    }

    private void download(Exchange exchange) throws IOException {
        CatalogItem item = item(exchange);
        long size = store.size(item.digest())
                .orElseThrow(() ->
                        new RefusedException(Refusal.CONTENT_NOT_HERE, item.name() + " is not whole on this host"));
        new Download(item, size, offset -> store.open(item.digest(), offset)).answer(exchange);
    }

    private void matrix(Exchange exchange) throws IOException {
        boolean brief = exchange.flag("brief");
        exchange.answerLarge(() -> brief ? RestViews.unsynced(catalog) : RestViews.sync(catalog));
    }

    private void retry(Exchange exchange) {
        catalog.retryNow();
        exchange.done();
    }

    private CatalogItem item(Exchange exchange) throws RefusedException {
        Digest digest = digest(exchange.value("digest"));
        CatalogItem item = catalog.item(digest)
                .orElseThrow(() -> new RefusedException(Refusal.CONTENT_UNKNOWN, "The group has no " + digest));
        if (!exchange.client().role().covers(Role.ADMIN) && !isListed(digest)) {
            throw new RefusedException(
                    Refusal.FORBIDDEN,
                    "It was set aside: this needs admin, you are "
                            + exchange.client().role().word());
        }
        return item;
    }

    private boolean isListed(Digest digest) {
        return catalog.items().stream().anyMatch(item -> item.digest().equals(digest));
    }

    /**
     * The digest of that text.
     *
     * @throws RefusedException {@code CONTENT_DIGEST_INVALID}
     */
    static Digest digest(String text) throws RefusedException {
        try {
            return new Digest(text);
        } catch (IllegalArgumentException e) {
            throw new RefusedException(Refusal.CONTENT_DIGEST_INVALID, "It has " + text.length() + " characters", e);
        }
    }
}
