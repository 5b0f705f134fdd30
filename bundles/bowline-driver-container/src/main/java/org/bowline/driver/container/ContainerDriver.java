package org.bowline.driver.container;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.Assignment;
import org.bowline.api.cluster.LogPage;
import org.bowline.api.cluster.Placement;
import org.bowline.api.cluster.Preflight;
import org.bowline.api.cluster.RoleDriver;
import org.bowline.api.cluster.RoleState;
import org.bowline.api.content.ContentStore;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Images;
import org.bowline.api.content.Kind;
import org.bowline.api.identity.Host;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.Identity;
import org.bowline.api.peers.HealthCheck;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.process.AgentRestart;
import org.bowline.driver.container.manifest.KubernetesManifest;
import org.bowline.driver.container.manifest.Pod;
import org.bowline.driver.container.podman.NodePods;
import org.bowline.driver.container.podman.Podman;
import org.bowline.registry.api.ImageRegistry;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferencePolicy;

/**
 * Runs this host's pods of a Kubernetes manifest with podman. They outlive this module, an agent that is killed and one
 * that starts as another release, and end with an agent that is stopped. Has no thread.
 */
@Component
public final class ContainerDriver implements RoleDriver {
    private static final Pattern CLUSTER_ID = Pattern.compile("[a-z0-9]{1,32}");

    @Reference(policy = ReferencePolicy.DYNAMIC)
    volatile List<ImageRegistry> registries = List.of();

    private final Path agentData;
    private final ContentStore store;
    private final Images images;
    private final Podman podman;
    private final NodePods pods;
    private volatile @Nullable Assigned assigned;

    /** What an assignment means, so that the manifest is not read in every round. */
    private record Assigned(Assignment assignment, List<Pod> pods) {}

    @Activate
    public ContainerDriver(
            @Reference Host host, @Reference Identity identity, @Reference ContentStore store, @Reference Images images)
            throws IOException {
        this(host.data(), identity.id(), store, images, "podman");
    }

    ContainerDriver(Path agentData, HostId host, ContentStore store, Images images, String program) throws IOException {
        this.agentData = agentData;
        this.store = store;
        this.images = images;
        Path folder = Files.createDirectories(agentData.toAbsolutePath().resolve("containers"));
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
        podman = new Podman(program, folder.resolve("output"));
        AtomicFiles.deleteTree(podman.scratch());
        pods = new NodePods(podman, images, this::registry, host, folder);
    }

    @Deactivate
    void deactivate(BundleContext context) throws IOException {
        pods.close(context.getBundle(0).getState() == Bundle.STOPPING && !AgentRestart.isPending(agentData));
    }

    private Optional<ImageRegistry.View> registry() {
        return registries.stream().findFirst().map(ImageRegistry::view);
    }

    @Override
    public String name() {
        return "containers";
    }

    @Override
    public Kind kind() {
        return Kind.MANIFEST;
    }

    @Override
    public String inspect(Optional<Digest> content) throws IOException {
        return read(content, "", "", Map.of()).title();
    }

    @Override
    public Map<String, Digest> images(Digest content) throws IOException {
        Map<String, Digest> digests = new HashMap<>();
        for (Pod.Container container :
                read(Optional.of(content), "", "", Map.of()).containers()) {
            images.find(container.image()).ifPresent(image -> digests.put(container.image(), image.digest()));
        }
        return digests;
    }

    /** A pod on the first node may wait for one on the last. */
    @Override
    public boolean joinsInOrder() {
        return false;
    }

    /** One at a time, so that concurrent plans share one memory budget. */
    private synchronized KubernetesManifest read(
            Optional<Digest> content, String node, String address, Map<String, Digest> digests) throws IOException {
        Digest digest = content.orElseThrow(
                () -> new RefusedException(Refusal.PROVIDER_UNKNOWN, "Containers need a Kubernetes manifest"));
        try (InputStream in = store.open(digest, 0)) {
            byte[] yaml = in.readNBytes(KubernetesManifest.MAX_SIZE + 1);
            return store.parse(digest, () -> KubernetesManifest.read(yaml, node, address, digests));
        }
    }

    private KubernetesManifest manifest(Optional<Digest> content, Map<String, Digest> digests, Assignment.Peer self)
            throws IOException {
        return read(content, self.name(), self.address(), digests);
    }

    @Override
    public Preflight check(Placement planned) throws IOException {
        Assignment.Peer self = planned.self();
        KubernetesManifest manifest = manifest(Optional.of(planned.content()), planned.images(), self);
        List<Pod> mine = manifest.pods(self, planned.nodes());
        List<Pod> before = planned.replaces().isEmpty() ? List.of() : pods.current();
        PodPreflight check = new PodPreflight(podman, images, registry(), self.address());
        return new Preflight(
                mine.isEmpty()
                        ? "No pod"
                        : mine.stream().map(Pod::name).collect(Collectors.joining(", ", "Pods: ", "")),
                check.missing(manifest, mine, before),
                Stream.concat(manifest.warnings(planned.nodes()).stream(), check.warnings(mine, before).stream())
                        .toList());
    }

    @Override
    public RoleState reconcile(Assignment wanted) throws IOException {
        if (!CLUSTER_ID.matcher(wanted.cluster()).matches()) { // it comes from another host, and names a folder here
            throw new IllegalArgumentException("not the id of a cluster");
        }
        Assigned now = assigned;
        if (now == null || !now.assignment().equals(wanted)) {
            if (wanted.content()
                    .filter(content -> store.size(content).isEmpty())
                    .isPresent()) {
                return RoleState.starting("It waits for the manifest");
            }
            now = new Assigned(
                    wanted,
                    manifest(wanted.content(), wanted.images(), wanted.self()).pods(wanted.self(), wanted.planned()));
            assigned = now;
        }
        return pods.reconcile(wanted.cluster(), wanted.self().address(), now.pods());
    }

    /** A pod that is not well makes the role fail, so there is nothing besides. */
    @Override
    public Optional<HealthCheck.Problem> health() {
        return Optional.empty();
    }

    @Override
    public LogPage logs(String component, int lines, String after) throws IOException {
        Assigned now = assigned;
        return now == null ? LogPage.EMPTY : pods.logs(now.assignment().cluster(), lines, after);
    }

    @Override
    public void stop(boolean erase) throws IOException {
        pods.stop(erase);
    }
}
