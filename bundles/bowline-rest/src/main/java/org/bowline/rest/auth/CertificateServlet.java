package org.bowline.rest.auth;

import jakarta.servlet.Servlet;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.bowline.api.rest.SiteCertificate;
import org.bowline.rest.http.ApiServlet;
import org.bowline.rest.http.Exchange;
import org.bowline.rest.http.RestServlet;
import org.bowline.rest.http.Role;
import org.bowline.rest.http.Route;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** {@code /api/v1/certificate}: the certificate of Local UI and REST. */
@Component(service = Servlet.class)
@RestServlet(servlet_pattern = "/certificate")
public final class CertificateServlet extends ApiServlet {
    private record Installation(@Nullable String pem) {
        @Override
        public String toString() {
            return "a certificate and its key";
        }
    }

    private final SiteCertificate certificate;

    @Activate
    public CertificateServlet(@Reference SiteCertificate certificate) {
        this.certificate = certificate;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GET", "/certificate", Role.VIEWER, this::show),
                Route.of("PUT", "/certificate", Role.ADMIN, this::install).withBody(),
                Route.of("DELETE", "/certificate", Role.ADMIN, this::remove));
    }

    private void show(Exchange exchange) throws IOException {
        exchange.answer(certificate.view());
    }

    private void install(Exchange exchange) throws IOException {
        certificate.install(
                Objects.requireNonNullElse(exchange.body(Installation.class).pem(), ""), exchange.actor());
        show(exchange);
    }

    private void remove(Exchange exchange) throws IOException {
        certificate.remove(exchange.actor());
        exchange.done();
    }
}
