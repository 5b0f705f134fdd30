package org.bowline.rest;

import java.io.IOException;
import java.util.List;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Images;
import org.bowline.spi.rest.Exchange;
import org.bowline.spi.rest.ItemList;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Serves {@code /api/v1/images/{digest}}: the images in an archive, and their shared layers. */
@Component
@RoutePaths("/images")
public final class ImagesRoutes implements Routes {

    private final Images images;

    @Activate
    public ImagesRoutes(@Reference Images images) {
        this.images = images;
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.of("GET", "/images/{digest}", Role.VIEWER, this::show)
                .describedAs("Lists the images in an archive, and the layers they share with other images.")
                .returnsList(Images.ImageSharing.class));
    }

    private void show(Exchange exchange) throws IOException {
        Digest digest = ContentRoutes.digest(exchange.pathParameter("digest"));
        CatalogItem archive = images.archives().stream()
                .filter(item -> item.digest().equals(digest))
                .findFirst()
                .orElseThrow(() ->
                        new RefusedException(Refusal.CONTENT_UNKNOWN, "No image archive has the digest " + digest));
        exchange.respond(new ItemList<>(images.sharing(archive)));
    }
}
