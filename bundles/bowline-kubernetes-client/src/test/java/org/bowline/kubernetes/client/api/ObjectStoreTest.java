package org.bowline.kubernetes.client.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import org.junit.jupiter.api.Test;

class ObjectStoreTest {
    private static final String FAILED_POD = """
            {"metadata": {"name": "db-%d", "namespace": "shop", "ownerReferences": [{"kind": "ReplicaSet"}]},
             "spec": {"volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]},
             "status": {"phase": "Failed"}}
            """;

    private final KubernetesSerialization serialization = new KubernetesSerialization();
    private final CacheBudget budget = new CacheBudget(serialization);
    private final ObjectStore<Pod> store = new ObjectStore<>(CachedKind.PODS, budget, () -> {});

    @Test
    void aKubeletCannotFillTheCacheWithFailedPodsThatMountAClaim() {
        String padding = "x".repeat(1 << 20);
        for (int i = 0; i < 100; i++) {
            Pod pod = serialization.unmarshal(FAILED_POD.formatted(i), Pod.class);
            pod.getStatus().setMessage(padding);
            store.put(store.getKey(pod), pod);
        }

        assertThat(budget.overflow()).isEmpty();
        assertThat(store.values()).hasSize(100).allSatisfy(pod -> {
            assertThat(pod.getStatus().getPhase()).isEqualTo("Failed");
            assertThat(ClaimRefs.mountedBy(pod)).hasSize(1);
        });
        assertThat(store.get("shop/db-99").getStatus().getMessage()).isNotNull();
    }
}
