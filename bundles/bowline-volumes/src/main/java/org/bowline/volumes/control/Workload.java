package org.bowline.volumes.control;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.bowline.kubernetes.client.api.ApiCalls;
import org.bowline.kubernetes.client.api.BowlineLabels;
import org.bowline.kubernetes.client.api.ClaimRefs;

/**
 * A controller that creates pods. It shows who uses a claim while no pod exists.
 *
 * @param claimTemplates the names of a StatefulSet's claim templates
 * @param first the ordinal of the first replica
 */
record Workload(HasMetadata object, PodTemplateSpec template, List<String> claimTemplates, int first, int replicas) {
    /** Blocks on the API server, because the cache has no templates. */
    static List<Workload> read(KubernetesClient api, String namespace) throws IOException {
        List<Workload> all = new ArrayList<>();
        ApiCalls.forEach(api.apps().deployments().inNamespace(namespace), one -> all.add(of(one)));
        ApiCalls.forEach(api.apps().statefulSets().inNamespace(namespace), one -> all.add(of(one)));
        ApiCalls.forEach(api.apps().daemonSets().inNamespace(namespace), one -> all.add(of(one)));
        all.removeIf(workload -> workload.object().isMarkedForDeletion());
        return all;
    }

    static Workload of(Deployment deployment) {
        return new Workload(
                deployment,
                deployment.getSpec().getTemplate(),
                List.of(),
                0,
                deployment.getSpec().getReplicas());
    }

    /** The template of a stopped DaemonSet is returned as it will be after the start. */
    static Workload of(DaemonSet set) {
        PodTemplateSpec template = set.getSpec()
                .getTemplate()
                .edit()
                .editSpec()
                .removeFromNodeSelector(BowlineLabels.STOPPED)
                .endSpec()
                .build();
        return new Workload(set, template, List.of(), 0, set.getStatus().getDesiredNumberScheduled());
    }

    static Workload of(StatefulSet set) {
        StatefulSetSpec spec = set.getSpec();
        List<String> claims = spec.getVolumeClaimTemplates().stream()
                .map(claim -> claim.getMetadata().getName())
                .toList();
        int first = Optional.ofNullable(spec.getOrdinals())
                .map(ordinals -> ordinals.getStart())
                .orElse(0);
        return new Workload(set, spec.getTemplate(), claims, first, spec.getReplicas());
    }

    String title() {
        return object.getKind() + " " + object.getMetadata().getName();
    }

    /** Returns whether a pod that mounts the claim should be running. */
    boolean needs(String claim) {
        int replica = ordinal(claim) - first;
        return replica >= 0 && replica < replicas && podFor(claim).isPresent();
    }

    /** Returns the pod that would mount a claim, even if the workload is scaled down. */
    Optional<Pod> podFor(String claim) {
        String name = object.getMetadata().getName() + "-" + ordinal(claim);
        PodBuilder builder = new PodBuilder()
                .withNewMetadataLike(template.getMetadata())
                .withNamespace(object.getMetadata().getNamespace())
                .withName(name)
                .endMetadata()
                .withSpec(template.getSpec());
        for (String volume : claimTemplates) {
            builder.editSpec()
                    .addNewVolume()
                    .withName(volume)
                    .withNewPersistentVolumeClaim(volume + "-" + name, false)
                    .endVolume()
                    .endSpec();
        }
        return Optional.of(builder.build())
                .filter(pod -> ClaimRefs.mountedBy(pod).contains(claim));
    }

    private int ordinal(String claim) {
        for (String volume : claimTemplates) {
            String prefix = "%s/%s-%s-"
                    .formatted(
                            object.getMetadata().getNamespace(),
                            volume,
                            object.getMetadata().getName());
            if (claim.matches(Pattern.quote(prefix) + "\\d{1,9}")) {
                return Integer.parseInt(claim.substring(prefix.length()));
            }
        }
        return first;
    }
}
