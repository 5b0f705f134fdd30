package org.bowline.ingress;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.bowline.api.Actor;
import org.bowline.api.DisplayName;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.Audit;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.driver.kubernetes.api.NetworkAccess;
import org.bowline.driver.kubernetes.api.Traefik;
import org.bowline.kubernetes.client.api.ApiCalls;
import org.bowline.spi.rest.Exchange;
import org.bowline.spi.rest.Role;
import org.bowline.spi.rest.Route;
import org.bowline.spi.rest.RoutePaths;
import org.bowline.spi.rest.Routes;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * The actions behind {@code /api/v1/ingress} and the {@code ingress:*} commands. Thread-safe. They are refused unless
 * this host is a control-plane node with a working API server.
 */
@Component(service = {Ingresses.class, Routes.class})
@RoutePaths("/ingress")
public final class Ingresses implements Routes {
    private final IngressController controller;
    private final KubernetesAccess kubernetes;
    private final NetworkAccess network;
    private final Audit audit;

    /** @param pem the server's certificate, its chain and its private key */
    private record CertificateRequest(String pem) {}

    @Activate
    public Ingresses(
            @Reference IngressController controller,
            @Reference KubernetesAccess kubernetes,
            @Reference NetworkAccess network,
            @Reference Audit audit) {
        this.controller = controller;
        this.kubernetes = kubernetes;
        this.network = network;
        this.audit = audit;
    }

    public IngressStatus status() throws IOException {
        Routing routing = controller.routing();
        String fingerprint =
                SiteAuthority.of(kubernetes, routing.settings().domain()).fingerprint();
        return IngressStatus.of(
                routing,
                fingerprint,
                network.ingressImage().isPresent(),
                Stream.concat(controller.problems(routing.state()).stream(), routing.checkDefaultHost().stream())
                        .toList(),
                Instant.now());
    }

    /** Returns the certificate of the site's CA in PEM format. */
    public String authority() throws IOException {
        return SiteAuthority.of(kubernetes, controller.settings().domain()).pem();
    }

    /** Installs a certificate, which replaces an earlier one with the same names. Blocks on the API server. */
    public Certificate install(String pem, Actor actor) throws IOException {
        return audit.call(
                actor,
                "ingress.certificate-add",
                "",
                () -> {
                    Certificate.WithKey parsed = OwnCertificates.parse(pem, Instant.now());
                    IngressReconciler.write(parsed.toSecret(), kubernetes.api());
                    return parsed.certificate();
                },
                certificate -> "Installed a certificate for " + String.join(", ", certificate.hosts()));
    }

    /** Removes an installed certificate. Blocks on the API server. */
    public void remove(String id, Actor actor) throws IOException {
        audit.run(actor, "ingress.certificate-remove", id, "Removed an installed certificate", () -> {
            KubernetesClient api = kubernetes.api();
            boolean deleted = id.matches("own-\\p{XDigit}{12}")
                    && !ApiCalls.get(() -> api.secrets()
                                    .inNamespace(Traefik.NAMESPACE)
                                    .withName(id)
                                    .delete())
                            .isEmpty();
            if (!deleted) {
                throw new RefusedException(
                        Refusal.NOT_FOUND, "No installed certificate has the id " + DisplayName.sanitise(id, 50));
            }
        });
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("GET", "/ingress", Role.VIEWER, exchange -> exchange.respond(status()))
                        .describedAs("Shows the host names of the applications, and their certificates.")
                        .returns(IngressStatus.class),
                Route.of("GET", "/ingress/ca", Role.VIEWER, this::downloadAuthority)
                        .describedAs("Returns the certificate of the site's CA.")
                        .returns(200, "application/x-pem-file"),
                Route.of(
                                "POST",
                                "/ingress/certificates",
                                Role.DEPLOYER,
                                exchange -> exchange.respond(
                                        201,
                                        install(
                                                exchange.body(CertificateRequest.class)
                                                        .pem(),
                                                exchange.actor())))
                        .describedAs("Installs a certificate, which is used for the host names that it contains.")
                        .withBody(CertificateRequest.class)
                        .returns(201, Certificate.class),
                Route.of(
                                "DELETE",
                                "/ingress/certificates/{id}",
                                Role.DEPLOYER,
                                exchange -> remove(exchange.pathParameter("id"), exchange.actor()))
                        .describedAs("Removes an installed certificate."));
    }

    private void downloadAuthority(Exchange exchange) throws IOException {
        byte[] pem = authority().getBytes(StandardCharsets.US_ASCII);
        exchange.setHeader("Content-Disposition", "attachment; filename=\"site-ca.crt\"");
        exchange.respond("application/x-pem-file", pem);
    }
}
