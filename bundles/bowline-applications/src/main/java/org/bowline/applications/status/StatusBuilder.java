package org.bowline.applications.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.Reason;
import org.bowline.applications.helm.Rendered.Resource;
import org.bowline.applications.helm.Revision;
import org.bowline.applications.model.Action;
import org.bowline.applications.model.ApplicationStatus;
import org.bowline.applications.model.ApplicationStatus.Health;
import org.bowline.applications.model.ApplicationStatus.Link;
import org.bowline.applications.model.ApplicationStatus.Workload;
import org.bowline.applications.model.ReleaseName;
import org.bowline.applications.state.Application;
import org.bowline.applications.status.PodState.Cause;
import org.bowline.applications.status.PodState.Rank;
import org.bowline.applications.values.Redactor;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Node;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Volume;

/**
 * Derives the status of one application from a snapshot of the cluster. Does not block.
 *
 * @param current the deployed revision, or {@link Revision#NONE}
 * @param newest the newest revision, which differs from the current one during an operation
 * @param ownsNamespace whether the namespace is the application's own, so that all pods in it belong to the
 *     application. That includes the pods that an operator creates
 */
record StatusBuilder(
        ClusterSnapshot cluster, Application application, Revision current, Revision newest, boolean ownsNamespace) {
    private static final int MAX_PROBLEMS = 5;

    ApplicationStatus status(String id) {
        List<PodState> pods = pods();
        List<Workload> workloads = new ArrayList<>();
        List<Cause> causes = new ArrayList<>();
        // A database that is down usually makes the other workloads fail, so StatefulSets come first.
        for (Resource resource : workloads(current)
                .sorted(Comparator.comparing(Resource::kind).reversed())
                .toList()) {
            workloads.add(workload(resource, pods, causes));
        }
        otherOwners(pods)
                .forEach((owner, own) -> otherWorkload(owner, own, causes).ifPresent(workloads::add));
        current.rendered()
                .resources()
                .forEach(resource -> loadBalancerProblem(resource).ifPresent(causes::add));
        Redactor redactor =
                new Redactor(Stream.concat(current.secrets(), newest.secrets()).toList());
        Set<String> hostFixes = new HashSet<>(); // a lost host is reported once, however many pods it had
        List<Reason> problems = causes.stream()
                .sorted(Comparator.comparing(Cause::rank))
                .filter(cause -> cause.rank() != Rank.HOST || hostFixes.add(cause.fix()))
                .map(cause -> new Reason(redactor.apply(cause.reason()), cause.fix()))
                .distinct()
                .limit(MAX_PROBLEMS)
                .toList();
        Optional<Application.Running> running = Optional.ofNullable(application.running());
        ReleaseName release = application.release();
        return new ApplicationStatus(
                id,
                release.name(),
                release.namespace(),
                current.chart(),
                current.version(),
                current.appVersion(),
                current.number(),
                health(workloads, problems),
                workloads.stream()
                        .mapToInt(one -> Math.min(one.ready(), one.desired()))
                        .sum(),
                workloads.stream().mapToInt(Workload::desired).sum(),
                problems,
                running.map(one -> one.request().id()).orElse(""),
                running.map(Application.Running::activity).orElse(""),
                application.last().map(Application.Finished::failure).orElse(""),
                links(),
                workloads,
                pods.stream().map(PodState::view).toList(),
                application.withClaims(current.rendered().claims().keySet()).volumes(cluster.volumes()).stream()
                        .map(volume ->
                                new ApplicationStatus.Volume(volume.claimName(), volume.hostName(), volume.bytes()))
                        .toList());
    }

    private Health health(List<Workload> workloads, List<Reason> problems) {
        Application.Running running = application.running();
        if (running != null
                && (running.request().base() == 0 || running.request().action() == Action.UNINSTALL)) {
            return Health.PENDING;
        }
        if (current.number() == 0) {
            return Health.NOT_INSTALLED;
        }
        if (workloads.stream().anyMatch(one -> one.ready() == 0 && one.desired() > 0)) {
            return Health.DOWN;
        }
        return problems.isEmpty() ? Health.HEALTHY : Health.DEGRADED;
    }

    private static Stream<Resource> workloads(Revision revision) {
        return revision.rendered().resources().stream().filter(Resource::isWorkload);
    }

    private List<PodState> pods() {
        Set<String> owners = Stream.of(current, newest)
                .flatMap(revision -> revision.rendered().resources().stream())
                .map(Resource::key)
                .collect(Collectors.toSet());
        return cluster.pods().stream()
                .filter(pod -> owners.contains(pod.owner())
                        || ownsNamespace
                                && pod.view()
                                        .namespace()
                                        .equals(application.release().namespace()))
                .toList();
    }

    private Workload workload(Resource resource, List<PodState> pods, List<Cause> causes) {
        String title = "The " + resource.kind() + " " + resource.name();
        JsonNode object = cluster.objects().get(resource.key());
        if (object == null) {
            // An upgrade deletes a workload that the new version no longer has.
            boolean expected = workloads(newest).map(Resource::key).anyMatch(resource.key()::equals);
            if (expected) {
                causes.add(new Cause(
                        Rank.CANNOT_START,
                        title + " does not exist",
                        "Upgrade to the same version to create it again."));
            }
            return new Workload(resource.kind(), resource.namespace(), resource.name(), 0, expected ? 1 : 0);
        }
        List<PodState> own =
                pods.stream().filter(pod -> pod.owner().equals(resource.key())).toList();
        int ready = (int) own.stream().filter(pod -> pod.view().ready()).count();
        int desired = object.at("/spec/replicas")
                .asInt(object.at("/status/desiredNumberScheduled").asInt());
        List<Cause> found = own.stream()
                .flatMap(pod -> cause(pod).stream())
                .filter(cause -> ready < desired || cause.rank() == Rank.CANNOT_START || cause.rank() == Rank.CRASH)
                .toList();
        causes.addAll(found);
        if (ready < desired && found.isEmpty()) {
            causes.add(new Cause(
                    Rank.STARTING,
                    "%s has %d of %d pods".formatted(title, ready, desired),
                    "Check the application's events."));
        }
        return new Workload(resource.kind(), resource.namespace(), resource.name(), ready, desired);
    }

    /** Groups the long-running pods that no workload of the current revision owns, such as those of an operator. */
    private Map<String, List<PodState>> otherOwners(List<PodState> pods) {
        Set<String> known = workloads(current).map(Resource::key).collect(Collectors.toSet());
        return pods.stream()
                .filter(pod -> !known.contains(pod.owner()) && !pod.owner().startsWith("Job "))
                .filter(pod -> !pod.owner().startsWith("Pod ")
                        || current.rendered().resources().stream()
                                .anyMatch(one -> !one.hook() && one.key().equals(pod.owner())))
                .filter(pod -> pod.view().ready() || pod.cause().isPresent())
                .collect(Collectors.groupingBy(PodState::owner, TreeMap::new, Collectors.toList()));
    }

    private Optional<Workload> otherWorkload(String owner, List<PodState> own, List<Cause> causes) {
        own.forEach(pod -> cause(pod).ifPresent(causes::add));
        String[] parts = owner.split("[ /]");
        int ready = (int) own.stream().filter(pod -> pod.view().ready()).count();
        boolean beingAdded = workloads(newest).map(Resource::key).anyMatch(owner::equals);
        return beingAdded
                ? Optional.empty()
                : Optional.of(new Workload(parts[0], parts[1], parts[2], ready, own.size()));
    }

    /** Blames the host that has the pod's data, because the pod cannot run anywhere else. */
    private Optional<Cause> cause(PodState pod) {
        if (pod.cause().isEmpty() || !pod.lost() && !pod.view().hostName().isEmpty()) {
            return pod.cause();
        }
        for (Volume volume : cluster.volumes()) {
            if (pod.claims().contains(volume.claim())) {
                Optional<Node> node = cluster.nodes().stream()
                        .filter(one -> one.host().equals(volume.host()))
                        .findFirst();
                String consequence = ", and the data of " + pod.view().name() + " is on that host";
                if (node.isEmpty()) {
                    return Optional.of(new Cause(
                            Rank.HOST,
                            volume.hostName() + " is not in the cluster" + consequence,
                            "Add the host to the cluster again, or restore the volume on the Volumes page."));
                }
                if (node.get().lost()) {
                    return Optional.of(PodState.hostLost(volume.hostName(), consequence));
                }
            }
        }
        return pod.cause();
    }

    /** Returns the API paths of the StatefulSet pods that cannot start and were created from an outdated template. */
    List<String> stuckPods() {
        return pods().stream()
                .filter(pod ->
                        pod.owner().startsWith("StatefulSet ") && pod.cause().isPresent() && !pod.lost())
                .filter(pod -> {
                    JsonNode set = cluster.objects().getOrDefault(pod.owner(), MissingNode.getInstance());
                    return set.at("/spec/updateStrategy/type").asText().equals("RollingUpdate")
                            && set.at("/spec/updateStrategy/rollingUpdate/partition")
                                            .asInt()
                                    == 0
                            && !set.at("/status/updateRevision")
                                    .asText(pod.revision())
                                    .equals(pod.revision())
                            // A pod of the last good revision may simply be slow to start, as a recovering database is.
                            && (pod.cause().orElseThrow().rank() != Rank.STARTING
                                    || !set.at("/status/currentRevision")
                                            .asText()
                                            .equals(pod.revision()));
                })
                .map(pod -> "/api/v1/namespaces/" + pod.view().namespace() + "/pods/"
                        + pod.view().name())
                .toList();
    }

    private Optional<Cause> loadBalancerProblem(Resource resource) {
        JsonNode service = cluster.objects().getOrDefault(resource.key(), MissingNode.getInstance());
        if (!service.at("/spec/type").asText().equals("LoadBalancer")
                || !service.at("/status/loadBalancer/ingress").isEmpty()) {
            return Optional.empty();
        }
        String why = service.at("/status/conditions/0/message").asText();
        return Optional.of(new Cause(
                Rank.CANNOT_START,
                "The Service " + resource.name() + " has no address" + (why.isEmpty() ? "" : ". " + why),
                "Choose another port in the application's values."));
    }

    private List<Link> links() {
        List<Link> links = new ArrayList<>();
        Optional<String> nodeAddress = cluster.nodes().stream()
                .filter(node -> !node.lost())
                .map(Node::address)
                .findFirst();
        for (Resource resource : current.rendered().resources()) {
            JsonNode service = cluster.objects().getOrDefault(resource.key(), MissingNode.getInstance());
            String balancer = service.at("/status/loadBalancer/ingress/0/ip").asText();
            for (JsonNode port : service.at("/spec/ports")) {
                Optional<String> target = balancer.isEmpty()
                        ? nodeAddress
                                .filter(address -> port.has("nodePort"))
                                .map(address -> address + ":" + port.path("nodePort"))
                        : Optional.of(balancer + ":" + port.path("port"));
                boolean tls = List.of(443, 8443).contains(port.path("port").asInt())
                        || (port.path("name").asText()
                                        + port.path("appProtocol").asText())
                                .contains("https");
                target.filter(address -> port.path("protocol").asText().equals("TCP"))
                        .ifPresent(address -> links.add(new Link(
                                resource.name() + ":" + port.path("port"),
                                (tls ? "https://" : "http://") + address + "/")));
            }
        }
        return links;
    }
}
