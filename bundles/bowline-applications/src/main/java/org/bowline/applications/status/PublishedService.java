package org.bowline.applications.status;

import io.fabric8.kubernetes.api.model.LoadBalancerIngress;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServiceStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bowline.applications.model.ApplicationStatus.Link;
import org.bowline.applications.status.Cause.Rank;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Node;

/** Derives the links and problems of a Service. All methods are pure functions. */
record PublishedService(Service service) {
    private static final Set<Integer> TLS_PORTS = Set.of(443, 8443);

    /** Returns a link for each TCP port that can be reached from outside the cluster. */
    List<Link> links(List<Node> nodes) {
        List<Link> links = new ArrayList<>();
        for (ServicePort port : service.getSpec().getPorts()) {
            Optional<String> endpoint = endpoint(port, nodes);
            if (endpoint.isPresent() && "TCP".equals(port.getProtocol())) {
                String url = (usesTls(port) ? "https://" : "http://") + endpoint.get() + "/";
                links.add(new Link(service.getMetadata().getName() + ":" + port.getPort(), url));
            }
        }
        return links;
    }

    /** Reports a load balancer that has no address. */
    Optional<Cause> problem() {
        if (!"LoadBalancer".equals(service.getSpec().getType()) || ingress().isPresent()) {
            return Optional.empty();
        }
        String why = Optional.ofNullable(service.getStatus())
                .flatMap(status -> status.getConditions().stream().findFirst())
                .map(condition -> ". " + condition.getMessage())
                .orElse("");
        return Optional.of(new Cause(
                Rank.CANNOT_START,
                "The Service " + service.getMetadata().getName() + " has no address" + why,
                "Choose another port in the application's values, or add an address to the cluster's address pool."));
    }

    private Optional<String> endpoint(ServicePort port, List<Node> nodes) {
        Optional<String> balancer = ingress().map(LoadBalancerIngress::getIp);
        if (balancer.isPresent()) {
            return Optional.of(balancer.get() + ":" + port.getPort());
        }
        if (port.getNodePort() == null) {
            return Optional.empty();
        }
        return nodes.stream()
                .filter(node -> !node.lost())
                .findFirst()
                .map(node -> node.address() + ":" + port.getNodePort());
    }

    private Optional<LoadBalancerIngress> ingress() {
        return Optional.ofNullable(service.getStatus())
                .map(ServiceStatus::getLoadBalancer)
                .flatMap(balancer -> balancer.getIngress().stream().findFirst());
    }

    private static boolean usesTls(ServicePort port) {
        return TLS_PORTS.contains(port.getPort())
                || Stream.of(port.getName(), port.getAppProtocol())
                        .anyMatch(text -> text != null && text.contains("https"));
    }
}
