package org.bowline.kubernetes.client.api;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.List;

/** Removes the parts of an object that no rule reads, and that a chart could multiply by its number of replicas. */
final class CachedFields {
    private static final int MAX_ANNOTATION = 1024; // characters
    private static final String LAST_APPLIED =
            "kubectl.kubernetes.io/last-applied-configuration"; // can contain secrets

    private CachedFields() {}

    static void trim(HasMetadata object) {
        object.getMetadata().setManagedFields(List.of());
        object.getMetadata().getAnnotations().remove(LAST_APPLIED);
        object.getMetadata().getAnnotations().values().removeIf(value -> value.length() > MAX_ANNOTATION);
        if (object instanceof Pod pod) {
            pod.setSpec(summary(pod.getSpec()));
        } else if (object instanceof Deployment deployment) {
            deployment.getSpec().setTemplate(null);
        } else if (object instanceof StatefulSet set) {
            set.getSpec().setTemplate(null);
        } else if (object instanceof DaemonSet set) {
            set.getSpec().setTemplate(null);
        } else if (object instanceof Job job) {
            job.getSpec().setTemplate(null);
        }
    }

    private static PodSpec summary(PodSpec full) {
        PodSpec spec = new PodSpec();
        spec.setNodeName(full.getNodeName());
        spec.setContainers(
                full.getContainers().stream().map(CachedFields::summary).toList());
        spec.setInitContainers(
                full.getInitContainers().stream().map(CachedFields::summary).toList());
        spec.setEphemeralContainers(full.getEphemeralContainers());
        spec.setVolumes(full.getVolumes().stream()
                .filter(volume -> volume.getPersistentVolumeClaim() != null || volume.getEphemeral() != null)
                .toList());
        return spec;
    }

    private static Container summary(Container full) {
        Container container = new Container();
        container.setName(full.getName());
        container.setImage(full.getImage());
        return container;
    }
}
