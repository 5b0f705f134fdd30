package org.bowline.applications.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressClass;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.bowline.api.Reason;
import org.bowline.api.plan.Plan;
import org.bowline.applications.Fixtures;
import org.bowline.applications.helm.Rendered;
import org.bowline.applications.helm.Revision;
import org.bowline.applications.model.Action;
import org.bowline.applications.state.ReleaseState;
import org.bowline.applications.values.Values;
import org.bowline.driver.kubernetes.api.NetworkOffer;
import org.bowline.driver.kubernetes.controller.LoadBalancers;
import org.bowline.kubernetes.client.api.ClusterState;
import org.junit.jupiter.api.Test;

class NetworkCheckTest {
    private static final String BALANCER =
            "{kind: Service, metadata: {name: %s}, spec: {type: LoadBalancer, ports: [{port: 80}]}}";
    private static final String INGRESS =
            "{kind: Ingress, metadata: {name: web%s}, spec: {rules: [{host: %s, http: {paths: [{path: '%s'}]}}]}}";
    private static final String SHOP = INGRESS.formatted("", "shop.site.internal", "/api");

    private final List<HasMetadata> objects = new ArrayList<>(List.of(Fixtures.object(
            IngressClass.class, "metadata: {name: traefik, annotations: {bowline.io/domain: site.internal}}")));
    private List<String> pool = List.of();
    private boolean enforced = true;
    private Revision installed = Revision.NONE;

    private Plan check(String... documents) throws IOException {
        Rendered next = Fixtures.revision(documents).rendered();
        PlanBuilder plan = new PlanBuilder(Action.UPGRADE, new ReleaseState(Fixtures.NEW, List.of()), installed);
        LoadBalancers balancers = new LoadBalancers(List.of("192.0.2.100"), pool, pool, Set.of());
        new NetworkCheck(
                        plan,
                        next,
                        ClusterState.of(objects),
                        new NetworkOffer(balancers::preview, Set.of(22), enforced))
                .run();
        return plan.build("1.0.0", Values.NONE, next);
    }

    private String refusal(String... documents) throws IOException {
        return check(documents).refused().map(Reason::detail).orElse("");
    }

    @Test
    void twoServicesShareAPortOnlyWithAPool() throws IOException {
        assertThat(refusal(BALANCER.formatted("a"))).isEmpty();
        assertThat(refusal(BALANCER.formatted("a"), BALANCER.formatted("b"))).contains("80/TCP");

        pool = List.of("192.0.2.101");
        assertThat(refusal(BALANCER.formatted("a"), BALANCER.formatted("b"))).isEmpty();
    }

    @Test
    void anUpgradeKeepsItsPortAlthoughAnOlderServiceWaitsForIt() throws IOException {
        installed = Fixtures.revision(BALANCER.formatted("a"));
        objects.add(Fixtures.object(Service.class, """
                metadata: {name: a, namespace: %s, creationTimestamp: "2021-01-01T00:00:00Z"}
                spec: {type: LoadBalancer, ports: [{port: 80, protocol: TCP}]}
                status: {loadBalancer: {ingress: [{ip: 192.0.2.100, ports: [{port: 80, protocol: TCP}]}]}}""".formatted(
                        installed.rendered().resources().get(0).namespace())));
        objects.add(Fixtures.object(Service.class, """
                metadata: {name: waiting, namespace: other, creationTimestamp: "2020-01-01T00:00:00Z"}
                spec: {type: LoadBalancer, ports: [{port: 80, protocol: TCP}]}"""));

        assertThat(refusal(BALANCER.formatted("a").replace("{port: 80}", "{port: 80}, {port: 81}")))
                .isEmpty();
    }

    @Test
    void anUpgradeThatChangesTheAddressGetsAWarning() throws IOException {
        pool = List.of("192.0.2.101");
        installed = Fixtures.revision(BALANCER.formatted("a"));
        String serving = """
                metadata: {name: %s, namespace: %s, creationTimestamp: "2021-01-01T00:00:00Z"}
                spec: {type: LoadBalancer, ports: [{port: %3$d, protocol: TCP}]}
                status: {loadBalancer: {ingress: [{ip: 192.0.2.100, ports: [{port: %3$d, protocol: TCP}]}]}}""";
        String namespace = installed.rendered().resources().get(0).namespace();
        objects.add(Fixtures.object(Service.class, serving.formatted("a", namespace, 80)));
        objects.add(Fixtures.object(Service.class, serving.formatted("b", "other", 81)));

        assertThat(check(BALANCER.formatted("a")).warnings()).isEmpty();
        assertThat(check(BALANCER.formatted("a").replace("{port: 80}", "{port: 80}, {port: 81}"))
                        .warnings())
                .anyMatch(warning -> warning.contains("192.0.2.101"));
    }

    @Test
    void theFirstIngressNeedsThePortsOfTraefik() throws IOException {
        objects.add(Fixtures.object(Service.class, """
                metadata: {name: old, namespace: other, creationTimestamp: "2020-01-01T00:00:00Z"}
                spec: {type: LoadBalancer, ports: [{port: 80, protocol: TCP}]}"""));

        assertThat(refusal(SHOP)).contains("Traefik", "other/old");
    }

    @Test
    void twoApplicationsCannotHaveTheSameNameAndPath() throws IOException {
        objects.add(
                Fixtures.object(Ingress.class, INGRESS.formatted(", namespace: other", "shop.site.internal", "/api/")));

        assertThat(refusal(SHOP)).contains("shop.site.internal/api", "other/web");
        assertThat(refusal(INGRESS.formatted("", "shop.site.internal", "/"))).isEmpty();

        installed = Fixtures.revision(SHOP);
        assertThat(refusal(SHOP)).as("if the conflict exists already").isEmpty();
    }

    @Test
    void aNameOutsideTheDomainGetsAWarning() throws IOException {
        assertThat(check(SHOP).warnings()).isEmpty();
        assertThat(check(INGRESS.formatted("", "othersite.internal", "/")).warnings())
                .singleElement()
                .asString()
                .contains("certificate");
    }

    @Test
    void aHostPortOfTheHostsIsRefused() throws IOException {
        String pod = "{kind: Pod, metadata: {name: a}, spec: {containers: [{ports: [{hostPort: %d}]}]}}";

        assertThat(refusal(pod.formatted(22))).contains("hostPort 22");
        assertThat(refusal(pod.formatted(2222))).isEmpty();
    }

    @Test
    void withoutItsModuleAPolicyGetsAWarning() throws IOException {
        assertThat(check("{kind: NetworkPolicy, metadata: {name: a}}").warnings())
                .isEmpty();

        enforced = false;
        assertThat(check("{kind: NetworkPolicy, metadata: {name: a}}").warnings())
                .singleElement()
                .asString()
                .contains("not enforced");
    }

    @Test
    void aNewRouteForTheHostOfAnotherNamespaceNeedsConsent() throws IOException {
        objects.add(Fixtures.object(Ingress.class, INGRESS.formatted(", namespace: other", "bank.site.internal", "/")));
        objects.add(Fixtures.object(Ingress.class, INGRESS.formatted("2, namespace: shop", "shop.site.internal", "/")));
        assertThat(check(SHOP).consents()).isEmpty();
        assertThat(check(INGRESS.formatted("", "''", "/")).consents()).isEmpty();

        for (String host : List.of("bank.site.internal", "'*.site.internal'", "''")) {
            String ingress = INGRESS.formatted("", host, "/login");
            assertThat(check(ingress).consents())
                    .singleElement()
                    .asString()
                    .contains("privileges", "bank.site.internal", "namespace other");
            installed = Fixtures.revision(ingress);
            assertThat(check(ingress).consents()).isEmpty();
        }
    }
}
