package org.bowline.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.bowline.api.Reason;
import org.bowline.ingress.IngressStatus.Host;
import org.bowline.ingress.IngressStatus.Source;
import org.bowline.kubernetes.client.api.ClusterState;
import org.junit.jupiter.api.Test;

/** In these tests, Traefik is not ready, and no certificate has been issued. */
class IngressStatusTest {
    private static final Instant NOW = Instant.parse("2027-01-03T12:00:00Z");
    private static final Ingress NEW = ingress("new.site.internal", Duration.ofSeconds(10));
    private static final Ingress OLD = ingress("old.site.internal", Duration.ofMinutes(6));

    private static Ingress ingress(String host, Duration age) {
        return new KubernetesSerialization().unmarshal("""
                ---
                metadata: {name: %1$s, namespace: shop, creationTimestamp: "%2$s"}
                spec: {rules: [{host: %1$s}]}""".formatted(host, NOW.minus(age)), Ingress.class);
    }

    private static IngressStatus status(boolean hasImage, List<Reason> ofController, Ingress... ingresses) {
        IngressSettings.Values settings = new IngressSettings.Values(true, "site.internal", false, "");
        return IngressStatus.of(new Routing(ClusterState.of(ingresses), settings), "", hasImage, ofController, NOW);
    }

    @Test
    void theStartOfTraefikForTheFirstIngressIsNoProblem() {
        IngressStatus status = status(true, List.of(), NEW);

        assertThat(status.starting()).isTrue();
        assertThat(status.problems()).isEmpty();
    }

    @Test
    void aNewIngressDoesNotHideTheOutageOfAnOlderOne() {
        IngressStatus status = status(true, List.of(), NEW, OLD);

        assertThat(status.starting()).isFalse();
        assertThat(status.problems()).hasSize(1);
    }

    @Test
    void aNewIngressHidesNoProblemThatItHasNotCaused() {
        Reason expired = new Reason("A certificate has expired", "");

        assertThat(status(true, List.of(expired), NEW).problems()).containsExactly(expired);
        assertThat(status(false, List.of(), NEW).problems())
                .singleElement()
                .asString()
                .contains("bundle");
    }

    @Test
    void onlyANewNameInTheSitesDomainIsAboutToGetACertificate() {
        Ingress outside = ingress("example.com", Duration.ZERO);

        assertThat(status(true, List.of(), outside, NEW, OLD).hosts())
                .extracting(Host::certificate)
                .containsExactly(Source.NONE, Source.PENDING, Source.NONE);
    }
}
