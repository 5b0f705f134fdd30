package org.bowline.rest.auth;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.bowline.api.rest.SiteCertificate;
import org.bowline.spi.rest.Exchange;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Serves {@code /api/v1/certificate}: the TLS certificate of the Local UI and the REST API. */
@Component
@RoutePaths("/certificate")
public final class CertificateRoutes implements Routes {
    private record Installation(Optional<String> pem) {
        @Override
        public String toString() {
            return "a certificate and its key";
        }
    }

    private final SiteCertificate certificate;

    @Activate
    public CertificateRoutes(@Reference SiteCertificate certificate) {
        this.certificate = certificate;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GET", "/certificate", Role.VIEWER, this::show)
                        .describedAs("Shows the certificate of the Local UI and the REST API.")
                        .returns(SiteCertificate.View.class),
                Route.of("PUT", "/certificate", Role.ADMIN, this::install)
                        .describedAs("Installs a certificate, its chain and its key.")
                        .withBody(Installation.class)
                        .returns(SiteCertificate.View.class),
                Route.of("DELETE", "/certificate", Role.ADMIN, this::remove)
                        .describedAs("Removes the installed certificate and restores the host's own certificate."));
    }

    private void show(Exchange exchange) throws IOException {
        exchange.respond(certificate.view());
    }

    private void install(Exchange exchange) throws IOException {
        certificate.install(exchange.body(Installation.class).pem().orElse(""), exchange.actor());
        show(exchange);
    }

    private void remove(Exchange exchange) throws IOException {
        certificate.remove(exchange.actor());
    }
}
