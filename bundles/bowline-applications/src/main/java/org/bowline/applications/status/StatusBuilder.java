package org.bowline.applications.status;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.Reason;
import org.bowline.applications.helm.Rendered;
import org.bowline.applications.helm.Rendered.Resource;
import org.bowline.applications.helm.Revision;
import org.bowline.applications.model.Action;
import org.bowline.applications.model.ApplicationStatus;
import org.bowline.applications.model.ApplicationStatus.Health;
import org.bowline.applications.model.ApplicationStatus.Link;
import org.bowline.applications.model.ApplicationStatus.Workload;
import org.bowline.applications.state.Application;
import org.bowline.applications.state.Task;
import org.bowline.applications.status.Cause.Rank;
import org.bowline.applications.values.Redactor;
import org.bowline.base.application.ObjectKey;
import org.bowline.driver.kubernetes.api.KubernetesAccess.NetworkProblem;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Node;
import org.bowline.driver.kubernetes.api.Traefik;
import org.bowline.kubernetes.client.api.ClaimRefs;
import org.bowline.volumes.api.Volumes.Volume;
import org.jspecify.annotations.Nullable;

/**
 * Derives the status of one application from a snapshot of the cluster. All methods are pure functions.
 *
 * @param task the running operation, or null
 * @param current the deployed revision, or {@link Revision#NONE}
 * @param newest the newest revision, which differs from the current one during an operation
 * @param ownsNamespace whether the namespace is the application's own, so that all pods in it belong to the
 *     application. That includes the pods that an operator creates
 */
record StatusBuilder(
        ClusterSnapshot cluster,
        Application application,
        @Nullable Task task,
        Revision current,
        Revision newest,
        boolean ownsNamespace) {
    private static final int MAX_PROBLEMS = 5;

    /** A workload, and why it lacks ready pods. */
    private record Assessment(Workload workload, List<Cause> causes) {
        static Assessment of(ObjectKey key, int ready, int desired, List<Cause> causes) {
            return new Assessment(new Workload(key.kind(), key.namespace(), key.name(), ready, desired, false), causes);
        }

        static Assessment stopped(ObjectKey key) {
            Cause cause = new Cause(
                    Rank.CANNOT_START,
                    "The " + key.kind() + " " + key.name() + " is stopped",
                    "Start the application.");
            return new Assessment(new Workload(key.kind(), key.namespace(), key.name(), 0, 0, true), List.of(cause));
        }

        /** For a stopped workload that someone has scaled up, which does not resume the chart's CronJobs. */
        static Assessment scaledUp(ObjectKey key, int ready, int desired, List<Cause> causes) {
            Cause suspended = new Cause(
                    Rank.STARTING,
                    "The application was stopped and then scaled up, so its CronJobs are still suspended",
                    "Start the application.");
            return new Assessment(
                    new Workload(key.kind(), key.namespace(), key.name(), ready, desired, true),
                    Stream.concat(causes.stream(), Stream.of(suspended)).toList());
        }
    }

    /** @param ofData the problems with the data in the volumes */
    ApplicationStatus status(String id, List<Cause> ofData) {
        List<PodState> pods = pods();
        List<PublishedService> services = services();
        List<Assessment> assessments = assess(pods);
        List<Workload> workloads =
                assessments.stream().map(Assessment::workload).toList();
        boolean lacksPods = workloads.stream().anyMatch(one -> one.ready() < one.desired());
        Stream<Cause> ofWorkloads = Stream.concat(
                lacksPods ? cluster.reboot(ownVolumes()).stream() : Stream.empty(),
                assessments.stream().flatMap(one -> one.causes().stream()));
        List<PublishedIngress> ingresses = PublishedIngress.of(current.rendered(), cluster.objects());
        Stream<Cause> ofServices = Stream.concat(
                services.stream().flatMap(one -> one.problem().stream()),
                ingresses.stream().flatMap(one -> one.problem().stream()));
        Optional<Cause> ofDns = new DnsOutage(cluster.objects(), cluster.nodes()).cause(pods);
        Stream<Cause> ofNetwork = ofDns.isPresent() ? ofDns.stream() : networkProblems(pods, services);
        Stream<Cause> ofCluster = Stream.concat(ofWorkloads, Stream.concat(ofServices, ofNetwork));
        boolean stopped = isStopped(workloads) && !hasReadyPod(pods);
        List<Cause> causes = Stream.concat(ofData.stream(), stopped ? Stream.<Cause>empty() : ofCluster)
                .toList();
        Optional<String> interruption = interruption(pods);
        boolean disturbed = task == null ? interruption.isPresent() : task.disturbsPods();
        // An operation explains pods that are missing, starting or failing, but not a host that is lost or full.
        Predicate<Cause> expected = cause -> disturbed && cause.rank() != Rank.HOST;
        List<Reason> problems =
                problems(causes.stream().filter(expected.negate()).toList());
        List<String> waitingFor = problems(causes.stream().filter(expected).toList()).stream()
                .map(Reason::detail)
                .toList();
        return new ApplicationStatus(
                id,
                application.release().name(),
                application.release().namespace(),
                current.chart(),
                current.version(),
                current.appVersion(),
                current.number(),
                health(workloads, stopped, problems, waitingFor),
                Optional.of(cluster.objects().age().toSeconds()),
                workloads.stream()
                        .mapToInt(one -> Math.min(one.ready(), one.desired()))
                        .sum(),
                workloads.stream().mapToInt(Workload::desired).sum(),
                problems,
                waitingFor,
                task == null ? "" : task.request().id(),
                task == null ? interruption.orElse("") : task.activity(),
                application.lastFailure(),
                application.isUnreverted(newest.number()),
                links(ingresses, services),
                workloads,
                pods.stream().map(PodState::view).toList(),
                volumes());
    }

    private List<Link> links(List<PublishedIngress> ingresses, List<PublishedService> services) {
        return Stream.concat(
                        ingresses.stream().flatMap(one -> one.links().stream()),
                        services.stream().flatMap(one -> one.links(cluster.nodes()).stream()))
                .sorted(Comparator.comparing(Link::needsDns))
                .toList();
    }

    /** Returns the failed network checks that affect the application's pods or its published Services. */
    private Stream<Cause> networkProblems(List<PodState> pods, List<PublishedService> services) {
        Set<String> ownServices = current.rendered().ofKind("Service").stream()
                .map(service -> service.namespace() + "/" + service.name())
                .collect(Collectors.toCollection(HashSet::new));
        boolean published = services.stream()
                .anyMatch(service -> !service.links(cluster.nodes()).isEmpty());
        boolean hasIngress = !current.rendered().ofKind("Ingress").isEmpty();
        if (hasIngress) {
            ownServices.add(Traefik.SERVICE);
        }
        List<Cause> causes = new ArrayList<>();
        for (Node node : cluster.nodes()) {
            boolean usesNode = published
                    || hasIngress
                    || pods.stream()
                            .anyMatch(pod ->
                                    node.name().equals(pod.pod().getSpec().getNodeName()));
            node.networkProblem()
                    .filter(problem -> problem.services().isEmpty()
                            ? usesNode
                            : problem.services().stream().anyMatch(ownServices::contains))
                    .map(NetworkProblem::reason)
                    .ifPresent(reason -> causes.add(new Cause(Rank.NETWORK, reason.detail(), reason.fix())));
        }
        return causes.stream();
    }

    /** Returns the title of an operation on volumes that has stopped the application's pods. */
    private Optional<String> interruption(List<PodState> pods) {
        Set<String> declared =
                application.withClaims(current.rendered().claims().keySet()).claims();
        return cluster.interruptions().entrySet().stream()
                .filter(claim -> Rendered.match(declared, claim.getKey()).isPresent() || mounts(pods, claim.getKey()))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    private static boolean mounts(List<PodState> pods, String claim) {
        return pods.stream().anyMatch(pod -> ClaimRefs.mountedBy(pod.pod()).contains(claim));
    }

    /** A workload that was deleted, or that the chart does not own, does not keep the application running. */
    private boolean isStopped(List<Workload> workloads) {
        return workloads.stream().anyMatch(Workload::stopped)
                && current.rendered().workloads().stream()
                        .flatMap(one -> WorkloadProgress.of(cluster.objects(), one.key()).stream())
                        .allMatch(progress -> progress.desired() == 0);
    }

    /** A pod can outlast a stop, for example while its StatefulSet waits for a pod on a lost host. */
    private boolean hasReadyPod(List<PodState> pods) {
        Set<ObjectKey> workloads =
                current.rendered().workloads().stream().map(Resource::key).collect(Collectors.toSet());
        return pods.stream().anyMatch(pod -> pod.isReady() && workloads.contains(pod.owner()));
    }

    private Health health(List<Workload> workloads, boolean stopped, List<Reason> problems, List<String> waitingFor) {
        if (task != null && (task.addsOrRemoves() || task.request().action() == Action.STOP)) {
            return Health.PENDING;
        }
        if (current.number() == 0) {
            return Health.NOT_INSTALLED;
        }
        if (stopped) {
            return task != null && task.disturbsPods() ? Health.PENDING : Health.STOPPED;
        }
        if (problems.isEmpty() && !waitingFor.isEmpty()) {
            return Health.PENDING;
        }
        if (workloads.stream().anyMatch(Workload::isDown)) {
            return Health.DOWN;
        }
        return problems.isEmpty() ? Health.HEALTHY : Health.DEGRADED;
    }

    /** Puts the root cause first, and reports a lost host once, however many pods it had. */
    private List<Reason> problems(List<Cause> causes) {
        if (causes.isEmpty()) {
            return List.of();
        }
        Map<String, Cause> distinct = new LinkedHashMap<>();
        for (Cause cause : causes) {
            distinct.putIfAbsent(cause.rank() == Rank.HOST ? cause.fix() : cause.reason(), cause);
        }
        Redactor redactor =
                new Redactor(Stream.concat(current.secrets(), newest.secrets()).toList());
        return distinct.values().stream()
                .sorted(Comparator.comparing(Cause::rank))
                .limit(MAX_PROBLEMS)
                .map(cause -> cause.redacted(redactor))
                .toList();
    }

    private List<PodState> pods() {
        Set<ObjectKey> objects = Stream.of(current, newest)
                .flatMap(revision -> revision.rendered().resources().stream())
                .map(Resource::key)
                .collect(Collectors.toSet());
        String home = application.release().namespace();
        return Stream.concat(Stream.of(home), objects.stream().map(ObjectKey::namespace))
                .distinct()
                .flatMap(namespace -> cluster.objects().pods().in(namespace).stream())
                .map(pod -> PodState.of(pod, cluster.nodes()))
                .filter(pod -> objects.contains(pod.owner())
                        || (ownsNamespace && pod.owner().namespace().equals(home)))
                .sorted(Comparator.comparing(PodState::name))
                .toList();
    }

    private List<Assessment> assess(List<PodState> pods) {
        Map<ObjectKey, List<PodState>> byOwner =
                pods.stream().collect(Collectors.groupingBy(PodState::owner, LinkedHashMap::new, Collectors.toList()));
        // A database that is down usually makes the other workloads fail, so StatefulSets come first.
        List<ObjectKey> declared = current.rendered().workloads().stream()
                .map(Resource::key)
                .sorted(Comparator.comparing(ObjectKey::kind).reversed())
                .toList();
        List<Assessment> assessments = new ArrayList<>();
        for (ObjectKey workload : declared) {
            assessments.add(assessDeclared(workload, byOwner.getOrDefault(workload, List.of())));
        }
        byOwner.forEach((owner, own) -> {
            if (!declared.contains(owner) && isLongRunning(owner)) {
                assessUndeclared(owner, own).ifPresent(assessments::add);
            }
        });
        return assessments;
    }

    private Assessment assessDeclared(ObjectKey workload, List<PodState> pods) {
        Optional<WorkloadProgress> progress = WorkloadProgress.of(cluster.objects(), workload);
        if (progress.isEmpty()) {
            return assessMissing(workload);
        }
        if (progress.get().stopped()) {
            return Assessment.stopped(workload);
        }
        int desired = progress.get().desired();
        int ready = countReady(pods);
        List<Cause> causes = causes(pods);
        if (ready >= desired) {
            causes = causes.stream().filter(Cause::isDefect).toList();
        } else if (causes.isEmpty()) {
            String reason = "The %s %s has %d of %d pods".formatted(workload.kind(), workload.name(), ready, desired);
            causes = List.of(new Cause(Rank.STARTING, reason, "Check the application's events."));
        }
        boolean suspendsJobs = task == null
                && progress.get().marked()
                && !current.rendered().cronJobs().isEmpty();
        return suspendsJobs
                ? Assessment.scaledUp(workload, ready, desired, causes)
                : Assessment.of(workload, ready, desired, causes);
    }

    private Assessment assessMissing(ObjectKey workload) {
        if (!newest.rendered().declares(workload)) { // an upgrade has deleted it
            return application.isUnreverted(newest.number())
                    ? Assessment.stopped(workload)
                    : Assessment.of(workload, 0, 0, List.of());
        }
        Cause cause = new Cause(
                Rank.CANNOT_START,
                "The " + workload.kind() + " " + workload.name()
                        + (task == null ? " does not exist" : " has not been created yet"),
                "To create it again, configure the application without changing a value.");
        return Assessment.of(workload, 0, 1, List.of(cause));
    }

    private boolean isLongRunning(ObjectKey owner) {
        return owner.kind().equals("Pod")
                ? current.rendered().declares(owner)
                : !owner.kind().equals("Job");
    }

    /** Assesses pods that no workload of the current revision owns, such as those of an operator. */
    private Optional<Assessment> assessUndeclared(ObjectKey owner, List<PodState> pods) {
        int ready = countReady(pods);
        List<Cause> causes = causes(pods);
        int active = ready + causes.size();
        if (active == 0) {
            return Optional.empty();
        }
        // The deployed version does not need a workload that an upgrade is adding.
        boolean beingAdded =
                newest.rendered().declares(owner) && !current.rendered().declares(owner);
        return Optional.of(Assessment.of(owner, ready, beingAdded ? ready : active, causes));
    }

    private static int countReady(List<PodState> pods) {
        return (int) pods.stream().filter(PodState::isReady).count();
    }

    private List<Cause> causes(List<PodState> pods) {
        return pods.stream().flatMap(pod -> cluster.rootCause(pod).stream()).toList();
    }

    private List<PublishedService> services() {
        return current.rendered().ofKind("Service").stream()
                .flatMap(one -> cluster.objects().services().get(one.namespace(), one.name()).stream())
                .map(PublishedService::new)
                .toList();
    }

    private List<Volume> ownVolumes() {
        return application.withClaims(current.rendered().claims().keySet()).volumes(cluster.volumes());
    }

    private List<ApplicationStatus.Volume> volumes() {
        return ownVolumes().stream()
                .map(volume -> new ApplicationStatus.Volume(
                        volume.claim().substring(0, volume.claim().indexOf('/')),
                        volume.claimName(),
                        volume.hostName(),
                        volume.bytes().orElse(0L)))
                .toList();
    }
}
