package org.bowline.volumes;

import java.io.IOException;
import java.util.List;
import org.bowline.spi.rest.Exchange;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.bowline.volumes.node.SnapshotFiles;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Serves the files in snapshots to admins. */
@Component
@RoutePaths("/snapshot-files")
public final class SnapshotFileRoutes implements Routes {
    private static final String ONE = "/snapshot-files/{namespace}/{claim}/{snapshot}";
    private static final String BYTES = "application/octet-stream";

    private final SnapshotFiles files;

    @Activate
    public SnapshotFileRoutes(@Reference SnapshotFiles files) {
        this.files = files;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GET", ONE, Role.ADMIN, this::list)
                        .describedAs("Lists up to 1000 entries of a directory in a volume's snapshot.")
                        .withQuery("path", "The directory. Defaults to the volume's root.")
                        .withQuery("after", "The last name of the previous page.")
                        .returns(SnapshotFiles.Listing.class),
                Route.of("GET", ONE + "/content", Role.ADMIN, this::download)
                        .describedAs("Downloads a file from a volume's snapshot.")
                        .withQuery("path", "The file, from the volume's root.")
                        .returns(200, BYTES));
    }

    private void list(Exchange exchange) throws IOException {
        exchange.respond(files.list(location(exchange), exchange.query("after").orElse(""), exchange.actor()));
    }

    private void download(Exchange exchange) throws IOException {
        SnapshotFiles.Location location = location(exchange);
        exchange.setHeader("Content-Disposition", "attachment");
        exchange.stream(BYTES, out -> files.extract(location, out, exchange.actor()));
    }

    private static SnapshotFiles.Location location(Exchange exchange) throws IOException {
        return new SnapshotFiles.Location(
                exchange.pathParameter("namespace") + "/" + exchange.pathParameter("claim"),
                exchange.pathParameter("snapshot"),
                exchange.query("path").orElse(""));
    }
}
