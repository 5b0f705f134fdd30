package org.bowline.driver.kubernetes.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.driver.kubernetes.model.TestNodes.FIRST;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.IngressClassBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import java.io.IOException;
import java.util.List;
import org.bowline.api.Reason;
import org.bowline.driver.kubernetes.model.TestCluster;
import org.bowline.driver.kubernetes.model.TestObjects;
import org.bowline.kubernetes.client.api.ClusterState;
import org.junit.jupiter.api.Test;

class NetworkRulesTest {
    private static List<String> problems(HasMetadata... objects) throws IOException {
        return NetworkRules.problems(new TestCluster().seenFrom(FIRST), ClusterState.of(objects), List.of()).stream()
                .map(Reason::detail)
                .toList();
    }

    @Test
    void withoutItsModuleAPolicyIsReportedAsNotEnforced() throws IOException {
        assertThat(problems()).isEmpty();
        assertThat(problems(new NetworkPolicyBuilder()
                        .withMetadata(TestObjects.named("closed"))
                        .build()))
                .singleElement()
                .asString()
                .contains("not enforced");
    }

    @Test
    void anIngressWithoutItsClassIsReported() throws IOException {
        Ingress ingress = new IngressBuilder()
                .withMetadata(TestObjects.named("web"))
                .withNewSpec()
                .withIngressClassName("nginx")
                .endSpec()
                .build();

        assertThat(problems(ingress)).singleElement().asString().contains("default/web", "IngressClass nginx");
        assertThat(problems(
                        ingress,
                        new IngressClassBuilder()
                                .withNewMetadata()
                                .withName("nginx")
                                .endMetadata()
                                .build()))
                .isEmpty();
    }

    @Test
    void theOldAnnotationAlsoNamesAClass() throws IOException {
        Ingress ingress = new IngressBuilder()
                .withNewMetadataLike(TestObjects.named("web"))
                .addToAnnotations("kubernetes.io/ingress.class", "nginx")
                .endMetadata()
                .withNewSpec()
                .endSpec()
                .build();
        HasMetadata traefik = new IngressClassBuilder()
                .withNewMetadata()
                .withName("traefik")
                .endMetadata()
                .build();

        assertThat(problems(ingress, traefik)).singleElement().asString().contains("IngressClass nginx");
    }

    @Test
    void aNodesAddressInThePoolIsReported() throws IOException {
        TestCluster cluster = new TestCluster();
        cluster.parameters.put("address-pool", FIRST.address());

        assertThat(NetworkRules.problems(cluster.seenFrom(FIRST), ClusterState.of(), List.of()))
                .singleElement()
                .asString()
                .contains("pool", FIRST.address());
    }
}
