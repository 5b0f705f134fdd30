package org.bowline.driver.kubernetes.api;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressClass;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.bowline.api.DisplayName;
import org.bowline.api.Reason;
import org.bowline.driver.kubernetes.client.KubernetesObjects;
import org.bowline.driver.kubernetes.controller.LoadBalancers;
import org.bowline.kubernetes.client.api.ClusterState;

/**
 * Reads the objects of the cluster's own Ingress controller, which the ingress module writes. That module is optional,
 * so the others cannot depend on it. All methods are pure functions.
 */
public final class Traefik {
    public static final String NAMESPACE = "kube-system";

    /** The name of the IngressClass, the DaemonSet and the Service. */
    public static final String NAME = "traefik";

    /** The Service as {@code namespace/name}. */
    public static final String SERVICE = NAMESPACE + "/" + NAME;

    /** The label of the Ingresses that the ingress module creates. */
    public static final String GENERATED = "bowline.io/generated";

    private static final String DOMAIN = "bowline.io/domain"; // an annotation of the IngressClass
    private static final int MAX_CLASS = 100; // characters; the annotation can contain any text

    private Traefik() {}

    /** Returns the Service, which exists only while an Ingress needs it. */
    public static Optional<Service> service(ClusterState state) {
        return state.services().get(NAMESPACE, NAME);
    }

    /** Returns the addresses of a load balancer in {@link #NAMESPACE}, or none if it does not exist. */
    public static List<String> addressesOf(ClusterState state, String service) {
        return state.services()
                .get(NAMESPACE, service)
                .map(LoadBalancers::addressesOf)
                .orElse(List.of());
    }

    /** Returns whether at least one pod is ready. */
    public static boolean isReady(ClusterState state) {
        return state.daemonSets()
                .get(NAMESPACE, NAME)
                .map(DaemonSet::getStatus)
                .filter(status -> Objects.requireNonNullElse(status.getNumberReady(), 0) > 0)
                .isPresent();
    }

    /** Returns whether the Service has no address because another one has its ports. */
    public static boolean hasPortConflict(ClusterState state) {
        return service(state).flatMap(LoadBalancers::conflictOf).isPresent();
    }

    /**
     * Returns the site's domain if Traefik serves a class.
     *
     * @param ingressClass empty for the default
     */
    public static Optional<String> domainOf(ClusterState state, String ingressClass) {
        return state.ingressClasses().all().stream()
                .map(IngressClass::getMetadata)
                .filter(metadata -> ingressClass.isEmpty() || ingressClass.equals(metadata.getName()))
                .flatMap(metadata -> Stream.ofNullable(metadata.getAnnotations().get(DOMAIN)))
                .findFirst();
    }

    /** Returns whether a host name, which may start with {@code *.}, is in the site's domain. */
    public static boolean isInDomain(String host, String domain) {
        return host.equals(domain) || host.endsWith("." + domain);
    }

    /** Returns the class of an Ingress, or an empty string if it names none. */
    public static String classOf(Ingress ingress) {
        return Objects.requireNonNullElse(
                ingress.getSpec().getIngressClassName(),
                ingress.getMetadata().getAnnotations().getOrDefault("kubernetes.io/ingress.class", ""));
    }

    /** Returns why no controller, not even another one, can serve an Ingress. */
    public static Optional<Reason> checkClass(ClusterState state, Ingress ingress) {
        String name = classOf(ingress);
        boolean exists = name.isEmpty()
                ? !state.ingressClasses().all().isEmpty()
                : state.ingressClasses().get(name).isPresent();
        if (exists) {
            return Optional.empty();
        }
        return Optional.of(new Reason(
                "The Ingress %s gets no traffic, because the cluster has no IngressClass%s"
                        .formatted(
                                KubernetesObjects.fullName(ingress),
                                name.isEmpty() ? "" : " " + DisplayName.sanitise(name, MAX_CLASS)),
                "Leave the class unset in the application's values, and check ingress:status."));
    }

    /** Returns whether an Ingress has the label {@link #GENERATED}. */
    public static boolean isGenerated(Ingress ingress) {
        return ingress.getMetadata().getLabels().containsKey(GENERATED);
    }
}
