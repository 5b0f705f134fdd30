package org.bowline.driver.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.Assignment;
import org.bowline.api.cluster.LogPage;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.cluster.Placement;
import org.bowline.api.cluster.Preflight;
import org.bowline.api.cluster.RoleDriver;
import org.bowline.api.cluster.RoleState;
import org.bowline.api.content.ContentStore;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Images;
import org.bowline.api.identity.Host;
import org.bowline.api.peers.HealthCheck.Complaint;
import org.bowline.base.file.StateFile;
import org.bowline.base.json.Json;
import org.bowline.base.process.AgentRestart;
import org.bowline.base.process.FileTree;
import org.bowline.driver.process.provider.NodeContext;
import org.bowline.driver.process.provider.Provider;
import org.bowline.driver.process.provider.ProviderStore;
import org.bowline.driver.process.provider.ProviderStore.Unpacked;
import org.bowline.driver.process.run.PreparedCommand;
import org.bowline.driver.process.run.ProcessSpec;
import org.bowline.driver.process.run.ProcessSupervisor;
import org.bowline.driver.process.run.SupervisionPolicy;
import org.bowline.registry.api.ImageRegistry;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a role as a process on the host, as a provider says: a content bundle with a {@code provider.yaml}. The process
 * outlives this module, an agent that is killed and one that starts as another release, and ends with an agent that is
 * stopped. Needs Linux.
 */
@Component
public final class ProcessDriver implements RoleDriver {
    private static final Logger LOG = LoggerFactory.getLogger(ProcessDriver.class);
    private static final Pattern ID = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_-]{0,63}");

    @Reference(policy = ReferencePolicy.DYNAMIC, policyOption = ReferencePolicyOption.GREEDY)
    volatile List<Images> images = List.of();

    @Reference(policy = ReferencePolicy.DYNAMIC, policyOption = ReferencePolicyOption.GREEDY)
    volatile List<ImageRegistry> registries = List.of();

    private final Path agentData;
    private final Path nodes;
    private final ProviderStore providers;
    private final ProcessSupervisor supervisor;
    private final StateFile nodeFile;
    private volatile Optional<NodeRecord> node; // written by the thread that reconciles

    @Activate
    public ProcessDriver(@Reference Host host, @Reference ContentStore store) throws IOException {
        this(host, store, SupervisionPolicy.USUAL);
    }

    ProcessDriver(Host host, ContentStore store, SupervisionPolicy limits) throws IOException {
        Path folder = Files.createDirectories(host.data().resolve("process"));
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
        agentData = host.data();
        nodes = folder.resolve("nodes");
        providers = new ProviderStore(store, folder.resolve("providers"));
        supervisor = new ProcessSupervisor(folder.resolve("run"), limits);
        nodeFile = new StateFile(folder.resolve("node.json"));
        node = nodeFile.readOrDrop(bytes -> Json.MAPPER.readValue(bytes, NodeRecord.class));
    }

    /** An update, of this module or of the whole agent, is nothing that the process notices. */
    @Deactivate
    void deactivate(BundleContext context) throws IOException {
        close(context.getBundle(0).getState() == Bundle.STOPPING);
    }

    void close(boolean agentEnds) throws IOException {
        if (agentEnds && !AgentRestart.isPending(agentData)) {
            supervisor.end();
        } else {
            supervisor.detach();
        }
    }

    @Override
    public String name() {
        return "process";
    }

    @Override
    public String inspect(Optional<Digest> content) throws IOException {
        return providers.read(required(content)).title();
    }

    @Override
    public Map<String, Digest> images(Digest content) throws IOException {
        Provider provider = providers.read(content);
        Map<String, Digest> digests = new HashMap<>();
        for (Images store : images) {
            for (NodeRole role : NodeRole.values()) {
                for (String name : provider.needs(role).images()) {
                    store.find(name).ifPresent(image -> digests.put(name, image.digest()));
                }
            }
        }
        return digests;
    }

    private static Digest required(Optional<Digest> content) throws RefusedException {
        return content.orElseThrow(() -> new RefusedException(
                Refusal.PROVIDER_INVALID, "A provider has to be named: a content bundle with a provider.yaml"));
    }

    @Override
    public Preflight check(Placement planned) throws IOException {
        NeedsCheck host = new NeedsCheck(images.stream().findFirst(), Path.of("/proc/net"));
        return new PlanCheck(providers, host, supervisor.runningContent()).check(planned);
    }

    @Override
    public RoleState reconcile(Assignment wanted) throws IOException {
        Path data = data(wanted);
        if (!FileTree.beside(data).isEmpty()) {
            supervisor.stop(); // it is another cluster's
            cleanUp();
            supervisor.erase();
            FileTree.deleteOthers(data);
        }
        Unpacked unpacked = providers.unpacked(required(wanted.content()));
        Optional<ProcessSpec> spec = install(wanted, unpacked);
        if (spec.isEmpty()) {
            supervisor.stop();
        }
        RoleState state = spec.isPresent() ? supervisor.run(spec.get()) : RoleState.running(Map.of());
        if (state.state() == RoleState.State.RUNNING) { // until then, an old version may need its files
            providers.keepOnly(unpacked);
        }
        return state;
    }

    /** Fills in the variables, and saves what later calls need. */
    private Optional<ProcessSpec> install(Assignment wanted, Unpacked unpacked) throws IOException {
        Provider provider = unpacked.provider();
        NodeContext context = context(wanted, unpacked);
        try {
            Optional<ProcessSpec> spec = provider.spec(wanted, context);
            save(new NodeRecord(
                    context.data().toString(),
                    wanted.secret(),
                    context.registry().orElse(null),
                    provider.credentials(wanted.self().role()),
                    provider.cleanup(wanted, context).orElse(null)));
            return spec;
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private NodeContext context(Assignment own, Unpacked unpacked) {
        Optional<String> registry = registries.stream()
                .findFirst()
                .map(found -> found.view().address())
                .or(() -> node.map(NodeRecord::registry));
        return new NodeContext(unpacked.files(), data(own), registry);
    }

    private void save(NodeRecord next) throws IOException {
        if (!node.equals(Optional.of(next))) {
            nodeFile.write(Json.bytes(next));
            node = Optional.of(next);
        }
    }

    /** The id of a cluster comes from another host, and becomes the name of a folder here. */
    private Path data(Assignment assignment) {
        if (!ID.matcher(assignment.cluster()).matches()) {
            throw new IllegalArgumentException("not the id of a cluster");
        }
        return nodes.resolve(assignment.cluster());
    }

    @Override
    public Optional<Complaint> health() {
        return supervisor.complaint();
    }

    @Override
    public LogPage logs(int lines, String after) throws IOException {
        Optional<NodeRecord> now = node;
        return now.isPresent() ? supervisor.logs(lines, after, now.get().secret()) : LogPage.EMPTY;
    }

    @Override
    public Map<String, String> credentials() throws IOException {
        Optional<NodeRecord> now = node;
        return now.isPresent() ? now.get().readCredentials() : Map.of();
    }

    @Override
    public void stop(boolean erase) throws IOException {
        supervisor.stop();
        if (erase) {
            cleanUp();
            FileTree.delete(nodes);
            nodeFile.delete();
            node = Optional.empty();
            providers.clear();
            supervisor.erase();
        }
    }

    /** A failure does not keep the host in the cluster. What is still mounted does, and then this runs again. */
    private void cleanUp() {
        node.filter(last -> Files.isDirectory(Path.of(last.folder()))).ifPresent(last -> {
            try {
                if (last.cleanup() != null) {
                    supervisor.runCommand(last.cleanup(), Path.of(last.folder()), "cleanup", last.secret());
                }
            } catch (IOException e) {
                LOG.warn("The provider may have left something on this host: {}", e.getMessage());
            }
        });
    }

    @Override
    public void admit(Assignment own, Assignment.Peer peer) throws IOException {
        Unpacked unpacked = providers.unpacked(required(own.content()));
        run("admit", unpacked.provider().admission(own, peer, context(own, unpacked)), own, peer);
    }

    @Override
    public void expel(Assignment own, Assignment.Peer peer) throws IOException {
        Unpacked unpacked = providers.unpacked(required(own.content()));
        run("expel", unpacked.provider().expulsion(own, peer, context(own, unpacked)), own, peer);
    }

    private void run(String event, Optional<PreparedCommand> command, Assignment own, Assignment.Peer peer)
            throws IOException {
        if (command.isEmpty()) {
            return;
        }
        try {
            supervisor.runCommand(command.get(), data(own), event + "-" + peer.host(), own.secret());
        } catch (IOException e) {
            throw new IOException(
                    "what this host runs could not %s %s: %s".formatted(event, peer.name(), e.getMessage()), e);
        }
    }
}
