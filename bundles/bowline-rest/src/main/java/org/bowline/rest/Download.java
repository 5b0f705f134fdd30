package org.bowline.rest;

import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.ContentStore;
import org.bowline.rest.http.ServletExchange;

/**
 * Sends a content item, or one byte range of it (RFC 9110, section 14). The digest is the entity tag, so a resumed
 * download is guaranteed to continue with the same content.
 *
 * @param item the content item to send
 * @param size the size of the item in bytes
 * @param store the store that contains the item
 */
record Download(CatalogItem item, long size, ContentStore store) {

    void respond(ServletExchange exchange) throws IOException {
        HttpServletResponse response = exchange.response();
        String tag = '"' + item.digest().value() + '"';
        response.setHeader("Accept-Ranges", "bytes");
        response.setHeader("ETag", tag);
        if (exchange.header("If-None-Match").filter(tag::equals).isPresent()) {
            response.setStatus(HttpServletResponse.SC_NOT_MODIFIED);
            return;
        }
        boolean unchanged = exchange.header("If-Range").map(tag::equals).orElse(true);
        Optional<String> requested = exchange.header("Range").filter(range -> unchanged);
        Optional<ByteRange> range = requested.flatMap(text -> ByteRange.of(text, size));
        if (range.isPresent() && range.get().length() == 0) {
            response.setHeader("Content-Range", "bytes */" + size);
            response.setStatus(HttpServletResponse.SC_REQUESTED_RANGE_NOT_SATISFIABLE);
            return;
        }
        range.ifPresent(part -> response.setHeader("Content-Range", part.header(size)));
        response.setStatus(range.isPresent() ? HttpServletResponse.SC_PARTIAL_CONTENT : HttpServletResponse.SC_OK);
        response.setContentType("application/octet-stream");
        response.setHeader("Content-Disposition", "attachment; filename*=UTF-8''" + fileName());
        ByteRange part = range.orElse(new ByteRange(0, size));
        exchange.respond(store.open(item.digest(), part.first()), part.length());
    }

    private String fileName() {
        return URLEncoder.encode(item.name(), StandardCharsets.UTF_8).replace("+", "%20");
    }
}
