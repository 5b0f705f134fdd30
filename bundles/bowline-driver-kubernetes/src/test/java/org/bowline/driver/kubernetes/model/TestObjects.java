package org.bowline.driver.kubernetes.model;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import java.util.Map;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.kubernetes.client.api.BowlineLabels;

/** Kubernetes objects that an API server accepts. Those with a namespace are in {@code default}. */
public final class TestObjects {
    private static final Map<String, Quantity> SIZE = Map.of("storage", new Quantity("1Gi"));

    private TestObjects() {}

    public static ObjectMeta named(String name) {
        return new ObjectMetaBuilder().withNamespace("default").withName(name).build();
    }

    /** @param ready the status of the Ready condition */
    public static Node node(Peer peer, String ready) {
        return new NodeBuilder()
                .withNewMetadata()
                .withName(peer.name())
                .addToLabels(BowlineLabels.HOST, peer.host().value())
                .endMetadata()
                .withNewSpec()
                .endSpec()
                .withNewStatus()
                .withNewNodeInfo()
                .withKubeletVersion("v1.34.3")
                .endNodeInfo()
                .addNewCondition()
                .withType("Ready")
                .withStatus(ready)
                .endCondition()
                .endStatus()
                .build();
    }

    public static Service loadBalancer(String name, int year, int... ports) {
        Service service = new ServiceBuilder()
                .withMetadata(named(name))
                .withNewSpec()
                .withType("LoadBalancer")
                .endSpec()
                .build();
        service.getMetadata().setCreationTimestamp(year + "-01-01T00:00:00Z");
        for (int port : ports) {
            service.getSpec()
                    .getPorts()
                    .add(new ServicePortBuilder()
                            .withName("p" + port)
                            .withPort(port)
                            .withProtocol("TCP")
                            .build());
        }
        return service;
    }

    public static PersistentVolumeClaim claim(String name, String volume) {
        return new PersistentVolumeClaimBuilder()
                .withMetadata(named(name))
                .withNewSpec()
                .withVolumeName(volume)
                .withAccessModes("ReadWriteOnce")
                .withNewResources()
                .withRequests(SIZE)
                .endResources()
                .endSpec()
                .build();
    }

    public static PersistentVolume volume(String name, String claim, Peer node) {
        return new PersistentVolumeBuilder()
                .withNewMetadata()
                .withName(name)
                .endMetadata()
                .withNewSpec()
                .withAccessModes("ReadWriteOnce")
                .withCapacity(SIZE)
                .withNewHostPath("/data", "")
                .withNewClaimRef()
                .withNamespace("default")
                .withName(claim)
                .endClaimRef()
                .withNewNodeAffinity()
                .withNewRequired()
                .addNewNodeSelectorTerm()
                .addNewMatchExpression()
                .withKey(BowlineLabels.HOST)
                .withOperator("In")
                .withValues(node.host().value())
                .endMatchExpression()
                .endNodeSelectorTerm()
                .endRequired()
                .endNodeAffinity()
                .endSpec()
                .build();
    }

    public static Pod pod(String name, Peer node, String image) {
        return new PodBuilder()
                .withMetadata(named(name))
                .withNewSpec()
                .withNodeName(node.name())
                .withTerminationGracePeriodSeconds(0L)
                .addNewContainer()
                .withName("main")
                .withImage(image)
                .endContainer()
                .endSpec()
                .build();
    }

    /** Returns a Deployment that selects the label {@code app} with its name. */
    public static Deployment deployment(String name, int ready, int desired) {
        return new DeploymentBuilder()
                .withMetadata(named(name))
                .withNewSpec()
                .withReplicas(desired)
                .withNewSelector()
                .addToMatchLabels("app", name)
                .endSelector()
                .endSpec()
                .withNewStatus()
                .withReadyReplicas(ready)
                .endStatus()
                .build();
    }

    /** Returns a ready pod of a {@link #deployment}, whose address ends with its node's number and its own. */
    public static Pod replica(String app, int number, Peer node) {
        return pod(app + "-" + number, node, "example.com/app:1")
                .edit()
                .editMetadata()
                .addToLabels("app", app)
                .addNewOwnerReference()
                .withApiVersion("apps/v1")
                .withKind("ReplicaSet")
                .withName(app)
                .withUid(app)
                .withController(true)
                .endOwnerReference()
                .endMetadata()
                .withNewStatus()
                .withPhase("Running")
                .withPodIP("10.244." + node.number() + "." + number)
                .addNewCondition()
                .withType("Ready")
                .withStatus("True")
                .endCondition()
                .endStatus()
                .build();
    }
}
