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
 * Serves {@code /api/v1/uploads}, which accepts content in two ways.
 *
 * <p>A tus 1.0 upload (core protocol, creation, termination, and SHA-256 checksums) is sent in parts and can be
 * resumed, even after a restart.
 *
 * <p>A plain upload is a single request: {@code curl -T FILE https://HOST:5080/api/v1/uploads/NAME}. The client can
 * pass the expected digest in {@code ?digest=sha256:…}, {@code Repr-Digest} or {@code Digest}. If the upload is
 * interrupted, the client can send it again, or get the offset with HEAD and resume with {@code curl -C OFFSET}. With
 * {@code ?unpack=true}, the body is a tar archive, and each file in it becomes a content item.
 */
@Component
@RoutePaths("/uploads")
public final class UploadsRoutes implements Routes {
    /** Only admins see the full id, because anyone who knows it can append to the upload or cancel it. */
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
                        .describedAs("Lists uploads in progress. Only admins see the full ids.")
                        .returnsList(UploadRow.class),
                Route.of("OPTIONS", "/uploads", Role.ANYONE, tus::options)
                        .describedAs("Lists the supported tus 1.0 extensions in the response headers."),
                upload(
                                "POST",
                                "/uploads",
                                "Starts a tus upload. Without the Tus-Resumable header, behaves like PUT.",
                                this::create)
                        .returns(201, TusUploads.Created.class),
                upload("PUT", "/uploads", "Uploads a file, or a tar archive of files.", plain::upload),
                upload(
                        "PUT",
                        "/uploads/{id}",
                        "Uploads a file under the name given in the path, as curl -T FILE does.",
                        plain::upload),
                Route.of("GET", "/uploads/{id}", Role.OPERATOR, tus::offset)
                        .describedAs("Returns the Upload-Offset and Upload-Length headers of an upload. Pass its id, or"
                                + " the file name if you are resuming your own PUT.")
                        .returns(200),
                Route.of("PATCH", "/uploads/{id}", Role.OPERATOR, tus::append)
                        .describedAs("Appends a part to a tus upload.")
                        .withHeader("Upload-Offset", "The offset of the part in the file. Required.")
                        .withHeader("Upload-Checksum", "'sha256' and the base64 hash. Limits the part to 64 MiB.")
                        .withBody(TusUploads.MEDIA_TYPE),
                Route.of("DELETE", "/uploads/{id}", Role.OPERATOR, tus::cancel).describedAs("Cancels an upload."));
    }

    private static Route upload(String method, String path, String summary, Route.Handler handler) {
        return Route.of(method, path, Role.OPERATOR, handler)
                .describedAs(summary)
                .withQuery("name", "The file name, if it is not part of the path.")
                .withQuery("digest", "The expected digest. Alternatively, send a Repr-Digest or Digest header.")
                .withQuery("unpack", "If true, the body is a tar archive, and each file in it becomes a content item.")
                .withHeader("Content-Range", "Resumes an upload from an offset, as curl -C OFFSET does.")
                .withBody("application/octet-stream")
                .returns(201, RestViews.Uploaded.class)
                .returns(201, RestViews.Unpacked.class);
    }

    private void list(Exchange exchange) throws IOException {
        Role role = exchange.role();
        exchange.respond(new ItemList<>(
                uploads.all().stream().map(upload -> UploadRow.of(upload, role)).toList()));
    }

    private void create(Exchange exchange) throws IOException {
        if (exchange.header("Tus-Resumable").isPresent()) {
            tus.create(exchange);
        } else {
            plain.upload(exchange);
        }
    }
}
