package org.bowline.volumes.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.volumes.TestCluster;
import org.bowline.volumes.state.Snapshot.Source;

/** Kubernetes objects and assertions that several tests use. */
public final class Fixtures {
    private static final Map<String, Quantity> SIZE = Map.of("storage", new Quantity("1Gi"));

    private Fixtures() {}

    public static void assertRefused(RefusalType expected, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        RefusedException.class,
                        e -> assertThat(e.refusal()).as(e.detail()).isEqualTo(expected));
    }

    static ObjectMeta named(String namespace, String name) {
        return new ObjectMetaBuilder().withNamespace(namespace).withName(name).build();
    }

    /** Returns a pod that is scheduled and has a controller. */
    static Pod pod(String namespace, String name, String... claims) {
        PodBuilder pod = new PodBuilder().withMetadata(named(namespace, name));
        pod.editMetadata().addToOwnerReferences(owner("ReplicaSet")).endMetadata();
        Container main =
                new ContainerBuilder().withName("main").withImage("database").build();
        pod.withNewSpec().withNodeName("b").withContainers(main).endSpec();
        for (String claim : claims) {
            pod.editSpec()
                    .addNewVolume()
                    .withName(claim)
                    .withNewPersistentVolumeClaim(claim, false)
                    .endVolume()
                    .endSpec();
        }
        return pod.build();
    }

    static OwnerReference owner(String kind) {
        return new OwnerReference("v1", false, true, kind, "owner", "1");
    }

    static PersistentVolumeClaim claim(Source volume) {
        return new PersistentVolumeClaimBuilder()
                .withNewMetadataLike(named(volume.namespace(), volume.claimName()))
                .addToLabels("app", "shop")
                .addToAnnotations("meta.helm.sh/release-name", "shop")
                .addToAnnotations("volume.kubernetes.io/selected-node", "node")
                .endMetadata()
                .withNewSpec()
                .withAccessModes("ReadWriteOnce")
                .withStorageClassName("local")
                .withVolumeName(volume.volume())
                .withNewResources()
                .withRequests(SIZE)
                .endResources()
                .endSpec()
                .build();
    }

    /** Returns a claim that the scheduler has placed on a node. */
    static PersistentVolumeClaim pending(String claim, String node) {
        return claim(new Source(claim, "", TestCluster.A))
                .edit()
                .editMetadata()
                .addToAnnotations(PersistentVolumes.SELECTED_NODE, node)
                .endMetadata()
                .editSpec()
                .withVolumeName(null)
                .endSpec()
                .build();
    }
}
