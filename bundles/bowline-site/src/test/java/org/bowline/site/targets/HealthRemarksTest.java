package org.bowline.site.targets;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.plan.Approval;
import org.bowline.applications.api.Deployments;
import org.bowline.base.application.SiteManifest;
import org.bowline.site.file.SiteDefinition;
import org.bowline.testkit.FakeClusters;
import org.bowline.testkit.TestServices;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.JsonNodeFactory;

/** A site can match its package without being healthy. The plan has to say so. */
class HealthRemarksTest {
    private static final SiteManifest.Part PART = new SiteManifest.Part("part.tar", FakeClusters.PROVIDER);

    private static ApplicationTarget shop(String health) {
        var state = new Deployments.State("shop 1.0.0", Map.of());
        Deployments deployments =
                TestServices.proxy(Deployments.class, (self, method, arguments) -> switch (method.getName()) {
                    case "installed" -> List.of(new Deployments.Installed("shop", "shop", "shop", "1.0.0", health));
                    case "compare" -> new Deployments.Comparison(Optional.of(state), state, false, false, "");
                    default -> throw new UnsupportedOperationException(method.getName());
                });
        var application = new SiteDefinition.Application(
                "shop",
                "shop",
                "",
                JsonNodeFactory.instance.objectNode(),
                Map.of(),
                List.of(),
                false,
                Optional.empty());
        return new ApplicationTarget(deployments, application, PART);
    }

    @ParameterizedTest
    @ValueSource(strings = {"stopped", "degraded"})
    void anApplicationThatIsNotHealthyIsMentionedAndLeftAlone(String health) throws IOException {
        Comparison comparison = shop(health).compare();

        assertThat(comparison.remarks()).singleElement().asString().contains("shop", health);
        assertThat(comparison.differs()).isFalse();
        assertThat(shop(health).problem()).isEmpty();
    }

    @Test
    void aHealthyApplicationIsNotMentioned() throws IOException {
        assertThat(shop("healthy").compare().remarks()).isEmpty();
    }

    @Test
    void aDegradedClusterIsMentionedWithItsCause() throws IOException {
        FakeClusters clusters = new FakeClusters();
        var any = new SiteDefinition.Hosts(List.of(), 1, false);
        ClusterTarget target = new ClusterTarget(
                clusters,
                ClusterTarget.Aspect.VERSION,
                new SiteDefinition.Kubernetes("ferry", "", any, any, Map.of()),
                PART,
                List.of(
                        new JoiningNode(FakeClusters.ALPHA, NodeRole.CONTROL_PLANE),
                        new JoiningNode(FakeClusters.BETA, NodeRole.WORKER)));
        target.start(Approval.ANY, Actor.SYSTEM);
        clusters.setState(ClusterView.State.RUNNING, ClusterView.NodeState.RUNNING, "");
        assertThat(target.compare().remarks()).isEmpty();

        clusters.setState(ClusterView.State.RUNNING, ClusterView.NodeState.AWAY, "");

        assertThat(target.compare().remarks()).singleElement().asString().contains("degraded", "beta");
    }
}
