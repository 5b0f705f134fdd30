package org.bowline.driver.kubernetes.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.bowline.api.Reason;
import org.bowline.driver.kubernetes.model.TestObjects;
import org.bowline.kubernetes.client.api.ClusterState;
import org.junit.jupiter.api.Test;

class WorkloadRulesTest {
    private static final Instant NOW = Instant.parse("2027-01-01T12:00:00Z");

    private final Deployment web = TestObjects.deployment("web", 0, 1);

    private Pod pod(Duration age, String waiting, int restarts) {
        ObjectMeta metadata = new ObjectMeta();
        metadata.setNamespace(web.getMetadata().getNamespace());
        metadata.setName("web-1");
        metadata.setLabels(web.getSpec().getSelector().getMatchLabels());
        metadata.setCreationTimestamp(NOW.minus(age).toString());
        ContainerStatus container = new ContainerStatus();
        container.setState(new ContainerState(null, null, new ContainerStateWaiting("", waiting)));
        container.setRestartCount(restarts);
        Pod pod = new Pod();
        pod.setMetadata(metadata);
        pod.setSpec(new PodSpec());
        pod.setStatus(new PodStatus());
        pod.getStatus().setContainerStatuses(List.of(container));
        return pod;
    }

    private static List<Reason> problems(HasMetadata... objects) {
        return WorkloadRules.problems(ClusterState.of(objects), List.of(), NOW);
    }

    @Test
    void aPodThatIsStartingIsNoProblemUntilItFailsOrTakesTooLong() {
        assertThat(problems(web, pod(Duration.ofSeconds(20), "ContainerCreating", 0)))
                .isEmpty();

        assertThat(problems(web, pod(Duration.ofMinutes(6), "ContainerCreating", 0)))
                .hasSize(1);
        assertThat(problems(web, pod(Duration.ofSeconds(20), "ImagePullBackOff", 0)))
                .hasSize(1);
        assertThat(problems(web, pod(Duration.ofSeconds(20), "ContainerCreating", 1)))
                .hasSize(1);
    }

    @Test
    void aWorkloadWithoutPodsIsAProblemUnlessItIsNewOrBeingDeleted() {
        assertThat(problems(web)).hasSize(1);

        web.getMetadata().setCreationTimestamp(NOW.toString());
        assertThat(problems(web)).isEmpty();

        web.getMetadata().setCreationTimestamp(Instant.EPOCH.toString());
        web.getMetadata().setDeletionTimestamp(NOW.toString());
        assertThat(problems(web)).isEmpty();
    }

    @Test
    void aPodThatIsStuckInItsDeletionIsAProblem() {
        Pod old = pod(Duration.ofDays(1), "ContainerCreating", 0);

        old.getMetadata().setDeletionTimestamp(NOW.toString());
        assertThat(problems(web, old)).isEmpty();

        old.getMetadata().setDeletionTimestamp(NOW.minus(Duration.ofMinutes(6)).toString());
        assertThat(problems(web, old)).hasSize(1);
    }

    @Test
    void aFailingApplicationIsNotAProblemOfTheClusterWhileItsReleaseExists() {
        web.getMetadata().getAnnotations().put("meta.helm.sh/release-name", "shop");
        web.getMetadata().getAnnotations().put("meta.helm.sh/release-namespace", "shop");
        Secret revision = revision(9, "deployed");

        assertThat(problems(web, revision)).isEmpty();
        assertThat(problems(web)).hasSize(1);
        assertThat(problems(web, revision(8, "uninstalled"), revision)).isEmpty();
        assertThat(problems(web, revision, revision(10, "uninstalled"))).hasSize(1);

        web.getMetadata().setNamespace("kube-system");
        assertThat(problems(web, revision)).hasSize(1);
    }

    private static Secret revision(int number, String status) {
        Secret revision = new Secret();
        revision.setMetadata(new ObjectMeta());
        revision.getMetadata().setNamespace("shop");
        revision.getMetadata().setName("sh.helm.release.v1.shop.v" + number);
        revision.getMetadata().setLabels(Map.of("owner", "helm", "name", "shop", "status", status));
        return revision;
    }

    @Test
    void aWorkloadOfTheClusterItselfMustAlwaysBeReady() {
        web.getMetadata().setNamespace("kube-system");

        assertThat(problems(web, pod(Duration.ofSeconds(20), "ContainerCreating", 0)))
                .hasSize(1);
    }

    @Test
    void traefikMayStartOnlyWhileItIsNew() {
        web.getMetadata().setNamespace("kube-system");
        web.getMetadata().setName("traefik");
        Pod starting = pod(Duration.ofSeconds(20), "ContainerCreating", 0);

        web.getMetadata().setCreationTimestamp(NOW.toString());
        assertThat(problems(web, starting)).isEmpty();

        web.getMetadata().setCreationTimestamp(Instant.EPOCH.toString());
        assertThat(problems(web, starting)).hasSize(1);
    }
}
