package org.bowline.driver.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.bowline.api.Reason;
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
import org.bowline.api.identity.Host;
import org.bowline.base.file.StateFile;
import org.bowline.base.json.Json;
import org.bowline.base.process.FileTree;
import org.bowline.base.supervisor.PreparedCommand;
import org.bowline.base.supervisor.ProcessSpec;
import org.bowline.base.supervisor.ProcessSupervisor;
import org.bowline.base.supervisor.SupervisionPolicy;
import org.bowline.driver.process.provider.NodeContext;
import org.bowline.driver.process.provider.Provider;
import org.bowline.driver.process.provider.ProviderStore;
import org.bowline.driver.process.provider.ProviderStore.Unpacked;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/**
 * Runs a role as a process on the host. The process is defined by a provider, which is a content item that contains a
 * {@code provider.yaml}. It survives module updates, agent updates and agent crashes, but is stopped when the agent is
 * shut down. Requires Linux.
 */
@Component
public final class ProcessDriver implements RoleDriver {
    private static final Pattern ID = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_-]{0,63}");

    private final Path agentData;
    private final Path nodes;
    private final ProviderStore providers;
    private final ProcessSupervisor supervisor;
    private final StateFile nodeFile;
    private volatile Optional<NodeRecord> node; // written only by the reconcile thread

    @Activate
    public ProcessDriver(@Reference Host host, @Reference ContentStore store) throws IOException {
        this(host, store, SupervisionPolicy.DEFAULT);
    }

    ProcessDriver(Host host, ContentStore store, SupervisionPolicy limits) throws IOException {
        Path folder = Files.createDirectories(host.data().resolve("process"));
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
        agentData = host.data();
        nodes = folder.resolve("nodes");
        providers = new ProviderStore(store, folder.resolve("providers"));
        supervisor = new ProcessSupervisor(folder.resolve("run"), limits);
        nodeFile = new StateFile(folder.resolve("node.json"));
        node = nodeFile.readOrDelete(bytes -> Json.read(bytes, NodeRecord.class));
    }

    /** Leaves the process running if this module or the whole agent is being updated. */
    @Deactivate
    void deactivate(BundleContext context) throws IOException {
        close(context.getBundle(0).getState() == Bundle.STOPPING);
    }

    void close(boolean agentStopping) throws IOException {
        if (agentStopping && !AgentRestart.isPending(agentData)) {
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

    private static Digest required(Optional<Digest> content) throws RefusedException {
        return content.orElseThrow(() -> new RefusedException(
                Refusal.PROVIDER_INVALID, "Specify a provider: an archive that contains a provider.yaml"));
    }

    @Override
    public Preflight check(Placement planned) throws IOException {
        return new PlanCheck(providers, supervisor.runningContent()).check(planned);
    }

    @Override
    public RoleState reconcile(Assignment assignment) throws IOException {
        Path data = data(assignment);
        if (!FileTree.siblings(data).isEmpty()) {
            supervisor.stop(); // the process belongs to another cluster
            supervisor.erase();
            FileTree.deleteSiblings(data);
        }
        Unpacked unpacked = providers.unpacked(required(assignment.content()));
        Optional<ProcessSpec> spec = install(assignment, unpacked);
        if (spec.isEmpty()) {
            supervisor.stop();
        }
        RoleState state = spec.isPresent() ? supervisor.run(spec.get()) : RoleState.running(Map.of());
        if (state.state() == RoleState.State.RUNNING) { // until then, the old version may need its files
            providers.keepOnly(unpacked);
        }
        return state;
    }

    /** Expands the variables and saves the state needed by later calls. */
    private Optional<ProcessSpec> install(Assignment assignment, Unpacked unpacked) throws IOException {
        Provider provider = unpacked.provider();
        NodeContext context = context(assignment, unpacked);
        try {
            Optional<ProcessSpec> spec = provider.spec(assignment, context);
            save(new NodeRecord(
                    context.data().toString(),
                    assignment.secret(),
                    provider.credentials(assignment.self().role())));
            return spec;
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private NodeContext context(Assignment own, Unpacked unpacked) {
        return new NodeContext(unpacked.files(), data(own));
    }

    private void save(NodeRecord next) throws IOException {
        if (!node.equals(Optional.of(next))) {
            nodeFile.write(Json.bytes(next));
            node = Optional.of(next);
        }
    }

    /** Validates the cluster id, because it comes from another host and is used as a directory name. */
    private Path data(Assignment assignment) {
        if (!ID.matcher(assignment.cluster()).matches()) {
            throw new IllegalArgumentException("invalid cluster id");
        }
        return nodes.resolve(assignment.cluster());
    }

    @Override
    public Optional<Reason> health() {
        return supervisor.problem();
    }

    @Override
    public LogPage logs(String component, int lines, String after) throws IOException {
        if (!component.isEmpty()) {
            return RoleDriver.super.logs(component, lines, after); // refuses the component
        }
        Optional<NodeRecord> now = node;
        return now.isPresent() ? supervisor.logs(lines, after, now.get().secret()) : LogPage.EMPTY;
    }

    @Override
    public boolean hasCredentials() {
        return true;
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
            FileTree.delete(nodes);
            nodeFile.delete();
            node = Optional.empty();
            providers.clear();
            supervisor.erase();
        }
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
            throw new IOException("the provider could not %s %s: %s".formatted(event, peer.name(), e.getMessage()), e);
        }
    }
}
