package org.bowline.rest;

import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.Uploads;
import org.bowline.rest.auth.SignInAudit;
import org.bowline.spi.rest.Exchange;
import org.bowline.spi.rest.ItemList;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * {@code /api/v1/uploads} takes content in. In parts, by tus 1.0 (core, creation, termination, checksum with sha256):
 * an upload goes on at its offset, also after a restart. Or in one go: {@code curl -T FILE
 * https://HOST:5080/api/v1/uploads/NAME}, optionally with the digest that is expected in {@code ?digest=sha256:…},
 * {@code Repr-Digest} or {@code Digest}; one that breaks off goes on with {@code curl -C OFFSET}, where HEAD tells the
 * offset, or is sent again. With {@code ?unpack=true} the body is a tar archive, and each of its files becomes an item.
 */
@Component
@RoutePaths("/uploads")
public final class UploadsRoutes implements Routes {
    /** Whoever knows the whole id may fill the upload or drop it, so admins alone are told. */
    private record UploadRow(
            String id, String name, long offset, OptionalLong length, String by, OptionalLong sending) {
        static UploadRow of(Uploads.Upload upload, Role role) {
            String id = role.covers(Role.ADMIN) ? upload.id() : "%.8s".formatted(upload.id());
            return new UploadRow(
                    id,
                    upload.name(),
                    upload.offset(),
                    upload.length(),
                    upload.actor().name(),
                    upload.sending());
        }
    }

    private final Uploads uploads;
    private final TusUploads tus;
    private final PlainUpload plain;

    @Activate
    public UploadsRoutes(@Reference Uploads uploads, @Reference Catalog catalog, @Reference SignInAudit records) {
        this.uploads = uploads;
        this.tus = new TusUploads(uploads, catalog, records);
        this.plain = new PlainUpload(uploads, catalog);
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GET", "/uploads", Role.OPERATOR, this::list)
                        .describedAs("Lists uploads in progress. Only admins see whole ids.")
                        .returnsList(UploadRow.class),
                Route.of("OPTIONS", "/uploads", Role.ANYONE, tus::options)
                        .describedAs("Lists the supported extensions of tus 1.0 in headers."),
                upload("POST", "/uploads", "Begins a tus upload; without Tus-Resumable, like PUT.", this::create)
                        .returns(201, TusUploads.Begun.class),
                upload("PUT", "/uploads", "Uploads a file, or a tar archive of files.", plain::take),
                upload("PUT", "/uploads/{id}", "Uploads a file under this name: curl -T FILE.", plain::take),
                Route.of("GET", "/uploads/{id}", Role.OPERATOR, tus::offset)
                        .describedAs(
                                "Reports Upload-Offset and Upload-Length, by id or by the name of your interrupted PUT.")
                        .returns(200),
                Route.of("PATCH", "/uploads/{id}", Role.OPERATOR, tus::append)
                        .describedAs("Appends a part to a tus upload.")
                        .withHeader("Upload-Offset", "Where the part begins; required.")
                        .withHeader("Upload-Checksum", "sha256 and the hash in base64; for at most 64 MiB.")
                        .withBody(TusUploads.MEDIA_TYPE),
                Route.of("DELETE", "/uploads/{id}", Role.OPERATOR, tus::cancel).describedAs("Cancels an upload."));
    }

    private static Route upload(String method, String path, String summary, Route.Handler handler) {
        return Route.of(method, path, Role.OPERATOR, handler)
                .describedAs(summary)
                .withQuery("name", "The name of the file, unless it is in the path.")
                .withQuery("digest", "The expected digest; the headers Repr-Digest and Digest work too.")
                .withQuery("unpack", "With true, the body is a tar archive, and each file becomes an item.")
                .withHeader("Content-Range", "Resumes an upload, to the end of the file: curl -C OFFSET.")
                .withBody("application/octet-stream")
                .returns(201, RestViews.Taken.class)
                .returns(201, RestViews.Unpacked.class);
    }

    private void list(Exchange exchange) throws IOException {
        Role role = exchange.role();
        exchange.respond(new ItemList<>(
                uploads.all().stream().map(one -> UploadRow.of(one, role)).toList()));
    }

    private void create(Exchange exchange) throws IOException {
        if (exchange.header("Tus-Resumable").isPresent()) {
            tus.create(exchange);
        } else {
            plain.take(exchange);
        }
    }
}
