package org.bowline.rest;

import jakarta.servlet.Servlet;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.Uploads;
import org.bowline.rest.auth.SignInAudit;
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
 * {@code /api/v1/uploads} takes content in. In parts, by tus 1.0 (core, creation, termination, checksum with sha256):
 * an upload goes on at its offset, also after a restart. Or in one go: {@code curl -T FILE
 * https://HOST:5080/api/v1/uploads/NAME}, optionally with the digest that is expected in {@code ?digest=sha256:…},
 * {@code Repr-Digest} or {@code Digest}; one that breaks off goes on with {@code curl -C OFFSET}, where HEAD tells the
 * offset, or is sent again. With {@code ?unpack=true} the body is a tar archive, and each of its files becomes an item.
 */
@Component(service = Servlet.class)
@RestServlet(servlet_pattern = {"/uploads", "/uploads/*"})
public final class UploadsServlet extends ApiServlet {
    private static final String[] PLAIN_QUERY = {"name", "digest", "unpack"};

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
    public UploadsServlet(@Reference Uploads uploads, @Reference Catalog catalog, @Reference SignInAudit records) {
        this.uploads = uploads;
        this.tus = new TusUploads(uploads, catalog, records);
        this.plain = new PlainUpload(uploads, catalog);
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GET", "/uploads", Role.OPERATOR, this::list),
                Route.of("OPTIONS", "/uploads", Role.ANYONE, tus::options),
                Route.of("POST", "/uploads", Role.OPERATOR, this::create)
                        .withBody()
                        .withQuery(PLAIN_QUERY),
                Route.of("PUT", "/uploads", Role.OPERATOR, plain::take)
                        .withBody()
                        .withQuery(PLAIN_QUERY),
                Route.of("PUT", "/uploads/{id}", Role.OPERATOR, plain::take)
                        .withBody()
                        .withQuery(PLAIN_QUERY),
                Route.of("GET", "/uploads/{id}", Role.OPERATOR, tus::offset),
                Route.of("PATCH", "/uploads/{id}", Role.OPERATOR, tus::append).withBody(),
                Route.of("DELETE", "/uploads/{id}", Role.OPERATOR, tus::cancel));
    }

    private void list(Exchange exchange) throws IOException {
        Role role = exchange.client().role();
        exchange.answer(new ListAnswer<>(
                uploads.all().stream().map(one -> UploadRow.of(one, role)).toList()));
    }

    private void create(Exchange exchange) throws IOException {
        if (TusUploads.spoken(exchange)) {
            tus.create(exchange);
        } else {
            plain.take(exchange);
        }
    }
}
