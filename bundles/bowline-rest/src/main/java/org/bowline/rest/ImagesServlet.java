package org.bowline.rest;

import jakarta.servlet.Servlet;
import java.io.IOException;
import java.util.List;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Images;
import org.bowline.rest.http.ApiServlet;
import org.bowline.rest.http.Exchange;
import org.bowline.rest.http.ListAnswer;
import org.bowline.rest.http.RestServlet;
import org.bowline.rest.http.Role;
import org.bowline.rest.http.Route;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** {@code /api/v1/images/{digest}}: the images in one content bundle, and what they share with others. */
@Component(service = Servlet.class)
@RestServlet(servlet_pattern = "/images/*")
public final class ImagesServlet extends ApiServlet {

    private final Images images;

    @Activate
    public ImagesServlet(@Reference Images images) {
        this.images = images;
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.of("GET", "/images/{digest}", Role.VIEWER, this::show));
    }

    private void show(Exchange exchange) throws IOException {
        Digest digest = ContentServlet.digest(exchange.value("digest"));
        CatalogItem archive = images.archives().stream()
                .filter(item -> item.digest().equals(digest))
                .findFirst()
                .orElseThrow(() -> new RefusedException(Refusal.CONTENT_UNKNOWN, "No archive of images is " + digest));
        exchange.answer(new ListAnswer<>(images.sharing(archive)));
    }
}
